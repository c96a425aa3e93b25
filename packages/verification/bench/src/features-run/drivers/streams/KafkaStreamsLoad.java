/* The program of moldau-load.ts with Kafka Streams: the same arguments, lines and topologies. */
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Produced;

void main(String[] argv) throws Exception {
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = in.readLine()) != null; ) {
        String id = line.split(" ")[0];
        String input = line.split(" ")[1];
        Properties config = new Properties();
        config.put("application.id", id);
        config.put("bootstrap.servers", argv[1]);
        config.put("state.dir", argv[2]);
        config.put("processing.guarantee", "exactly_once_v2");
        config.put("commit.interval.ms", "100");
        // The default of 16 KiB would make Kafka Streams send many more requests than the other side.
        config.put("producer.batch.size", "262144");
        config.put("default.key.serde", Serdes.StringSerde.class);
        config.put("default.value.serde", Serdes.StringSerde.class);
        try (KafkaStreams streams = new KafkaStreams(builder(argv[0], input, id + "-out").build(), config)) {
            streams.setUncaughtExceptionHandler(error -> {
                error.printStackTrace();
                Runtime.getRuntime().halt(1);
                return null;
            });
            streams.start();
            in.readLine();
        }
        IO.println("closed");
    }
}

StreamsBuilder builder(String load, String input, String output) {
    StreamsBuilder builder = new StreamsBuilder();
    AtomicBoolean hasBegun = new AtomicBoolean();
    KStream<String, String> events = builder.<String, String>stream(input).peek((key, value) -> {
        if (hasBegun.getPlain()) return;
        hasBegun.setPlain(true);
        IO.println("begun");
    });
    switch (load) {
        case "map" -> events.mapValues(value -> value.toUpperCase()).to(output);
        case "count" -> events.groupByKey().count().toStream().to(output, Produced.valueSerde(Serdes.Long()));
        case "join" -> events.join(builder.<String, String>table("users"), (event, user) -> user + event).to(output);
        case "regroup" -> events.groupBy((key, value) -> value).count().toStream().to(output, Produced.valueSerde(Serdes.Long()));
        case "reduce" -> events.groupBy((key, value) -> value).reduce((last, value) -> value).toStream().to(output);
        default -> throw new IllegalArgumentException("there is no load " + load);
    }
    return builder;
}
