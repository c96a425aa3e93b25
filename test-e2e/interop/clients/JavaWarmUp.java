import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Loads the classes that Kafka's clients need at their start, for the JVM's class archive. Their broker never answers. */
public final class JavaWarmUp {
    public static void main(String[] args) throws Exception {
        ObjectMapper json = new ObjectMapper();
        json.readTree(json.writeValueAsString(Map.of("list", List.of(1, "text"))));
        try (var broker = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            String address = "127.0.0.1:" + broker.getLocalPort();
            Map<String, Object> config = Map.of("bootstrap.servers", address, "group.id", "warm-up");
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
}
