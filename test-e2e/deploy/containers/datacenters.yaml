# On top of deploy/compose.yaml: each datacenter has a network, and `wan` joins them. The host reaches a broker through
# the network of its datacenter, so its clients still talk to a broker that is cut off from the others.

# The tests run the health check when they need its result. Every 5 s in each container, it would take much of a core.
x-on-demand: &on-demand
  interval: 24h
  start_period: 1ms

services:
  controller-11:
    networks: [datacenter-a, wan]
    healthcheck: *on-demand
  broker-1:
    networks: !override [datacenter-a, wan]
    healthcheck: *on-demand
    # The old version has only one listener for Kafka clients, and knows no registry.
    environment:
      MOLDAU_LISTENERS: GRPC://0.0.0.0:19100,KAFKA://0.0.0.0:29092
      MOLDAU_ADVERTISED_LISTENERS: GRPC://broker-1:19100,KAFKA://localhost:9092
      MOLDAU_LISTENER_SECURITY_PROTOCOL_MAP: !reset null
      MOLDAU_CONFLUENT_SCHEMA_REGISTRY_URL: !reset null
  controller-12:
    networks: [datacenter-b, wan]
    healthcheck: *on-demand
  broker-2:
    networks: !override [datacenter-b, wan]
    healthcheck: *on-demand
    environment:
      MOLDAU_LISTENERS: GRPC://0.0.0.0:19100,KAFKA://0.0.0.0:29092
      MOLDAU_ADVERTISED_LISTENERS: GRPC://broker-2:19100,KAFKA://localhost:9093
      MOLDAU_LISTENER_SECURITY_PROTOCOL_MAP: !reset null
      MOLDAU_CONFLUENT_SCHEMA_REGISTRY_URL: !reset null
  controller-13:
    networks: [datacenter-c, wan]
    healthcheck: *on-demand
  broker-3:
    networks: !override [datacenter-c, wan]
    healthcheck: *on-demand
    environment:
      MOLDAU_LISTENERS: GRPC://0.0.0.0:19100,KAFKA://0.0.0.0:29092
      MOLDAU_ADVERTISED_LISTENERS: GRPC://broker-3:19100,KAFKA://localhost:9094
      MOLDAU_LISTENER_SECURITY_PROTOCOL_MAP: !reset null
      MOLDAU_CONFLUENT_SCHEMA_REGISTRY_URL: !reset null
  # These are in no datacenter's network, so they are not started. The tests of the image cover them.
  registry:
    profiles: [http]
  console:
    profiles: [http]

networks:
  datacenter-a:
  datacenter-b:
  datacenter-c:
  wan:
    internal: true
