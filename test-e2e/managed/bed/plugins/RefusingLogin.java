import module java.base;
import org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler;

/** The check of SASL/PLAIN. It refuses one correct login for each file in the folder `refusals`, and deletes the file. */
public class RefusingLogin extends PlainServerCallbackHandler {
  private File refusals;

  @Override
  public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {
    super.configure(settings, mechanism, entries);
    refusals = new File((String) entries.get(0).getOptions().get("refusals"));
  }

  @Override
  protected boolean authenticate(String username, char[] password) throws IOException {
    if (!super.authenticate(username, password)) return false;
    for (File refusal : refusals.listFiles()) if (refusal.delete()) throw new IllegalStateException("refused");
    return true;
  }
}
