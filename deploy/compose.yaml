# Three controllers and three brokers on one machine: docker compose -f deploy/compose.yaml up --wait
#
#   clients on the host           localhost:9092 (Kafka protocol), localhost:19100 (gRPC)
#   containers in this network    broker-1:9092 (Kafka protocol), broker-1:19100 (gRPC)
#   console, schema registry      http://localhost:8080, http://localhost:8081 (in this network http://registry:8081)
#
# The cluster has no TLS and no logins, so its ports are published on loopback only.
#
# A broker has one address for gRPC, which must be right everywhere. Its name broker-N.localhost is the container within
# the network, and loopback on the host. So each broker has a port of its own, to which its port 19100 leads.
name: moldau

x-node: &node
  image: ${MOLDAU_IMAGE:-moldau}
  # Without this, Compose asks a public registry for an image of that name.
  pull_policy: never
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped
  # Above controlled.shutdown.timeout.ms.
  stop_grace_period: 30s

x-settings: &settings
  MOLDAU_CONTROLLER_QUORUM_VOTERS: 11@controller-11:19090,12@controller-12:19090,13@controller-13:19090
  MOLDAU_METADATA_LOG_DIR: /var/lib/moldau
  MOLDAU_ADMIN_LISTENER: 0.0.0.0:19644
  MOLDAU_INSECURE_LISTENERS: "true"
  # For `docker compose exec broker-1 moldau ...`.
  MOLDAU_BOOTSTRAP_SERVER: broker-1:19100,broker-2:19100,broker-3:19100

x-controller-settings: &controller-settings
  <<: *settings
  MOLDAU_PROCESS_ROLES: controller
  MOLDAU_LISTENERS: CONTROLLER://0.0.0.0:19090

x-broker: &broker
  <<: *node
  # Makes brokers stop first: a broker needs a controller to hand over its leaderships.
  depends_on: [controller-11, controller-12, controller-13]

# A broker whose own port for gRPC is not 19100. A relay in its container listens there, for the bootstrap lists of clients.
x-relayed-broker: &relayed-broker
  <<: *broker
  entrypoint:
    - tini
    - -s
    - --
    - sh
    - -c
    - |
      node --max-semi-space-size=1 --eval '
        const port = Number(/GRPC:[^,]*:(\d+)/i.exec(process.env.MOLDAU_LISTENERS)[1]);
        const relay = net.createServer({ noDelay: true, keepAlive: true }, (client) => {
          const broker = net.connect({ host: "127.0.0.1", port, noDelay: true });
          client.on("error", () => broker.destroy()).pipe(broker);
          broker.on("error", () => client.destroy()).pipe(client);
        });
        if (port !== 19100) relay.listen(19100, "0.0.0.0");
      ' &
      exec moldau "$$@"
    - sh
  command: [server]

x-broker-settings: &broker-settings
  <<: *settings
  MOLDAU_PROCESS_ROLES: broker
  MOLDAU_LOG_DIRS: /var/lib/moldau/log
  MOLDAU_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT
  MOLDAU_CONFLUENT_SCHEMA_REGISTRY_URL: http://registry:8081

# Their state is in the cluster.
x-http-server: &http-server
  <<: *node
  environment:
    MOLDAU_BOOTSTRAP_SERVER: broker-1:19100,broker-2:19100,broker-3:19100
  depends_on:
    broker-1: { condition: service_healthy }
    broker-2: { condition: service_healthy }
    broker-3: { condition: service_healthy }

x-http-check: &http-check
  interval: 5s
  timeout: 5s
  start_period: 1m

services:
  controller-11:
    <<: *node
    labels: { moldau.zone: a }
    environment:
      <<: *controller-settings
      MOLDAU_NODE_ID: 11
      MOLDAU_ADVERTISED_LISTENERS: CONTROLLER://controller-11:19090
    volumes: ["controller-11:/var/lib/moldau"]

  controller-12:
    <<: *node
    labels: { moldau.zone: b }
    environment:
      <<: *controller-settings
      MOLDAU_NODE_ID: 12
      MOLDAU_ADVERTISED_LISTENERS: CONTROLLER://controller-12:19090
    volumes: ["controller-12:/var/lib/moldau"]

  controller-13:
    <<: *node
    labels: { moldau.zone: c }
    environment:
      <<: *controller-settings
      MOLDAU_NODE_ID: 13
      MOLDAU_ADVERTISED_LISTENERS: CONTROLLER://controller-13:19090
    volumes: ["controller-13:/var/lib/moldau"]

  broker-1:
    <<: *broker
    environment:
      <<: *broker-settings
      MOLDAU_NODE_ID: 1
      MOLDAU_BROKER_RACK: a
      MOLDAU_LISTENERS: GRPC://0.0.0.0:19100,KAFKA://0.0.0.0:9092,HOST://0.0.0.0:29092
      MOLDAU_ADVERTISED_LISTENERS: GRPC://broker-1.localhost:19100,KAFKA://broker-1:9092,HOST://localhost:9092
    ports: ["127.0.0.1:9092:29092", "127.0.0.1:19100:19100"]
    networks: { default: { aliases: [broker-1.localhost] } }
    volumes: ["broker-1:/var/lib/moldau"]

  broker-2:
    <<: *relayed-broker
    environment:
      <<: *broker-settings
      MOLDAU_NODE_ID: 2
      MOLDAU_BROKER_RACK: b
      MOLDAU_LISTENERS: GRPC://0.0.0.0:19101,KAFKA://0.0.0.0:9092,HOST://0.0.0.0:29092
      MOLDAU_ADVERTISED_LISTENERS: GRPC://broker-2.localhost:19101,KAFKA://broker-2:9092,HOST://localhost:9093
    ports: ["127.0.0.1:9093:29092", "127.0.0.1:19101:19101"]
    networks: { default: { aliases: [broker-2.localhost] } }
    volumes: ["broker-2:/var/lib/moldau"]

  broker-3:
    <<: *relayed-broker
    environment:
      <<: *broker-settings
      MOLDAU_NODE_ID: 3
      MOLDAU_BROKER_RACK: c
      MOLDAU_LISTENERS: GRPC://0.0.0.0:19102,KAFKA://0.0.0.0:9092,HOST://0.0.0.0:29092
      MOLDAU_ADVERTISED_LISTENERS: GRPC://broker-3.localhost:19102,KAFKA://broker-3:9092,HOST://localhost:9094
    ports: ["127.0.0.1:9094:29092", "127.0.0.1:19102:19102"]
    networks: { default: { aliases: [broker-3.localhost] } }
    volumes: ["broker-3:/var/lib/moldau"]

  # With --allow-host they reject other names, which a web page could point at this machine.
  registry:
    <<: *http-server
    command: [registry, --listen, "0.0.0.0:8081", --insecure, --allow-host, registry]
    ports: ["127.0.0.1:8081:8081"]
    healthcheck:
      <<: *http-check
      test:
        [CMD, node, -e, "http.get('http://127.0.0.1:8081/health', (r) => process.exit(r.statusCode === 200 ? 0 : 1))"]

  console:
    <<: *http-server
    command: [console, --listen, "0.0.0.0:8080", --insecure, --allow-host, console, --registry, "http://registry:8081"]
    ports: ["127.0.0.1:8080:8080"]
    healthcheck:
      <<: *http-check
      test:
        [CMD, node, -e, "http.get('http://127.0.0.1:8080/health', (r) => process.exit(r.statusCode === 200 ? 0 : 1))"]

volumes:
  controller-11:
  controller-12:
  controller-13:
  broker-1:
  broker-2:
  broker-3:
