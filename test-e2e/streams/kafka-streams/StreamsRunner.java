/*
 * Runs the cases in Kafka Streams. Arguments: a folder for state, bootstrap servers, names of cases.
 *
 * The named cases run on the cluster, as the application "kafka", until stdin ends. Each line of stdin is a run for
 * TopologyTestDriver, {name, inputs: [{side, key, value, timestamp}]}. It is answered with a line that lists the outputs.
 */
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;

final ObjectMapper JSON = new ObjectMapper();

void main(String[] argv) throws Exception {
    Properties config = config(argv[0], "kafka");
    config.put("bootstrap.servers", argv[1]);
    config.put("processing.guarantee", "exactly_once_v2");
    // The first transaction opens all stores, which takes long on a busy machine.
    config.put("transaction.timeout.ms", "120000");
    try (KafkaStreams streams = new KafkaStreams(topology(Arrays.copyOfRange(argv, 2, argv.length)), config)) {
        streams.setUncaughtExceptionHandler(error -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
            return null;
        });
        streams.start();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = in.readLine()) != null; ) {
            IO.println(JSON.writeValueAsString(drive(JSON.readTree(line), argv[0])));
        }
    }
}

Properties config(String folder, String applicationId) {
    Properties config = new Properties();
    config.put("application.id", applicationId);
    config.put("state.dir", folder);
    config.put("default.key.serde", Serdes.StringSerde.class);
    config.put("default.value.serde", Serdes.StringSerde.class);
    // With these two settings, the output does not depend on the wall clock.
    config.put("statestore.cache.max.bytes", "0");
    config.put(StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_OUTER_JOIN_SPURIOUS_RESULTS_FIX, 0L);
    return config;
}

Topology topology(String... names) {
    StreamsBuilder builder = new StreamsBuilder();
    for (String name : names) new StreamsCases(builder, name).add();
    return builder.build();
}

List<String> drive(JsonNode run, String folder) {
    String name = run.get("name").asText();
    Properties config = config(folder, "driver");
    // Stores in memory are faster. But in those of a join a tombstone lets records expire, unlike in RocksDB.
    if (!name.startsWith("stream-stream")) {
        config.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
    }
    try (TopologyTestDriver driver = new TopologyTestDriver(topology(name), config)) {
        for (JsonNode input : run.get("inputs")) {
            driver.createInputTopic(name + "-" + input.get("side").asText(), new StringSerializer(), new StringSerializer())
                .pipeInput(input.get("key").textValue(), input.get("value").textValue(), input.get("timestamp").asLong());
        }
        return driver.createOutputTopic(name + "-kafka", new ByteArrayDeserializer(), new ByteArrayDeserializer())
            .readRecordsToList().stream()
            .map(output -> hex(output.key()) + " " + hex(output.value()) + " " + output.timestamp())
            .toList();
    }
}

String hex(byte[] bytes) {
    return bytes == null ? "null" : HexFormat.of().formatHex(bytes);
}
