/*
 * One processor of a pipeline with Kafka's own clients. It writes one output for each input, and commits the outputs and the offsets in
 * one transaction. SIGTERM ends it.
 *
 * Arguments: bootstrap servers, input topic, output topic, transactional id. Each line of standard output is an error that a client
 * reported. After an error, the processor starts again at the committed offsets.
 */
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

volatile boolean isOver = false;
int transactions = 0;

void main(String[] args) throws Exception {
  var main = Thread.currentThread();
  // After SIGTERM, a crash would otherwise have the exit code of a clean stop.
  main.setUncaughtExceptionHandler((thread, error) -> {
    error.printStackTrace();
    Runtime.getRuntime().halt(1);
  });
  Runtime.getRuntime().addShutdownHook(new Thread(() -> {
    isOver = true;
    try {
      main.join();
    } catch (InterruptedException error) {
      Thread.currentThread().interrupt();
    }
  }));
  while (!isOver) {
    try {
      work(args[0], args[1], args[2], args[3]);
    } catch (KafkaException error) {
      IO.println(error.getClass().getSimpleName() + " " + String.valueOf(error.getMessage()).replace('\n', ' '));
      Thread.sleep(200);
    }
  }
}

void work(String bootstrap, String input, String output, String transactionalId) throws IOException {
  Map<String, Object> ofProducer = Map.of("bootstrap.servers", bootstrap, "client.id", transactionalId,
      "transactional.id", transactionalId, "transaction.timeout.ms", 15_000);
  Map<String, Object> ofConsumer = Map.of("bootstrap.servers", bootstrap, "client.id", transactionalId,
      "group.id", input + "-group", "isolation.level", "read_committed", "enable.auto.commit", false,
      "auto.offset.reset", "earliest", "session.timeout.ms", 6_000, "heartbeat.interval.ms", 1_000);
  try (var producer = new KafkaProducer<>(withGiven(ofProducer), new StringSerializer(), new StringSerializer());
      var consumer = new KafkaConsumer<>(withGiven(ofConsumer), new StringDeserializer(), new StringDeserializer())) {
    producer.initTransactions();
    consumer.subscribe(List.of(input));
    while (!isOver) {
      var records = consumer.poll(Duration.ofMillis(100));
      if (records.isEmpty()) continue;
      var name = (transactionalId + " " + ProcessHandle.current().pid() + " " + ++transactions).getBytes(StandardCharsets.UTF_8);
      var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
      producer.beginTransaction();
      for (var record : records) {
        var result = new ProducerRecord<>(output, record.key(), record.value());
        record.headers().forEach(result.headers()::add);
        result.headers().add("transaction", name);
        producer.send(result);
        offsets.put(new TopicPartition(record.topic(), record.partition()), new OffsetAndMetadata(record.offset() + 1));
      }
      producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
      producer.commitTransaction();
    }
  }
}

/** Adds the properties that java-command.ts passes. */
Properties withGiven(Map<String, Object> own) throws IOException {
  var all = new Properties();
  all.putAll(own);
  var login = System.getProperty("login");
  if (login != null) all.load(new StringReader(Files.readString(Path.of(login))));
  for (var name : System.getProperties().stringPropertyNames()) {
    if (name.startsWith("client.")) all.put(name.substring("client.".length()), System.getProperty(name));
  }
  return all;
}
