# docs/reference/helm-chart.md explains these values. values.schema.json rejects all others.

# The start of the names of all resources. Default: RELEASE-moldau, or RELEASE if that contains "moldau".
fullnameOverride: ""
clusterDomain: cluster.local
# Whether nodes listen on IPv6 too.
ipv6: false
# Whether pods leave the choice of their user and groups to OpenShift. Otherwise these are 10001.
openShift: false
# For all pods, also those of jobs, such as sidecar.istio.io/inject: "false".
podLabels: {}
podAnnotations: {}

image:
  # No registry has the image: build deploy/Dockerfile, and push it to yours.
  repository: moldau
  # Default: appVersion of the chart.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of secrets.
  pullSecrets: []

# Settings of all nodes, from docs/reference/settings.md. A change restarts the pods, one after the other.
# Those that belong to the whole cluster, such as min.insync.replicas, go to provisioning.config.
settings: {}

# Controller N is the pod NAME-controller-N, and has the node id 1000 + N.
controllers:
  replicas: 3
  # Controllers that evictions may take at once. Default and maximum: as many as the quorum can spare.
  maxUnavailable: null
  # An upgrade or a rollback that takes votes away is refused unless this has the new number.
  confirmScaleIn: 0
  # An upgrade replaces only the pods from this number on.
  updatePartition: 0
  storage:
    size: 5Gi
    # Default: the default class of the cluster.
    className: ""
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 512Mi }
  settings: {}
  # Variables of the container. A secret setting comes from here, such as MOLDAU_SSL_KEY_PASSWORD with valueFrom.
  env: []
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""

# Broker N is the pod NAME-broker-N, and has the node id N. The values mean the same as those of controllers.
brokers:
  replicas: 3
  # Broker processes in each pod. They share its volume and its resources: docs/guide/sizing.md#use-all-cores-of-a-machine.
  shards: 1
  # To lower shards, set this to the new number.
  confirmFewerShards: 0
  # Has no effect: the operator empties brokers itself. Releases upgraded with --reuse-values still have this key.
  confirmScaleIn: 0
  updatePartition: 0
  storage:
    size: 100Gi
    className: ""
  # For the whole pod. Each shard uses one core. The memory beyond its heap is for buffers and the page cache.
  resources:
    requests: { cpu: "1", memory: 2Gi }
    limits: { memory: 2Gi }
  settings: {}
  env: []
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""

# One cluster from several releases, one in each Kubernetes cluster: docs/guide/kubernetes-sites.md.
# All have the same list, and only its first entry has provisioning.
# - name: west                           # also the zone of its brokers
#   firstId: 100                         # added to its node ids; it can grow up to the next firstId, or to 999
#   controllers: 1                       # its controllers.replicas; may be 0
#   brokers: 2                           # its brokers.replicas; may be 0
#   shards: 1                            # its brokers.shards; default: 1
#   host: moldau-{id}.west.example.com   # in place of external.host
#   grpcPort: 19100                      # in place of external.grpc.port
#   nodePorts: true                      # if its external.type is NodePort; controller N then has the port grpcPort - 10 + N
sites: []
# The entry that is this release.
site: ""

# The process that replaces pods, holds the budgets and empties brokers, and its hook: docs/reference/helm-chart.md#the-operator.
#   nodeSelector, tolerations: default: those of the controllers
#   resources, priorityClassName
#   apiEgress: []   # rules that lead to the API server, for networkPolicy.restrictEgress. Default: the ports 443 and 6443 of any address
#   createRoles: false   # if you may not create Roles, and an admin has applied them
operator: {}

# The bucket of tiered topics: docs/guide/tiered-storage.md. A change restarts the brokers.
#   url: s3://history/prod
#   secret: bucket-secrets        # has the key "secrets", which encrypts the objects. Keep a copy outside of Kubernetes
#   region: eu-west-1
#   endpoint: https://s3.example.com   # of another store than AWS
#   caSecret: store-ca            # has ca.crt, if that store has a private authority
#   credentialsSecret: bucket-key # has AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Default: the role of the service account NAME-broker
#   serviceAccountAnnotations: { eks.amazonaws.com/role-arn: "arn:aws:iam::123456789012:role/history" }
#   awaitRestore: true            # starts no services and provisions nothing, for docs/guide/restore.md. It restarts no broker
objectStorage: {}

