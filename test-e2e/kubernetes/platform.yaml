# What the test adds to examples/platform.yaml: a sink from a plugin, which logs each order with a part of a secret.
tls: { source: secrets }
settings: { sasl.enabled.mechanisms: SCRAM-SHA-512 }
registry: { resources: &small { requests: { cpu: 50m } } }
gateway: { resources: *small }
connect:
  resources: *small
  secrets: [moldau-passwords]
  users: [{ name: checkout, passwordSecret: { name: moldau-passwords, key: checkout } }]
  volumes: [{ name: mine, configMap: { name: plugins } }]
  plugins: [mine/printer.mjs]
provisioning:
  connectors:
    - name: print
      config:
        connector.class: Printer
        topics: orders
        tasks.max: 1
        value.converter: io.confluent.connect.avro.AvroConverter
        word: ${file:/etc/moldau/secrets/moldau-passwords/billing}
extraResources:
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: plugins }
    data:
      printer.mjs: |
        import { defineSink, field } from '@moldau/connect';
        export const printer = defineSink({
          name: 'Printer',
          version: '1',
          description: 'Logs orders.',
          config: { word: field.password({ doc: 'A secret.' }) },
          open: ({ config, logger }) => ({
            put: async (records) => records.forEach(({ value }) => logger.info(`order ${value.item} ${config.word.slice(0, 3)}`)),
          }),
        });
