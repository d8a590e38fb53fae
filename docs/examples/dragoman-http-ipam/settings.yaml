# For the sandbox, with tests/fake_service.py. On a cluster, the token comes from a Secret: see values.yaml.
pluginConfigs:
  httpIpam:
    url: http://127.0.0.1:8700
    clusterName: sandbox
    token: fake-service-token
