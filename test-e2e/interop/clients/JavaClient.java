import module java.base;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Program for Kafka's own client. The suite runs it: java JavaClient COMMAND OPTIONS */
public final class JavaClient {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final PrintStream OUT = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final Map<String, String> ASSIGNORS = Map.of(
        "roundrobin", "org.apache.kafka.clients.consumer.RoundRobinAssignor",
        "cooperative-sticky", "org.apache.kafka.clients.consumer.CooperativeStickyAssignor");

    public static void main(String[] args) throws Exception {
        JsonNode options = args.length > 1 ? JSON.readTree(args[1]) : JSON.createObjectNode();
        switch (args[0]) {
            case "version" -> say(Map.of("version", version()));
            case "produce" -> produce(options);
            case "login" -> login(options);
            case "transact" -> transact(options);
            case "consume" -> consume(options);
            case "member" -> member(options);
            case "admin" -> administer(options);
            default -> throw new IllegalArgumentException(args[0]);
        }
    }

    private static String version() throws Exception {
        Properties about = new Properties();
        try (var file = KafkaProducer.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            about.load(file);
        }
        return about.getProperty("version");
    }

    private static void produce(JsonNode options) throws Exception {
        Properties config = config(options);
        config.put("acks", "all");
        config.put("linger.ms", "5");
        config.put("compression.type", options.path("compression").asText("none"));
        config.put("enable.idempotence", String.valueOf(options.path("idempotent").asBoolean(false)));
        if (options.has("maxBytes")) config.put("max.request.size", options.get("maxBytes").asText());
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            int count = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                int index = count++;
                JsonNode record = JSON.readTree(line);
                List<Header> headers = new ArrayList<>();
                for (JsonNode each : record.path("headers")) {
                    headers.add(new RecordHeader(each.get(0).asText(), decoded(each.get(1))));
                }
                Long timestamp = record.hasNonNull("timestamp") ? record.get("timestamp").asLong() : null;
                String topic = options.get("topic").asText();
                var wanted = new ProducerRecord<>(
                    topic, null, timestamp, decoded(record.get("key")), decoded(record.get("value")), headers);
                producer.send(wanted, (place, error) -> {
                    if (error == null) say(Map.of("sent", index, "partition", place.partition(), "offset", place.offset()));
                    else say(Map.of("failed", index, "error", error.getClass().getSimpleName()));
                });
            }
        }
    }

    /** Sends one record with each of the logins. */
    private static void login(JsonNode options) throws InterruptedException {
        for (JsonNode attempt : options.get("attempts")) {
            Properties config = config(attempt);
            attempt.get("java").properties().forEach(each -> config.put(each.getKey(), each.getValue().asText()));
            String endpoint = config.getProperty("sasl.oauthbearer.token.endpoint.url", "");
            System.setProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls", endpoint);
            config.put("enable.idempotence", "false");
            config.put("max.block.ms", "10000");
            byte[] value = attempt.get("value").asText().getBytes(StandardCharsets.UTF_8);
            try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
                producer.send(new ProducerRecord<>(options.get("topic").asText(), value)).get();
                say(Map.of());
            } catch (ExecutionException error) {
                say(Map.of("error", error.getCause().toString()));
            }
        }
    }

    private static void transact(JsonNode options) {
        Properties config = config(options);
        config.put("transactional.id", options.get("transactionalId").asText());
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            for (int index = 0; index < options.get("count").asInt(); index++) {
                producer.beginTransaction();
                byte[] value = String.valueOf(index).getBytes(StandardCharsets.UTF_8);
                for (int partition = 0; partition < 2; partition++) {
                    producer.send(new ProducerRecord<>(options.get("topic").asText(), partition, null, value));
                }
                producer.flush();
                if (index % 2 == 0) producer.commitTransaction();
                else producer.abortTransaction();
            }
        }
    }

    private static void consume(JsonNode options) {
        Properties config = config(options);
        config.put("isolation.level", "read_committed");
        config.put("enable.auto.commit", "false");
        try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> places = new ArrayList<>();
            for (JsonNode topic : options.get("topics")) {
                consumer.partitionsFor(topic.asText()).forEach(
                    each -> places.add(new TopicPartition(each.topic(), each.partition())));
            }
            consumer.assign(places);
            consumer.seekToBeginning(places);
            if (options.has("timestamp")) {
                Map<TopicPartition, Long> times = new HashMap<>();
                for (TopicPartition each : places) times.put(each, options.get("timestamp").asLong());
                Map<TopicPartition, OffsetAndTimestamp> found = consumer.offsetsForTimes(times);
                for (TopicPartition each : places) {
                    if (found.get(each) == null) consumer.seekToEnd(List.of(each));
                    else consumer.seek(each, found.get(each).offset());
                }
            }
            int missing = options.get("count").asInt();
            long deadline = System.nanoTime() + DEADLINE.toNanos();
            while (missing > 0 && System.nanoTime() < deadline) {
                for (var record : consumer.poll(Duration.ofMillis(500))) {
                    if (missing-- > 0) tell(record);
                }
            }
        }
    }

    private static void member(JsonNode options) throws Exception {
        Properties config = config(options);
        config.put("group.id", options.get("group").asText());
        config.put("auto.offset.reset", "earliest");
        if (options.path("isAssignedByCoordinator").asBoolean(false)) {
            config.put("group.protocol", "consumer");
        } else {
            config.put("session.timeout.ms", options.get("sessionMs").asText());
            config.put("heartbeat.interval.ms", options.get("heartbeatMs").asText());
        }
        config.put("auto.commit.interval.ms", "200");
        config.put("fetch.max.wait.ms", "200");
        if (options.has("instance")) config.put("group.instance.id", options.get("instance").asText());
        if (options.has("assignor")) {
            config.put("partition.assignment.strategy", ASSIGNORS.get(options.get("assignor").asText()));
        }
        var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        Thread reading = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            consumer.wakeup();
            try {
                reading.join();
            } catch (InterruptedException error) {
                Thread.currentThread().interrupt();
            }
        }));
        consumer.subscribe(List.of(options.get("topic").asText()), new Held());
        try (consumer) {
            while (true) consumer.poll(Duration.ofMillis(200)).forEach(JavaClient::tell);
        } catch (WakeupException asked) {
            // SIGTERM ends the program. The consumer has left the group.
        }
    }

    /** The partitions of a member. Prints them after each change. */
    private static final class Held implements ConsumerRebalanceListener {
        private final Set<Integer> partitions = new TreeSet<>();

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> places) {
            places.forEach(each -> partitions.add(each.partition()));
            say(Map.of("assigned", partitions));
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> places) {
            places.forEach(each -> partitions.remove(each.partition()));
            say(Map.of("assigned", partitions));
        }
    }

    /** Executes the steps in order and prints the result of each. */
    private static void administer(JsonNode options) throws Exception {
        try (Admin admin = Admin.create(config(options))) {
            for (JsonNode step : options.get("steps")) {
                Map<String, Object> told = new HashMap<>();
                try {
                    told.put("answer", answer(admin, step));
                } catch (ExecutionException rejection) {
                    told.put("answer", null);
                    told.put("error", rejection.getCause().toString());
                }
                say(told);
            }
        }
    }

    private static Object answer(Admin admin, JsonNode step) throws Exception {
        String name = step.path(1).asText();
        TopicPartition first = new TopicPartition(name, 0);
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        switch (step.get(0).asText()) {
            case "create" -> {
                Map<String, String> configs = new HashMap<>();
                step.get(4).properties().forEach(each -> configs.put(each.getKey(), each.getValue().asText()));
                NewTopic topic = new NewTopic(name, step.get(2).asInt(), (short) step.get(3).asInt()).configs(configs);
                return admin.createTopics(List.of(topic)).all().get();
            }
            case "topics" -> {
                return admin.listTopics().names().get();
            }
            case "describe" -> {
                var partitions = admin.describeTopics(List.of(name)).allTopicNames().get().get(name).partitions();
                return Map.of("partitions", partitions.size(), "replicas", partitions.get(0).replicas().size());
            }
            case "config" -> {
                var described = admin.describeConfigs(List.of(resource)).all().get();
                return described.get(resource).get(step.get(2).asText()).value();
            }
            case "alter" -> {
                ConfigEntry entry = new ConfigEntry(step.get(2).asText(), step.get(3).asText());
                var change = List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET));
                return admin.incrementalAlterConfigs(Map.of(resource, change)).all().get();
            }
            case "grow" -> {
                return admin.createPartitions(Map.of(name, NewPartitions.increaseTo(step.get(2).asInt()))).all().get();
            }
            case "trim" -> {
                var before = Map.of(first, RecordsToDelete.beforeOffset(step.get(2).asLong()));
                return admin.deleteRecords(before).lowWatermarks().get(first).get().lowWatermark();
            }
            case "delete" -> {
                return admin.deleteTopics(List.of(name)).all().get();
            }
            case "commit" -> {
                var offsets = Map.of(placeOf(step), new OffsetAndMetadata(step.get(3).asLong()));
                return admin.alterConsumerGroupOffsets(name, offsets).all().get();
            }
            case "committed" -> {
                var offsets = admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata().get();
                return Optional.ofNullable(offsets.get(placeOf(step))).map(OffsetAndMetadata::offset).orElse(null);
            }
            case "uncommit" -> {
                return admin.deleteConsumerGroupOffsets(name, Set.of(placeOf(step))).all().get();
            }
            case "groups" -> {
                return admin.listGroups().all().get().stream().map(each -> each.groupId()).toList();
            }
            case "group" -> {
                var group = admin.describeConsumerGroups(List.of(name)).all().get().get(name);
                String state = group.groupState().name().toLowerCase(Locale.ROOT);
                return Map.of("state", state, "members", group.members().size());
            }
            case "forget" -> {
                return admin.deleteConsumerGroups(List.of(name)).all().get();
            }
            default -> throw new IllegalArgumentException(step.toString());
        }
    }

    /** Partition 0 of the topic, for steps whose arguments are a group and a topic. */
    private static TopicPartition placeOf(JsonNode step) {
        return new TopicPartition(step.get(2).asText(), 0);
    }

    private static Properties config(JsonNode options) {
        Properties config = new Properties();
        config.put("bootstrap.servers", options.get("bootstrap").asText());
        return config;
    }

    private static void tell(ConsumerRecord<byte[], byte[]> record) {
        List<Object> headers = new ArrayList<>();
        for (Header each : record.headers()) headers.add(new Object[] {each.key(), encoded(each.value())});
        Map<String, Object> told = new HashMap<>();
        told.put("topic", record.topic());
        told.put("partition", record.partition());
        told.put("offset", record.offset());
        told.put("timestamp", record.timestamp());
        told.put("key", encoded(record.key()));
        told.put("value", encoded(record.value()));
        told.put("headers", headers);
        say(Map.of("record", told));
    }

    private static byte[] decoded(JsonNode text) {
        return text.isNull() ? null : Base64.getDecoder().decode(text.asText());
    }

    private static String encoded(byte[] data) {
        return data == null ? null : Base64.getEncoder().encodeToString(data);
    }

    private static synchronized void say(Map<String, ?> document) {
        try {
            OUT.println(JSON.writeValueAsString(document));
        } catch (java.io.IOException error) {
            throw new java.io.UncheckedIOException(error);
        }
    }
}
