import { InputError, shortened } from '@moldau/base';

/** Exit codes of the process. */
export const EXIT = {
  done: 0,
  someFailed: 1,
  /** Wrong usage, or a confirmation that was denied or could not be asked for. */
  usage: 2,
  /** The cluster is not healthy, a checked operation is denied, a node must not stop, or one to be removed still runs. */
  no: 3,
  /** Done, but with losses or omissions that no flag has accepted. */
  incomplete: 4,
  unreachable: 5,
  interrupted: 130,
  terminated: 143,
} as const;

/** Failure of a command. The message says what is wrong, the hint what to do. */
export class CliError extends Error {
  override readonly name = 'CliError';
  readonly code: string;
  readonly exitCode: number;
  readonly hint: string;

  constructor(code: string, message: string, options: { readonly exitCode?: number; readonly hint?: string } = {}) {
    super(message);
    this.code = code;
    this.exitCode = options.exitCode ?? EXIT.usage;
    this.hint = options.hint ?? '';
  }
}

/** {@link CliError} for wrong usage. */
export function usageError(message: string, hint = ''): CliError {
  return new CliError('USAGE', message, { hint });
}

/** Failure as it is reported to people and programs. */
export interface Explanation {
  readonly code: string;
  readonly message: string;
  readonly hint: string;
  readonly exitCode: number;
}

const ACL_HINT =
  'an administrator sees the deciding rule with npx moldau acl check, and adds one with npx moldau acl create';

const ADDRESS_FORMS = 'HOST:PORT for GRPC listeners, kafka://HOST:PORT for Kafka listeners';
const TLS_HINT = 'A listener with TLS also needs --profile or --command-config';
/** What to try if no broker responds. Whoever knows the cluster replaces it with {@link unreachableHint}. */
export const UNREACHABLE_HINT: string = `check that the brokers run, and their addresses: ${ADDRESS_FORMS}`;

/** `isPlain`: it has neither TLS nor a login. Only such a cluster on this machine can be one of `dev up`. */
export function unreachableHint(cluster: {
  readonly profile: string | undefined;
  readonly isPlain: boolean;
  readonly isHere: boolean;
}): string {
  if (cluster.profile !== undefined)
    return `check that the brokers of profile ${cluster.profile} run, and that this machine reaches them; npx moldau profile list shows their addresses`;
  if (!cluster.isPlain) return UNREACHABLE_HINT;
  const start = `start a cluster with npx moldau dev up, or give its brokers with -b: ${ADDRESS_FORMS}`;
  return `${cluster.isHere ? start : UNREACHABLE_HINT}. ${TLS_HINT}`;
}

export const TIMEOUT_HINT = 'check the cluster with npx moldau cluster health, or allow more time: --timeout 60s';