# Whether a machine must not have two brokers, two controllers, or two copiers of a mirror.
# With false, the scheduler only prefers that.
onePerMachine: true
# How long a terminating pod waits until the controllers allow its stop. After that it stops without their consent.
stopWaitSeconds: 300

zones:
  # Where a node finds its zone, which becomes broker.rack.
  #   pod:  in the label that Kubernetes 1.35 and later copy from the machine to the pod
  #   node: in the label of the machine, through the API; the chart then creates a ClusterRole that may get nodes
  from: pod
  # With "from: node" any label of the machines can be the zone.
  label: topology.kubernetes.io/zone
  # With 3 or more, pods are spread evenly over at least this many zones, and a broker without a zone does not start.
  # With 0, the scheduler only prefers an even spread.
  minimum: 0

tls:
  # cert-manager: it issues and renews the certificates
  # secrets:      you create the secrets below
  # none:         no TLS, no logins, no ACLs; whoever reaches a pod can read, write and delete everything
  source: cert-manager
  certManager:
    # name, kind and group of an issuer that fills ca.crt. Default: an authority of this release alone.
    issuerRef: {}
    duration: 2160h
  # The authorities that all pods trust, in place of ca.crt of their secrets: { configMap: NAME } or { secret: NAME },
  # and a key unless that is ca.crt.
  trustBundle: {}
  # Secrets with tls.crt, tls.key and ca.crt. Default: NAME-nodes-tls, NAME-admin-tls, NAME-metrics-tls.
  # Likewise console, registry, gateway and connect.
  secrets:
    nodes: ""
    admin: ""
    metrics: ""

# Access for clients outside of Kubernetes: one service for each broker, and one for the first connection.
external:
  # none, LoadBalancer, NodePort, or TLSRoute of the Gateway API.
  type: none
  # The name that clients dial, such as kafka-{id}.example.com. {id} is the id of a broker, or "bootstrap".
  # Default for NodePort without TLS: the address of the broker's machine.
  host: ""
  # The port that Kafka clients dial. With NodePort it is that of the first connection, and broker N has port + 1 + N.
  port: 9094
  # gRPC on the same hosts, for queues and standby clients. Brokers and inner gRPC clients then use these addresses too.
  #   port: 19100        # counted like the port above
  #   parentRefs: []     # for TLSRoute: another listener of the gateway than that of the Kafka protocol
  #   advertise: false   # keeps the ports open while brokers return to their inner addresses
  grpc: {}
  # Annotations of the services. {id} and {host} are replaced in their values.
  annotations: {}
  # Address ranges that the load balancers and the network policy admit. Default: all.
  # With gRPC they must cover the pods and machines of all sites.
  sourceRanges: []
  # The gateways of the routes.
  parentRefs: []
  # A secret with tls.crt and tls.key for Kafka clients, such as one of a public authority. Default: that of the nodes.
  tlsSecret: ""
  # Allows external access, also to the services below, with "tls.source: none".
  allowOpen: false

