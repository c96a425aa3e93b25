# The cluster with console, registry, gateway and Connect. It needs cert-manager, an Ingress controller, and the secret
# moldau-passwords with the key billing.
console:
  enabled: true
  ingress: { host: console.example.com }
registry:
  enabled: true
gateway:
  enabled: true
connect:
  enabled: true
  acls:
    - { operation: read, resource: orders }
provisioning:
  topics:
    - name: orders
      partitions: 3
      config: { confluent.value.schema.validation: true }
  users:
    - name: billing
      passwordSecret: { name: moldau-passwords, key: billing }
      acls:
        - { operation: all, resource: orders }
        - { operation: describe, resource: _schemas }
        - { operation: describe, resource: cluster }
        - { operation: describe-configs, resource: cluster }
  quotas:
    - { user: billing, config: { producer_byte_rate: 10MiB } }
  groups:
    - { name: billing, config: { consumer.session.timeout.ms: 50000 } }
  schemas:
    - subject: orders-value
      schema: { type: record, name: Order, fields: [{ name: item, type: string }] }
