# Chart values
plugins:
  http-ipam:
    image: dragoman-http-ipam:0.1.0
settings:
  pluginConfigs:
    httpIpam:
      url: https://addresses.internal
      clusterName: production
agent:
  extraEnv:    # Helm replaces this list as a whole, so repeat the items that your release has.
    - name: DRAGOMAN_PLUGIN_CONFIGS__HTTP_IPAM__TOKEN
      valueFrom: {secretKeyRef: {name: http-ipam, key: token}}
