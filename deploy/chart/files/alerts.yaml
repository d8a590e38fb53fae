groups:
  - name: dragoman
    rules:
      - alert: DragomanAgentDown
        expr: up{job="dragoman-agent"} == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The agent on {{ $labels.node }} does not answer
          description: New pods with devices wait on this node. Read the log of the agent's pod.
      # A pod that is gone leaves no target. Its node counts for an hour, unless kube-state-metrics shows it removed.
      - alert: DragomanAgentMissing
        expr: >-
          group by (node) (max_over_time(up{job="dragoman-agent"}[1h]))
          unless on (node) up{job="dragoman-agent"}
          unless on (node) (group by (node) (max_over_time(up{job="dragoman-agent"}[1h]))
          and on () kube_node_info unless on (node) kube_node_info)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.node }} has lost its agent
          description: Unless the node was removed, new pods with devices wait there. Read the DaemonSet's events.
      # This also covers nodes that never had an agent. The chart fills in the DaemonSet's name and namespace.
      - alert: DragomanTooFewAgents
        expr: >-
          max(kube_daemonset_status_desired_number_scheduled{daemonset="dragoman-agent"})
          - count(group by (node) (up{job="dragoman-agent"})) > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: No agent runs on {{ $value }} of the nodes that should have one
          description: Read the events of the DaemonSet and of its pending pods.
      - alert: DragomanNoAgents
        expr: absent(up{job="dragoman-agent"})
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Prometheus finds no agent
          description: Check the DaemonSet, and that Prometheus selects the ServiceMonitor and may watch EndpointSlices.
      - alert: DragomanAgentNotReady
        expr: dragoman_ready == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The agent on {{ $labels.node }} is not ready
          description: Run `dragoman status` in the agent's pod.
      - alert: DragomanConfigRejected
        expr: dragoman_config_valid == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The agent on {{ $labels.node }} rejected its new settings
          description: The previous settings stay in force. `dragoman status` names the field.
      - alert: DragomanPluginDown
        expr: dragoman_plugin_up == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Plugin {{ $labels.plugin }} does not work on {{ $labels.node }}
          description: Run `dragoman plugins` in the agent's pod.
      - alert: DragomanDevicesUnhealthy
        expr: sum by (node, pool) (dragoman_devices{health="Unhealthy"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Pool {{ $labels.pool }} has {{ $value }} unhealthy devices on {{ $labels.node }}
          description: Run `dragoman devices` in the agent's pod.
      - alert: DragomanPodsWaiting
        expr: dragoman_pods_waiting > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Pods on {{ $labels.node }} wait for their devices
          description: Run `dragoman explain`, or read the pods' events.
      - alert: DragomanOperationsFailing
        expr: sum by (node, operation) (rate(dragoman_operation_errors_total[5m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Operation {{ $labels.operation }} keeps failing on {{ $labels.node }}
          description: Run `dragoman allocations` in the agent's pod.
      - alert: DragomanNodeProblem
        expr: sum by (node, reason) (dragoman_problems) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The agent on {{ $labels.node }} reports {{ $labels.reason }}
          description: Run `dragoman status --cluster`.
      - alert: DragomanRdmaRetransmissions
        expr: sum by (node, device, namespace, pod) (rate(dragoman_rdma_retransmissions_total[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: RDMA device {{ $labels.device }} on {{ $labels.node }} keeps sending packets again
          description: Packets are lost on the way. Check the cable, the traffic class, and PFC and ECN on the switches.
  # The chart leaves this group out if the release runs no controller.
  - name: dragoman-controller
    rules:
      - alert: DragomanControllerMissing
        expr: absent(up{job="dragoman-controller"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Prometheus finds no controller
          description: Changes to ClusterConfigs do not reach the nodes. Read the Deployment's events.
      - alert: DragomanControllerProblem
        expr: sum by (reason) (dragoman_controller_problems) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The controller reports {{ $labels.reason }}
          description: Read the controller's log.
      - alert: DragomanNoLeader
        expr: count(up{job="dragoman-controller"}) unless count(dragoman_controller_leader == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: No controller is the leader
          description: Changes to ClusterConfigs do not reach the nodes. Read the controller's log.
      - alert: DragomanClusterConfigNotApplied
        expr: max by (state) (dragoman_cluster_configs{state=~"conflicting|invalid|rejected"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A ClusterConfig is {{ $labels.state }}
          description: Run `kubectl describe clusterconfigs`.
      - alert: DragomanNetworkLostNodes
        expr: max by (network) (dragoman_network_lost_nodes) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Network {{ $labels.network }} is no longer offered on {{ $value }} of the ready nodes
          description: >-
            Run `dragoman explain network {{ $labels.network }}`. If a node has lost its link on purpose, leave it out
            with the Network's nodeSelector.
      - alert: DragomanAddressPoolLow
        expr: >-
          max by (pool, family) (dragoman_address_pool_free > 0)
          / max by (pool, family) (dragoman_address_pool_size) < 0.15
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: AddressPool {{ $labels.pool }} has only {{ $value | humanizePercentage }} of its addresses left
          description: >-
            Extend an {{ $labels.family }} range within its subnet, or widen the subnet and recreate the running pods.
            `dragoman addresses --pool {{ $labels.pool }}` lists the holders.
      - alert: DragomanAddressPoolExhausted
        # A pool that has only fixed addresses has the size 0.
        expr: >-
          max by (pool, family) (dragoman_address_pool_free) == 0
          and max by (pool, family) (dragoman_address_pool_size) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: AddressPool {{ $labels.pool }} has no {{ $labels.family }} address left
          description: >-
            New pods wait. Extend a range within its subnet, or delete pods that use the pool. If you widen the subnet,
            recreate the running pods.
      - alert: DragomanNoStandby
        expr: >-
          max by (pool, address) (dragoman_fixed_address_standbys) == 0
          and max by (pool, address) (max_over_time(dragoman_fixed_address_standbys[1d])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The fixed address {{ $labels.address }} of network {{ $labels.pool }} has no standby with carrier left
          description: >-
            It cannot fail over. `dragoman explain network {{ $labels.pool }}` lists its pods. Look for a replica that
            is pending, a node that is down, or a pulled cable.
      - alert: DragomanDuplicateAddress
        expr: max(dragoman_duplicate_addresses) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Two holders share an IP or MAC address ({{ $value }} in all)
          description: Run `dragoman status --cluster`, which names the pods.
