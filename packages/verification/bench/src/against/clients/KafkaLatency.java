import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures latency at a fixed rate with Kafka's client. Kafka's own tools count whole milliseconds, from the time at
 * which a record was sent. Here the latency of a record counts from the time at which it was due, so a stall shows in
 * every record that it delayed.
 *
 * Arguments: bootstrap servers, topic, record size in bytes, records per second, consumers, warm-up in milliseconds,
 * measurement in milliseconds, and optionally a properties file. Prints a line for `acknowledged`, and with consumers one
 * for `received`: p50, p99 and p99.9 in microseconds.
 */
public class KafkaLatency {
  /** Maximum time for the remaining records after the last one was sent. */
  private static final long LAST_RECORDS_SECONDS = 30;

  public static void main(String[] args) throws Exception {
    Properties servers = new Properties();
    if (args.length > 7) servers.load(new StringReader(Files.readString(Path.of(args[7]))));
    servers.put("bootstrap.servers", args[0]);
    String topic = args[1];
    int recordBytes = Integer.parseInt(args[2]);
    int rate = Integer.parseInt(args[3]);
    int consumers = Integer.parseInt(args[4]);
    int warmUp = (int) (Long.parseLong(args[5]) * rate / 1000);
    int measured = (int) (Long.parseLong(args[6]) * rate / 1000);

    long[] acknowledged = new long[measured];
    long[] received = new long[measured * consumers];
    CountDownLatch acknowledgements = new CountDownLatch(warmUp + measured);
    CountDownLatch receipts = new CountDownLatch((warmUp + measured) * consumers);
    CountDownLatch ready = new CountDownLatch(consumers);
    AtomicInteger refused = new AtomicInteger();
    for (int i = 0; i < consumers; i++) {
      int first = i * measured;
      Thread thread = new Thread(() -> follow(servers, topic, ready, receipts, received, first, warmUp));
      thread.setDaemon(true);
      thread.start();
    }
    if (!ready.await(LAST_RECORDS_SECONDS, TimeUnit.SECONDS)) throw new IllegalStateException("consumers did not start");

    // Without linger, no record waits in the client for others to share its batch. Only the way to the broker and back
    // is measured.
    Properties settings = (Properties) servers.clone();
    settings.putAll(Map.of("acks", "all", "linger.ms", 0));
    try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      producer.partitionsFor(topic);
      byte[] random = new byte[recordBytes];
      new Random(1).nextBytes(random);
      long startedNs = System.nanoTime();
      for (int i = 0; i < warmUp + measured; i++) {
        long dueNs = startedNs + i * 1_000_000_000L / rate;
        for (long waitNs; (waitNs = dueNs - System.nanoTime()) > 0; ) LockSupport.parkNanos(waitNs);
        byte[] value = random.clone();
        ByteBuffer.wrap(value).putLong(dueNs).putInt(i);
        int index = i - warmUp;
        producer.send(new ProducerRecord<>(topic, value), (metadata, error) -> {
          if (error != null) refused.incrementAndGet();
          else if (index >= 0) acknowledged[index] = System.nanoTime() - dueNs;
          acknowledgements.countDown();
        });
      }
      boolean all = acknowledgements.await(LAST_RECORDS_SECONDS, TimeUnit.SECONDS);
      if (!all || refused.get() > 0) throw new IllegalStateException("records were not acknowledged");
    }
    print("acknowledged", acknowledged);
    if (consumers == 0) return;
    if (!receipts.await(LAST_RECORDS_SECONDS, TimeUnit.SECONDS)) throw new IllegalStateException("records did not arrive");
    print("received", received);
  }

  /** Reads every partition from its current end. */
  private static void follow(
      Properties servers, String topic, CountDownLatch ready, CountDownLatch receipts, long[] latencies, int first, int warmUp) {
    Properties settings = (Properties) servers.clone();
    settings.put("enable.auto.commit", false);
    try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      List<TopicPartition> partitions = new ArrayList<>();
      consumer.partitionsFor(topic).forEach((each) -> partitions.add(new TopicPartition(topic, each.partition())));
      consumer.assign(partitions);
      consumer.seekToEnd(partitions);
      partitions.forEach(consumer::position);
      ready.countDown();
      while (true) {
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
          ByteBuffer value = ByteBuffer.wrap(record.value());
          long dueNs = value.getLong();
          int index = value.getInt() - warmUp;
          if (index >= 0) latencies[first + index] = System.nanoTime() - dueNs;
          receipts.countDown();
        }
      }
    }
  }

  private static void print(String what, long[] latenciesNs) {
    Arrays.sort(latenciesNs);
    StringBuilder line = new StringBuilder(what);
    for (double share : new double[] {0.5, 0.99, 0.999}) {
      line.append(' ').append(latenciesNs[(int) Math.ceil(latenciesNs.length * share) - 1] / 1000);
    }
    System.out.println(line);
  }
}
