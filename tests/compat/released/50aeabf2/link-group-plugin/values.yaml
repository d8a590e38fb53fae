# Chart values
plugins:
  link-group:
    image: dragoman-link-group:0.1.0
settings:
  pluginConfigs:
    group:
      reserved: [100]