# docs/guide/kubernetes.md#add-the-console-and-other-services shows how to enable the four services. Each takes these values:
#   replicas: 2                 # default of the console: 1
#   args: [--read-only]         # further flags of its command
#   acls: []                    # further rights of its login, as in provisioning.users
#   ingress: { host: console.example.com, className: traefik, tlsSecret: public, annotations: {} }
#   route: { host: console.example.com, parentRefs: [{ name: edge }], caConfigMap: authority }
#   serviceAnnotations: {}
#   clients: []                 # peers that its network policy admits, such as the proxy
#   resources, env, nodeSelector, tolerations, priorityClassName: as for brokers
console:
  enabled: false
  # Single sign-on. It restarts the brokers, which check the tokens.
  # oidc:
  #   issuer: https://login.example.com/realms/main
  #   clientId: moldau
  #   secret: console-oidc      # has clientSecret, and sessionKey with at least 32 random characters
  #   jwksUrl: https://login.example.com/realms/main/protocol/openid-connect/certs   # unless settings has OAuth
  #   audience: moldau          # that the brokers expect, and that no other application has; default: clientId
  #   requiredClaims: { hd: [example.com, example.org], email_verified: true }   # that each token must have
  #   groupsClaim: groups       # its values become Group: principals
  #   caSecret: login-ca        # has ca.crt, if the provider has a private authority
  #   egress: []                # rules that lead to the provider, for networkPolicy.restrictEgress
  #   scope, parameters, token, userClaim, only: as the flags --oidc-* of `moldau console`
# A change of enabled restarts the brokers, which validate records with the registry.
registry:
  enabled: false
gateway:
  enabled: false
connect:
  enabled: false
  # Names of secrets, for ${file:/etc/moldau/secrets/NAME/KEY} in a connector.
  secrets: []
  # Volumes as in a pod, at /opt/moldau/volumes/NAME.
  volumes: []
  # Modules on these volumes, as NAME/FILE.
  plugins: []
  # Further users of the REST API, each with name and passwordSecret.
  users: []
# A secret of yours with the passwords of the services. Default: a job fills NAME-logins with random ones.
loginSecret: ""

networkPolicy:
  enabled: false
  # Peers, as in a NetworkPolicy, that may connect to the brokers. Pods of the release always may.
  clients: []
  # Peers that may connect to the admin ports.
  monitors: []
  # Whether pods may connect only to the release, to DNS, and to what the rules of extraEgress name.
  restrictEgress: false
  extraEgress: []

monitoring:
  # A PodMonitor and a PrometheusRule of the Prometheus operator.
  podMonitor: false
  rules: false
  # A ConfigMap with the label grafana_dashboard.
  dashboard: false
  interval: 30s
  # Labels by which your Prometheus selects monitors and rules.
  labels: {}

# A job applies these after each install and upgrade. It deletes no topic, but the users and teams that you take off the list.
provisioning:
  # Settings of the cluster.
  config: {}
  # - { name: orders, partitions: 6, replicationFactor: 3, config: { retention.ms: 86400000 } }
  topics: []
  # - name: ann
  #   passwordSecret: { name: ann, key: password }
  #   acls: [{ operation: write, resource: orders }, { operation: read, resource: "group:billing" }]
  users: []
  # - { name: shop, members: [ann], acls: [{ operation: read, resource: orders }] }
  teams: []
  # - { user: ann, config: { producer_byte_rate: 10MiB } }
  quotas: []
  # - { name: billing, config: { consumer.session.timeout.ms: 50000 } }
  groups: []
  # - { name: mails, orderBy: key, retries: 10, timeout: 5m }
  queues: []
  # - { subject: orders-value, schema: '"string"', type: avro, compatibility: full, references: [] }
  schemas: []
  # - { name: export, state: running, config: { connector.class: SqlSink, topics: orders } }
  connectors: []
  # Limits the copying after a replicationFactor has risen and before a scale-in, such as 50MiB a second.
  moveRate: ""

# A pod with `moldau mirror run` for each mirror that copies into this cluster.
# - name: east
#   replicas: 2                  # a second copier, which takes over when the first is lost; default: 1
#   sourceSecret: east-login     # has client.properties for the source, and the files that it names
#   resources: { limits: { memory: 2Gi } }
mirrors: []

# A pod with the command line. Whoever may execute commands in it is the super user.
adminPod: true

# Changes of any resource that the chart renders.
# - kind: StatefulSet
#   name: moldau-broker     # without a name: all of the kind
#   merge: { spec: { template: { spec: { containers: [{ name: moldau, imagePullPolicy: Always }] } } } }
patches: []
# Further resources of the release.
extraResources: []
