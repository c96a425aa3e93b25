/*
 * Sends batches of JSON values with a schema id, and prints the offset or the exception of each record:
 * java JavaValidation BOOTSTRAP TOPIC SCHEMA_ID BATCH...
 * A batch is its values with | between them.
 */
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;

void main(String[] args) throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", args[0], "linger.ms", 60_000, "compression.type", "gzip");
    try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
        for (int at = 3; at < args.length; at++) {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (String value : args[at].split("\\|")) {
                byte[] json = value.getBytes(StandardCharsets.UTF_8);
                var framed = ByteBuffer.allocate(5 + json.length).put((byte) 0).putInt(Integer.parseInt(args[2])).put(json);
                sent.add(producer.send(new ProducerRecord<>(args[1], 0, null, framed.array())));
            }
            producer.flush();
            for (var future : sent) IO.println(outcome(future));
        }
    }
}

String outcome(Future<RecordMetadata> future) throws InterruptedException {
    try {
        return "offset " + future.get().offset();
    } catch (ExecutionException error) {
        return error.getCause().getClass().getSimpleName() + ": " + error.getCause().getMessage();
    }
}
