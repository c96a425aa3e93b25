import { MoldauError } from '../base/errors.ts';

/** Protocol between client and brokers: gRPC for Moldau, the Kafka protocol for all clusters. */
type WireProtocol = 'grpc' | 'kafka';

/** Parsed bootstrap list. */
export interface Bootstrap {
  readonly protocol: WireProtocol;
  /** `host:port` of some brokers. */
  readonly addresses: readonly string[];
}

/** `host:port` or `[::1]:port`, behind an optional scheme. */
const ADDRESS = /^(?:([a-z][a-z0-9+.-]*):\/\/)?((?:\[[^\]\s/]+\]|[^:\s/]+):(\d{1,5}))\/?$/i;
const PORT_MAX = 65_535;
const EXAMPLE = "use the address of a broker, such as '127.0.0.1:19100' or 'kafka://127.0.0.1:9092'";

/**
 * Parses the bootstrap list. The scheme of the first address applies to addresses without one: `kafka://a:9092,b:9092`
 * is one list. Invalid addresses are rejected here, because a later connection error would not show the reason.
 *
 * @throws MoldauError INVALID_ARGUMENT
 */
export function parseBootstrap(given: unknown, option = 'bootstrap'): Bootstrap {
  const bootstrap = typeof given === 'string' ? [given] : given;
  if (!Array.isArray(bootstrap)) throw invalid(`${option} must be a list of addresses: ${EXAMPLE}`);
  // A password may contain a comma, and no message may repeat a part of it.
  if (bootstrap.join().includes('@')) throw invalid('an address cannot contain a login: use the option sasl');
  const listed = bootstrap
    .flatMap((each) => String(each).split(','))
    .map((each) => each.trim())
    .filter((each) => each !== '');
  if (listed.length === 0) throw invalid(`the ${option} list is empty: ${EXAMPLE}`);
  const parts = listed.map((each) => partsOf(each, option));
  const protocol = parts[0]?.protocol ?? 'grpc';
  for (const [index, part] of parts.entries()) {
    if (part.protocol === undefined || part.protocol === protocol) continue;
    throw invalid(`'${listed[index]}' in the ${option} list has another protocol than '${listed[0]}'`);
  }
  return { protocol, addresses: parts.map(({ address }) => address) };
}

function partsOf(
  given: string,
  option: string,
): { readonly protocol: WireProtocol | undefined; readonly address: string } {
  const [, scheme, address = '', port] = ADDRESS.exec(given) ?? [];
  if (!(Number(port) > 0 && Number(port) <= PORT_MAX))
    throw invalid(`'${given}' in the ${option} list is no host:port: ${EXAMPLE}`);
  return { protocol: scheme === undefined ? undefined : protocolOf(scheme.toLowerCase()), address };
}

function protocolOf(scheme: string): WireProtocol {
  if (scheme === 'kafka') return 'kafka';
  if (scheme.startsWith('kafka+'))
    throw invalid(`${scheme}:// is not supported: write kafka://, and use the options tls and sasl`);
  throw invalid(`there is no protocol ${scheme}://: ${EXAMPLE}`);
}

function invalid(message: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', message);
}
