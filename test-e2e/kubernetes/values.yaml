# The chart's defaults in three zones, with own certificates. The charts of all tested versions accept these values.
tls: { source: secrets }
zones: { from: node, minimum: 3 }
brokers: { resources: { requests: { cpu: 250m } } }
provisioning:
  users:
    - name: load
      passwordSecret: { name: moldau-passwords, key: load }
      acls:
        - { operation: all, resource: "load-*" }
