# Certificates of your own, users with the least rights, a closed network, and no admin pod.
# It needs the secrets moldau-nodes-tls, moldau-admin-tls, moldau-metrics-tls and moldau-passwords.
tls:
  source: secrets
  secrets:
    nodes: moldau-nodes-tls
    admin: moldau-admin-tls
    metrics: moldau-metrics-tls
settings:
  ssl.enabled.protocols: TLSv1.3
  sasl.enabled.mechanisms: SCRAM-SHA-512
  connections.max.reauth.ms: 3600000
adminPod: false
networkPolicy:
  enabled: true
  restrictEgress: true
  clients:
    - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: shop } }
  monitors:
    - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
monitoring:
  podMonitor: true
provisioning:
  topics:
    - name: orders
      partitions: 3
      config: { retention.ms: 604800000 }
  users:
    - name: checkout
      passwordSecret: { name: moldau-passwords, key: checkout }
      acls:
        - { operation: write, resource: orders }
    - name: billing
      passwordSecret: { name: moldau-passwords, key: billing }
      acls:
        - { operation: read, resource: orders }
        - { operation: read, resource: "group:billing" }
