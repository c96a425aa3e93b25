import module java.base;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Runs loads with Kafka's client, one after the other in one process, so that the client's code is compiled only once.
 * Kafka's own tools need a new process for each load, and count whole milliseconds.
 *
 * Each line of the input is a load: `name=value`, separated by tabs. Names that begin with `client.` are settings of
 * Kafka's client. The output has these lines; any failure ends the process.
 *
 *   progress BYTES MICROSECONDS      acknowledged or read since the lead-in ended; the first line has zeros
 *   acknowledged P50 P99 P99.9       latency in microseconds
 *   received P50 P99 P99.9           the same until a consumer had the record
 *   ready                            the process waits for a load
 */
public class KafkaLoad {
  private static final String CLIENT = "client.";
  private static final Duration POLL = Duration.ofMillis(100);
  /** Share of a partition after which a reader starts again. At the very end, its next fetch would wait for records. */
  private static final double READ_SHARE = 0.9;

  private final Properties load = new Properties();
  private final Properties client = new Properties();
  private final String topic;
  private final AtomicLong bytes = new AtomicLong();
  private final CountDownLatch over = new CountDownLatch(1);
  private final List<Thread> threads = new ArrayList<>();

  public static void main(String[] args) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> fail(error));
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    System.out.println("ready");
    for (String line; (line = input.readLine()) != null; ) {
      new KafkaLoad(line).run();
      System.out.println("ready");
    }
  }

  private KafkaLoad(String line) throws Exception {
    for (String field : line.split("\t")) {
      String[] pair = field.split("=", 2);
      if (pair[0].startsWith(CLIENT)) client.put(pair[0].substring(CLIENT.length()), pair[1]);
      else load.put(pair[0], pair[1]);
    }
    if (load.containsKey("configFile")) client.load(new StringReader(Files.readString(path("configFile"))));
    topic = load.getProperty("topic");
    checkSettings();
  }

  /** Kafka's client ignores a setting that it does not know, and the loads rely on its default of acks=all. */
  private void checkSettings() {
    for (String name : client.stringPropertyNames()) {
      if (ProducerConfig.configNames().contains(name) || ConsumerConfig.configNames().contains(name)) continue;
      throw new IllegalArgumentException("Kafka's client does not know the setting " + name);
    }
    Object acks = ProducerConfig.configDef().defaultValues().get("acks");
    if (!"all".equals(acks)) throw new IllegalStateException("the default of acks is " + acks + ", not all");
  }

  private void run() throws Exception {
    // The garbage of an earlier load must not pause this one.
    System.gc();
    switch (load.getProperty("kind")) {
      case "produce" -> produce();
      case "latency" -> measureLatency();
      case "fill" -> fill();
      case "read" -> read();
      case "readInGroups" -> readInGroups();
      default -> throw new IllegalArgumentException("unknown kind of load");
    }
  }

  /** Sends as fast as the cluster accepts, until the time is over or `bytesMax` are sent. */
  private void produce() throws Exception {
    byte[][] payloads = payloads();
    long recordsMax = number("bytesMax") / payloads[0].length;
    boolean transactional = client.containsKey("transactional.id");
    long transactionNs = transactional ? number("transactionMs") * 1_000_000 : 0;
    Callback count = counting(payloads[0].length);
    try (var producer = producer()) {
      if (transactional) {
        producer.initTransactions();
        producer.beginTransaction();
      }
      reachEveryPartition(producer);
      start(() -> {
        long begunNs = System.nanoTime();
        for (long i = 0; i < recordsMax && over.getCount() > 0; i++) {
          producer.send(new ProducerRecord<>(topic, payloads[(int) (i % payloads.length)]), count);
          if (transactional && System.nanoTime() - begunNs >= transactionNs) {
            producer.commitTransaction();
            producer.beginTransaction();
            begunNs = System.nanoTime();
          }
        }
        over.countDown();
      });
      reportProgress();
      if (transactional) producer.commitTransaction();
    }
  }

  /**
   * Sends at a fixed rate. Latency counts from the time at which a record was due, so a stall shows in every record that
   * it delayed.
   */
  private void measureLatency() throws Exception {
    long rate = number("recordsPerSecond");
    int leadIn = (int) (number("leadInMs") * rate / 1000);
    int measured = (int) (number("durationMs") * rate / 1000);
    int consumers = (int) number("consumers");
    long[] acknowledged = new long[measured];
    long[] received = new long[measured * consumers];
    byte[] random = new byte[(int) number("recordBytes")];
    new Random(1).nextBytes(random);
    Callback count = counting(random.length);
    try (var producer = producer()) {
      reachEveryPartition(producer);
      for (int i = 0; i < consumers; i++) {
        int first = i * measured;
        var consumer = consumer();
        consumer.seekToEnd(consumer.assignment());
        consumer.assignment().forEach(consumer::position);
        start(() -> follow(consumer, received, first, measured));
      }
      start(() -> {
        long startedNs = System.nanoTime();
        for (int i = 0; i < leadIn + measured; i++) {
          long dueNs = startedNs + i * 1_000_000_000L / rate;
          for (long waitNs; (waitNs = dueNs - System.nanoTime()) > 0; ) LockSupport.parkNanos(waitNs);
          int index = i - leadIn;
          byte[] value = random.clone();
          ByteBuffer.wrap(value).putLong(dueNs).putInt(index);
          producer.send(new ProducerRecord<>(topic, value), (metadata, error) -> {
            if (index >= 0) acknowledged[index] = System.nanoTime() - dueNs;
            count.onCompletion(metadata, error);
          });
        }
      });
      reportProgress();
    }
    printPercentiles("acknowledged", acknowledged);
    if (consumers > 0) printPercentiles("received", received);
  }

  /** Reads until it has all measured records, and notes their latencies from `first` on. */
  private static void follow(KafkaConsumer<byte[], byte[]> consumer, long[] latencies, int first, int measured) {
    try (consumer) {
      for (int left = measured; left > 0; ) {
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
          ByteBuffer value = ByteBuffer.wrap(record.value());
          long dueNs = value.getLong();
          int index = value.getInt();
          if (index < 0) continue;
          latencies[first + index] = System.nanoTime() - dueNs;
          left--;
        }
      }
    }
  }

  /** Writes the same number of records to each partition. */
  private void fill() throws Exception {
    byte[][] payloads = payloads();
    Callback count = counting(payloads[0].length);
    try (var producer = producer()) {
      int partitions = producer.partitionsFor(topic).size();
      for (long i = 0, records = number("records"); i < records; i++) {
        producer.send(new ProducerRecord<>(topic, (int) (i % partitions), null, payloads[(int) (i % payloads.length)]), count);
      }
    }
  }

  /** Each reader reads all partitions again and again. */
  private void read() throws Exception {
    for (int i = 0; i < number("readers"); i++) {
      var consumer = consumer();
      Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
      for (TopicPartition partition : ends.keySet()) consumer.seek(partition, 0);
      start(() -> {
        try (consumer) {
          while (over.getCount() > 0) {
            var records = consumer.poll(POLL);
            count(records);
            for (TopicPartition partition : records.partitions()) {
              if (consumer.position(partition) >= ends.get(partition) * READ_SHARE) consumer.seek(partition, 0);
            }
          }
        }
      });
    }
    reportProgress();
  }

  /** Each reader is the only member of a group, and commits its offsets. All begin each pass over the topic together. */
  private void readInGroups() throws Exception {
    int groups = (int) number("readers");
    Phaser pass = new Phaser(groups + 1);
    client.put("auto.offset.reset", "earliest");
    for (int i = 0; i < groups; i++) {
      client.put("group.id", UUID.randomUUID().toString());
      var consumer = new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer());
      consumer.subscribe(List.of(topic));
      start(() -> {
        try (consumer) {
          while (consumer.assignment().isEmpty()) consumer.poll(POLL);
          Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
          while (pass.arriveAndAwaitAdvance() >= 0) {
            for (TopicPartition partition : ends.keySet()) consumer.seek(partition, 0);
            consumer.resume(ends.keySet());
            while (over.getCount() > 0 && consumer.paused().size() < ends.size()) {
              var records = consumer.poll(POLL);
              count(records);
              consumer.pause(records.partitions().stream().filter((each) -> consumer.position(each) >= ends.get(each) * READ_SHARE).toList());
            }
            if (over.getCount() == 0) pass.forceTermination();
          }
        }
      });
    }
    // The lead-in begins when all have joined.
    pass.awaitAdvance(pass.arriveAndDeregister());
    reportProgress();
  }

  private void count(ConsumerRecords<byte[], byte[]> records) {
    long read = 0;
    for (ConsumerRecord<byte[], byte[]> record : records) read += record.value().length;
    bytes.addAndGet(read);
  }

  /** Waits for the lead-in, and prints the progress until the load is over. Returns when its threads have ended. */
  private void reportProgress() throws InterruptedException {
    boolean ended = over.await(number("leadInMs"), TimeUnit.MILLISECONDS);
    long bytesBefore = bytes.get();
    long startedNs = System.nanoTime();
    System.out.println("progress 0 0");
    for (long dueMs = 0, durationMs = number("durationMs"); dueMs < durationMs && !ended; ) {
      dueMs = Math.min(durationMs, dueMs + number("intervalMs"));
      ended = over.await(startedNs + dueMs * 1_000_000 - System.nanoTime(), TimeUnit.NANOSECONDS);
      System.out.println("progress " + (bytes.get() - bytesBefore) + " " + (System.nanoTime() - startedNs) / 1000);
    }
    over.countDown();
    for (Thread thread : threads) thread.join();
  }

  /** Keeps connecting, and the first record of a new partition, out of the lead-in. */
  private void reachEveryPartition(KafkaProducer<byte[], byte[]> producer) {
    for (var each : producer.partitionsFor(topic)) {
      producer.send(new ProducerRecord<>(topic, each.partition(), null, new byte[0]), counting(0));
    }
    producer.flush();
  }

  private KafkaProducer<byte[], byte[]> producer() {
    return new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer());
  }

  /** Returns a consumer of all partitions, without a group. */
  private KafkaConsumer<byte[], byte[]> consumer() {
    var consumer = new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    consumer.assign(consumer.partitionsFor(topic).stream().map((each) -> new TopicPartition(topic, each.partition())).toList());
    return consumer;
  }

  private Callback counting(int recordBytes) {
    return (metadata, error) -> {
      if (error != null) fail(error);
      bytes.addAndGet(recordBytes);
    };
  }

  private void start(Runnable work) {
    Thread thread = new Thread(work);
    threads.add(thread);
    thread.start();
  }

  private byte[][] payloads() throws Exception {
    return Files.readAllLines(path("payloadFile")).stream().map(String::getBytes).toArray(byte[][]::new);
  }

  private long number(String name) {
    return Long.parseLong(load.getProperty(name));
  }

  private Path path(String name) {
    return Path.of(load.getProperty(name));
  }

  private static void printPercentiles(String what, long[] latenciesNs) {
    Arrays.sort(latenciesNs);
    StringBuilder line = new StringBuilder(what);
    for (double share : new double[] {0.5, 0.99, 0.999}) {
      line.append(' ').append(latenciesNs[(int) Math.ceil(latenciesNs.length * share) - 1] / 1000);
    }
    System.out.println(line);
  }

  private static void fail(Throwable error) {
    System.err.println(error.getCause() == null ? error : error + ": " + error.getCause());
    Runtime.getRuntime().halt(1);
  }
}
