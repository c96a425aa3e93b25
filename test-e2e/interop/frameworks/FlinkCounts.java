import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.sink.TransactionNamingStrategy;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.operators.StreamMap;

/**
 * A Flink job that numbers the values of each key, exactly once. It reads the topic `in`, and writes "KEY COUNT" to `out`.
 *
 * Arguments: the brokers, the sink's naming of transactions, the number of checkpoints after which the job stalls
 * (0 for never), and Flink's options as NAME=VALUE.
 */
public class FlinkCounts {
  public static void main(String[] args) throws Exception {
    var options = new Configuration();
    for (int index = 3; index < args.length; index++) {
      var option = args[index].split("=", 2);
      options.setString(option[0], option[1]);
    }
    var source = KafkaSource.<String>builder()
        .setBootstrapServers(args[0])
        .setTopics("in")
        .setGroupId("counts")
        .setStartingOffsets(OffsetsInitializer.earliest())
        .setValueOnlyDeserializer(new SimpleStringSchema())
        .build();
    var sink = KafkaSink.<String>builder()
        .setBootstrapServers(args[0])
        .setRecordSerializer(KafkaRecordSerializationSchema.<String>builder()
            .setTopic("out")
            .setValueSerializationSchema(new SimpleStringSchema())
            .build())
        .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
        .setTransactionalIdPrefix("counts")
        .setTransactionNamingStrategy(TransactionNamingStrategy.valueOf(args[1]))
        // Flink's default of one hour exceeds the brokers' transaction.max.timeout.ms.
        .setProperty("transaction.timeout.ms", "900000")
        .build();
    var environment = StreamExecutionEnvironment.createLocalEnvironment(2, options);
    environment.fromSource(source, WatermarkStrategy.noWatermarks(), "in").uid("in")
        .keyBy(value -> value)
        .map(new Count()).uid("count")
        .transform("stall", Types.STRING, new Stall(Integer.parseInt(args[2]))).uid("stall")
        .sinkTo(sink).uid("out");
    environment.execute("counts");
  }

  /** Blocks its task right after a snapshot. The checkpoint completes, but the sink never commits its transactions. */
  static class Stall extends StreamMap<String, String> {
    private int checkpointsLeft;

    Stall(int checkpoints) {
      super(value -> value);
      checkpointsLeft = checkpoints;
    }

    @Override
    public void prepareSnapshotPreBarrier(long checkpointId) {
      if (--checkpointsLeft != 0) return;
      System.err.println("stalls after chk-" + checkpointId + ".");
      getContainingTask().getMailboxExecutorFactory().createExecutor(0).execute(() -> Thread.sleep(Long.MAX_VALUE), "stall");
    }
  }

  static class Count extends RichMapFunction<String, String> {
    private transient ValueState<Integer> seen;

    @Override
    public void open(OpenContext context) {
      seen = getRuntimeContext().getState(new ValueStateDescriptor<>("seen", Integer.class));
    }

    @Override
    public String map(String key) throws Exception {
      seen.update(seen.value() == null ? 1 : seen.value() + 1);
      return key + " " + seen.value();
    }
  }
}
