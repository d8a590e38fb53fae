# A Network brings its own entry. List one here only for a DeviceClass that you write yourself.
deviceManagerConfigs:
  bridgePort:
    entries: []
