import module java.base;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;

/**
 * Misuses transactions and groups with Kafka's own client, and prints each case with its exception:
 * java JavaRefusals BOOTSTRAP TOPIC
 */
public final class JavaRefusals {
    private static final String LONG_ID = "x".repeat(5000);
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    private final String bootstrap;
    private final String topic;
    private final Admin admin;
    private final Map<TopicPartition, OffsetAndMetadata> offsets;

    private interface Attempt {
        void run() throws Exception;
    }

    private JavaRefusals(String bootstrap, String topic) {
        this.bootstrap = bootstrap;
        this.topic = topic;
        admin = Admin.create(config());
        offsets = Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0));
    }

    public static void main(String[] args) throws Exception {
        var cases = new JavaRefusals(args[0], args[1]);
        cases.withoutTransaction();
        cases.oldEpochs();
        cases.staleMembers("classic");
        cases.staleMembers("consumer");
        cases.unknownAssignors();
        cases.longIds();
        // The rejected clients are not closed: that would wait for their timeouts.
        System.exit(0);
    }

    private void withoutTransaction() throws Exception {
        producer("idle");
        report("produce without a transaction, version 9", () -> produceAs("idle", "idle", 9));
        report("produce without a transaction, version 11", () -> produceAs("idle", "idle", 11));
        report("produce without a transactional id", () -> produceAs("idle", null, 12));
    }

    private void oldEpochs() throws Exception {
        var sender = fenced("sender");
        report("produce with an old epoch", () -> sender.send(record()).get());
        report("commit with an old epoch", fenced("committer")::commitTransaction);
        report("abort with an old epoch", fenced("aborter")::abortTransaction);
        var reader = fenced("reader");
        var group = consumer("group.id", "readers").groupMetadata();
        report("offsets with an old epoch", () -> reader.sendOffsetsToTransaction(offsets, group));
    }

    private void staleMembers(String protocol) throws Exception {
        var first = member("group.id", protocol, "group.protocol", protocol);
        var gone = first.groupMetadata();
        first.close();
        var current = member("group.id", protocol, "group.protocol", protocol).groupMetadata();
        report(protocol + ": commit by the current member", () -> commitAs(current, current.generationId()));
        report(protocol + ": commit with an old generation", () -> commitAs(current, gone.generationId()));
        report(protocol + ": commit by a member that has left", () -> commitAs(gone, gone.generationId()));
        report(protocol + ": commit from outside", () -> consumer("group.id", protocol).commitSync(offsets));
        var producer = producer(protocol);
        producer.beginTransaction();
        report(protocol + ": transaction of a member that has left", () -> producer.sendOffsetsToTransaction(offsets, gone));
    }

    private void unknownAssignors() {
        report("assignor that the coordinator lacks",
            () -> member("group.id", "remote", "group.protocol", "consumer", "group.remote.assignor", "nope"));
        member("group.id", "mixed");
        report("assignor that the other members lack",
            () -> member("group.id", "mixed", "partition.assignment.strategy", RoundRobinAssignor.class.getName()));
    }

    private void longIds() {
        report("long transactional id", () -> producer(LONG_ID));
        report("long group id, classic", () -> member("group.id", LONG_ID));
        report("long group id, consumer", () -> member("group.id", LONG_ID + "c", "group.protocol", "consumer"));
        report("long group id, share", () -> {
            var config = config("group.id", LONG_ID + "s");
            var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
            consumer.subscribe(List.of(topic));
            long deadline = System.nanoTime() + DEADLINE.toNanos();
            while (System.nanoTime() < deadline) consumer.poll(Duration.ofMillis(50));
        });
        var noted = Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0, LONG_ID));
        report("long metadata of an offset", () -> consumer("group.id", "noted").commitSync(noted));
    }

    private static void report(String name, Attempt attempt) {
        String outcome = "accepted";
        try {
            attempt.run();
        } catch (Exception error) {
            Throwable cause = error;
            while (cause.getCause() != null) cause = cause.getCause();
            outcome = cause.getClass().getSimpleName() + ": " + String.valueOf(cause.getMessage()).replace(LONG_ID, "ID");
        }
        System.out.println(name + "\t" + outcome);
    }

    /** Returns a producer whose open transaction a later producer has aborted. */
    private KafkaProducer<String, String> fenced(String transactionalId) throws Exception {
        var producer = producer(transactionalId);
        producer.beginTransaction();
        producer.send(record()).get();
        producer(transactionalId).close();
        return producer;
    }

    private KafkaProducer<String, String> producer(String transactionalId) {
        var config = config("transactional.id", transactionalId);
        var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private ProducerRecord<String, String> record() {
        return new ProducerRecord<>(topic, 0, null, "value");
    }

    /** Returns a consumer that has partitions. */
    private KafkaConsumer<String, String> member(String... settings) {
        var consumer = consumer(settings);
        consumer.subscribe(List.of(topic));
        long deadline = System.nanoTime() + DEADLINE.toNanos();
        while (consumer.assignment().isEmpty()) {
            if (System.nanoTime() > deadline) throw new IllegalStateException("neither partitions nor an error");
            consumer.poll(Duration.ofMillis(50));
        }
        return consumer;
    }

    private KafkaConsumer<String, String> consumer(String... settings) {
        var config = config(settings);
        config.put("enable.auto.commit", "false");
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    private Map<String, Object> config(String... settings) {
        Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", bootstrap));
        for (int at = 0; at < settings.length; at += 2) config.put(settings[at], settings[at + 1]);
        return config;
    }

    // KafkaProducer and KafkaConsumer do not send the following requests, so they are built with the client's classes.

    private void produceAs(String producer, String transactionalId, int version) throws Exception {
        var state = admin.describeTransactions(List.of(producer)).description(producer).get();
        var records = MemoryRecords.withTransactionalRecords(
            Compression.NONE, state.producerId(), (short) state.producerEpoch(), 0, new SimpleRecord(new byte[1]));
        var data = new ProduceRequestData().setTransactionalId(transactionalId).setAcks((short) -1).setTimeoutMs(30_000);
        var partition = new ProduceRequestData.PartitionProduceData().setRecords(records);
        data.topicData().add(new ProduceRequestData.TopicProduceData().setName(topic).setPartitionData(List.of(partition)));
        var described = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
        send(described.partitions().get(0).leader(), new ProduceRequest(data, (short) version));
    }

    private void commitAs(ConsumerGroupMetadata member, int generation) throws Exception {
        String group = member.groupId();
        var partitions = List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition());
        var data = new OffsetCommitRequestData()
            .setGroupId(group)
            .setMemberId(member.memberId())
            .setGenerationIdOrMemberEpoch(generation)
            .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(topic).setPartitions(partitions)));
        var described = admin.describeConsumerGroups(List.of(group)).all().get().get(group);
        send(described.coordinator(), new OffsetCommitRequest(data, (short) 9));
    }

    /** Throws the exception that the client has for the error in the response. */
    private static void send(Node broker, AbstractRequest request) throws Exception {
        var header = new RequestHeader(request.apiKey(), request.version(), "rejections", 1);
        byte[] bytes = Utils.toArray(request.serializeWithHeader(header));
        try (var socket = new Socket(broker.host(), broker.port())) {
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(bytes.length);
            out.write(bytes);
            var in = new DataInputStream(socket.getInputStream());
            var response = AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
            for (var error : response.errorCounts().keySet()) error.maybeThrow();
        }
    }
}
