pluginConfigs:
  group:
    reserved: [100]
deviceManagerConfigs:
  macvlan:
    ifaces: [{parentIfName: uplink0, count: 2}]
pools:
  - {name: uplink, filter: {deviceManagers: [macvlan]}}
