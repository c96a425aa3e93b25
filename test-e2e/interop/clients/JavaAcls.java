/*
 * Runs Kafka's tools and clients as several users in one JVM. The arguments are the brokers and the folder of the users. Each line of
 * input is USER COMMAND ARGUMENTS, and its output ends with a line "= OUTCOME".
 */
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.internals.Exit;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.tools.AclCommand;
import org.apache.kafka.tools.ConfigCommand;

void main(String[] args) {
  System.setErr(System.out);
  Exit.setExitProcedure((code, message) -> {
    if (code != 0) throw new IllegalStateException("exit code " + code);
  });
  for (var input = new Scanner(System.in); input.hasNextLine(); ) {
    var words = input.nextLine().split(" ", 3);
    try {
      run(args[0], args[1] + "/" + words[0] + "/client.properties", words[1], words[2]);
      IO.println("= done");
    } catch (Exception error) {
      IO.println("= " + (error instanceof ExecutionException ? error.getCause() : error));
    }
  }
}

void run(String brokers, String file, String command, String rest) throws Exception {
  var options = String.join("\n", rest.replace(' ', '\n'), "--bootstrap-server", brokers, "--command-config", file).split("\n");
  var properties = Utils.loadProps(file);
  properties.put("bootstrap.servers", brokers);
  switch (command) {
    case "kafka-acls" -> AclCommand.main(options);
    case "kafka-configs" -> ConfigCommand.main(options);
    case "produce" -> produce(properties, rest);
    case "consume" -> consume(properties, options[0], options[1]);
    default -> throw new IllegalArgumentException(command);
  }
}

void produce(Properties properties, String topic) throws Exception {
  try (var producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
    producer.send(new ProducerRecord<>(topic, "hello")).get();
  }
}

void consume(Properties properties, String topic, String group) {
  properties.put("group.id", group);
  properties.put("auto.offset.reset", "earliest");
  try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
    consumer.subscribe(List.of(topic));
    for (var record : consumer.poll(Duration.ofSeconds(60))) IO.println(record.value());
    consumer.commitSync();
  }
}
