/*
 * Sends records with Kafka's own producer and its defaults (idempotent, acks=all).
 *
 * Arguments: bootstrap servers, topic. Each line of standard input is a record with tab-separated fields: its number, its key, its
 * header `sequence` and its value. A record without a value is a tombstone. For each record, a line of standard output has its number
 * and either its partition and offset, or the error. The program ends after the end of standard input, when no record is outstanding.
 */
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

void main(String[] args) throws Exception {
  Map<String, Object> settings = Map.of("bootstrap.servers", args[0], "client.id", "chaos");
  try (var producer = new KafkaProducer<>(withGiven(settings), new StringSerializer(), new StringSerializer());
      var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
    for (String line; (line = input.readLine()) != null; ) {
      String[] parts = line.split("\t", -1);
      var record = new ProducerRecord<>(args[1], parts[1], parts.length > 3 ? parts[3] : null);
      record.headers().add("sequence", parts[2].getBytes(StandardCharsets.UTF_8));
      producer.send(record, (metadata, error) -> IO.println(parts[0] + " "
          + (error == null ? metadata.partition() + " " + metadata.offset() : error.toString().replace('\n', ' '))));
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
