import java.util.Arrays;
import org.apache.kafka.tools.ConsumerPerformance;

/**
 * Runs Kafka's ConsumerPerformance several times at once in one process, so that the readers do not each compile the
 * same code. Arguments: number of readers, then the arguments of ConsumerPerformance. Each reader prints its own line,
 * and ends the process if it fails.
 */
public class KafkaReaders {
  public static void main(String[] args) {
    String[] rest = Arrays.copyOfRange(args, 1, args.length);
    for (int i = 0; i < Integer.parseInt(args[0]); i++) new Thread(() -> ConsumerPerformance.main(rest.clone())).start();
  }
}
