/* Loads the classes that Kafka's clients need at their start, for the JVM's ahead-of-time cache. Their broker never answers. */
import com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

void main() throws Exception {
    ObjectMapper json = new ObjectMapper();
    json.readTree(json.writeValueAsString(Map.of("list", List.of(1, "text"))));
    try (var broker = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
        String address = "127.0.0.1:" + broker.getLocalPort();
        // The producer closes only when its first request has timed out.
        Map<String, Object> config = Map.of("bootstrap.servers", address, "group.id", "warm-up", "request.timeout.ms", 500);
        Admin admin = Admin.create(config);
        admin.listTopics();
        var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
        var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of("warm-up"));
        consumer.poll(Duration.ofMillis(500));
        consumer.close();
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
    }
}
