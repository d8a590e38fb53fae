deviceManagerConfigs:
  dummy:
    count: 4                       # dummy0 to dummy3, which carry no traffic
  macvlan:
    ifaces:
      - parentIfName: eth1         # two links, each for one claim
        count: 2
      - parentIfName: eth2         # one device that up to 16 claims share, a link each
        count: 16
        shared: true
pools:                             # what classes select; without pools every device is published
  - name: lab
    filter:
      deviceManagers: [dummy]
  - name: storage
    filter:
      parentIfNames: [eth1, eth2]
