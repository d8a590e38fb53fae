# Written by tools/docs.py. Do not edit.
deviceManagerConfigs: [bond, bridge, dummy, ipvlan, macvlan, netdev, nodeTag, rxQueue, sriov, vlan]
managerTypes: [bond, bridge, dummy, ipvlan, macvlan, netdev, nodeTag, rxQueue, sr-iov, vlan]
pluginConfigs: [addressController, addressPools, closedVlans, clusterConfig, cniIpam, connectivityProbes, endpoints, metadata,
  multus, multusStatus, network, networkPods, nodeAccess, numa, numaCheck, policy, policyController, poolStatus, rdma, sourceCheck]
plugins: [addresses, bond, bridge, check, cluster-config, connectivity, dummy, endpoints, explain, ipvlan, macvlan, metadata,
  multus, netdev, network, node-access, numa, policy, pool-status, rdma, rxqueue, sriov, vlan]
