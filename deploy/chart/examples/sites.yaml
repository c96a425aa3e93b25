# What three sites share: two datacenters, and a third place with only a controller. Each release adds its name and its
# counts, as docs/guide/kubernetes-sites.md shows. It needs cert-manager and external-dns in each site.
sites:
  - { name: west, firstId: 0, controllers: 1, brokers: 2, host: "moldau-{id}.west.example.com", grpcPort: 19100 }
  - { name: east, firstId: 100, controllers: 1, brokers: 2, host: "moldau-{id}.east.example.com", grpcPort: 19100 }
  - { name: north, firstId: 200, controllers: 1, brokers: 0, host: "moldau-{id}.north.example.com", grpcPort: 19100 }
controllers:
  replicas: 1
  # The services of any site may create their topics before the first site has provisioned the cluster.
  settings: { default.replication.factor: 4 }
external:
  type: LoadBalancer
  annotations:
    external-dns.alpha.kubernetes.io/hostname: "{host}"
tls:
  certManager:
    issuerRef: { name: moldau-shared, kind: Issuer }
stopWaitSeconds: 3600
# Two replicas in each datacenter, so that either has min.insync.replicas by itself.
settings:
  offsets.topic.replication.factor: 4
  transaction.state.log.replication.factor: 4
  share.coordinator.state.topic.replication.factor: 4
