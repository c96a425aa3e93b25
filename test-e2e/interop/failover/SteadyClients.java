import module java.base;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's own clients, as steady-clients.ts describes them. */
public class SteadyClients {
  static final int PAUSE_MS = 100;
  static String bootstrap;
  static String topic;

  public static void main(String[] args) throws Exception {
    bootstrap = args[0];
    topic = args[1];
    start("idempotent", SteadyClients::produce);
    start("transactional", SteadyClients::transact);
    for (var role : List.of("assigned", "classic", "consumer")) start(role, () -> consume(role));
    System.in.read();
    System.exit(0);
  }

  static void start(String role, Callable<Void> work) {
    new Thread(() -> {
      try {
        work.call();
      } catch (Exception error) {
        say(role, "fatal", error);
      }
    }).start();
  }

  static Void produce() throws InterruptedException {
    var producer = producer(Map.of());
    for (int number = 0; ; number++) {
      var value = String.valueOf(number);
      producer.send(new ProducerRecord<>(topic, value), (stored, error) -> {
        if (error == null) say("idempotent", "ok", value);
        else say("idempotent", "error", error);
      });
      Thread.sleep(PAUSE_MS);
    }
  }

  static Void transact() throws InterruptedException {
    for (int number = 0; ; ) {
      try (var producer = producer(Map.of("transactional.id", topic))) {
        producer.initTransactions();
        for (; ; Thread.sleep(PAUSE_MS)) {
          var value = String.valueOf(number++);
          try {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic + "-transactions", value));
            producer.commitTransaction();
            say("transactional", "ok", value);
          } catch (KafkaException error) {
            say("transactional", "error", error);
            producer.abortTransaction();
          }
        }
      } catch (KafkaException error) {
        say("transactional", "fatal", error);
      }
    }
  }

  static Void consume(String role) {
    var config = new HashMap<String, Object>(Map.of("bootstrap.servers", bootstrap, "auto.offset.reset", "earliest"));
    var isMember = !role.equals("assigned");
    if (isMember) config.putAll(Map.of("group.id", topic + "-" + role, "group.protocol", role, "auto.commit.interval.ms", 500));
    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    if (isMember) consumer.subscribe(List.of(topic));
    else consumer.assign(List.of(new TopicPartition(topic, 0)));
    while (true) {
      for (var record : consumer.poll(Duration.ofMillis(PAUSE_MS))) say(role, "ok", record.value());
    }
  }

  static KafkaProducer<String, String> producer(Map<String, Object> more) {
    var config = new HashMap<>(more);
    config.put("bootstrap.servers", bootstrap);
    return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  static void say(String role, String event, Throwable error) {
    if (error.getCause() != null) say(role, event, error.getCause());
    else say(role, event, error.getClass().getSimpleName());
  }

  static void say(String role, String event, String detail) {
    System.out.println(role + " " + event + " " + detail);
  }
}
