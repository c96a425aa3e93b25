/*
 * A share consumer that prints each delivery as KEY VALUE ATTEMPT TIME, and releases the first one of every fourth value:
 * java JavaQueue BOOTSTRAP QUEUE
 */
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

void main(String[] args) {
    Map<String, Object> config =
        Map.of("bootstrap.servers", args[0], "group.id", args[1], "share.acknowledgement.mode", "explicit");
    var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of(args[1]));
    while (true) {
        for (var job : consumer.poll(Duration.ofMillis(100))) {
            short attempt = job.deliveryCount().orElseThrow();
            IO.println(job.key() + " " + job.value() + " " + attempt + " " + System.currentTimeMillis());
            boolean fails = attempt == 1 && Integer.parseInt(job.value()) % 4 == 1;
            consumer.acknowledge(job, fails ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
        }
    }
}