const HINTS: Readonly<Record<string, string>> = {
  UNREACHABLE: UNREACHABLE_HINT,
  AUTHENTICATION_FAILED: 'check the certificates and the login of --profile or --command-config',
  TIMED_OUT: TIMEOUT_HINT,
  NOT_CONTROLLER: 'see the state of the controllers with npx moldau why',
  UNKNOWN_TOPIC_OR_PARTITION: 'list the topics with npx moldau topic list',
  TOPIC_ALREADY_EXISTS: 'see the existing topic with npx moldau topic describe NAME, or choose another name',
  INVALID_CONFIG: 'see the settings of a topic with npx moldau topic config get NAME',
  LEADER_NOT_AVAILABLE: 'see which brokers are down with npx moldau cluster health',
  OFFSET_OUT_OF_RANGE: 'see the offsets of a topic with npx moldau topic describe NAME',
  MESSAGE_TOO_LARGE: "raise the topic's max.message.bytes, or send smaller records",
  UNSUPPORTED_VERSION:
    'on a managed Kafka, use the tools of its provider for this; otherwise check the version of the brokers, and that -b names brokers',
  ELECTION_NOT_NEEDED: 'see the leaders of a topic with npx moldau topic describe NAME',
  PREFERRED_LEADER_NOT_AVAILABLE:
    'see the ISR with npx moldau topic describe NAME, and try again when the preferred leader is in it',
  ELIGIBLE_LEADERS_NOT_AVAILABLE:
    'start a broker of its ISR or ELR, or see --unclean in npx moldau leader elect --help',
  TOPIC_AUTHORIZATION_FAILED: ACL_HINT,
  GROUP_AUTHORIZATION_FAILED: ACL_HINT,
  CLUSTER_AUTHORIZATION_FAILED: ACL_HINT,
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: ACL_HINT,
  GROUP_ID_NOT_FOUND: 'list the groups with npx moldau group list',
  NON_EMPTY_GROUP: 'stop its consumers; npx moldau group describe NAME --members shows them',
  TRANSACTIONAL_ID_NOT_FOUND: 'list the transactional ids with npx moldau txn list',
  INVALID_TXN_STATE: 'see its state with npx moldau txn describe ID',
  FENCED_INSTANCE_ID: 'give each consumer its own instance id',
  INCONSISTENT_GROUP_PROTOCOL: 'see the assignment protocol of its members with npx moldau group describe NAME',
  TOO_FEW_BROKERS: 'see npx moldau broker list; add a broker, or use reassign apply with more --brokers or a lower -r',
  OUTCOME_UNKNOWN: 'check whether the topic has the records before you send them again',
};

/** A message may repeat a user's text, which can have any size. */
const MESSAGE_LENGTH_MAX = 8_000;

const UNREACHABLE: ReadonlySet<string> = new Set(['UNREACHABLE', 'TIMED_OUT']);

/**
 * Returns undefined for an error that is a bug. Errors of the client are recognized by their shape, because the client
 * is loaded lazily.
 */
export function explain(error: unknown): Explanation | undefined {
  const found = explanationOf(error);
  if (found === undefined) return undefined;
  return {
    ...found,
    message: shortened(found.message, MESSAGE_LENGTH_MAX),
    hint: shortened(found.hint, MESSAGE_LENGTH_MAX),
  };
}

function explanationOf(error: unknown): Explanation | undefined {
  if (error instanceof InputError) {
    return { code: 'USAGE', message: error.message, hint: error.hint, exitCode: EXIT.usage };
  }
  if (error instanceof CliError) {
    const { code, message, hint, exitCode } = error;
    return { code, message, hint, exitCode };
  }
  if (!(error instanceof Error)) return undefined;
  if (error.name === 'MoldauError' || error.name === 'PartialFailureError' || error.name === 'PlanError') {
    const code = 'code' in error ? String(error.code) : 'UNKNOWN_SERVER_ERROR';
    // The cluster runs then, and -b has reached it.
    const usual =
      UNREACHABLE.has(code) && 'isAddressInDoubt' in error && error.isAddressInDoubt === true
        ? 'see the advertised addresses with npx moldau broker list'
        : HINTS[code];
    const hint = usual ?? ('hint' in error ? String(error.hint) : '');
    return { code, message: error.message, hint, exitCode: exitCodeOf(code) };
  }
  if (error.name === 'DevError') {
    const hint = 'hint' in error ? String(error.hint) : '';
    const isUsage = 'isUsage' in error && error.isUsage === true;
    const [code, exitCode] = isUsage ? ['USAGE', EXIT.usage] : ['FAILED', EXIT.someFailed];
    return { code, message: error.message, hint, exitCode };
  }
  // Errors of the operating system: a file without read permission, a full disk, a port in use.
  if (error.name === 'DiskError' || error.name === 'ListenError' || 'syscall' in error) {
    return { code: 'FAILED', message: error.message, hint: '', exitCode: EXIT.someFailed };
  }
  return undefined;
}

function exitCodeOf(code: string): number {
  if (code === 'INVALID_ARGUMENT' || code === 'USAGE') return EXIT.usage;
  if (code === 'ABORTED') return EXIT.interrupted;
  return UNREACHABLE.has(code) ? EXIT.unreachable : EXIT.someFailed;
}
