import {
  ANONYMOUS_PRINCIPAL,
  ConnectionCount,
  counter,
  MalformedBytesError,
  type MetricSample,
  type Ports,
  peerHost,
  Semaphore,
  sleep,
} from '@moldau/base';
import type { AuditLog } from '../audit/audit-log.ts';
import type { AuthenticationSettings } from './authentication-settings.ts';
import type { LoginFailure, LoginOutcome } from './identity.ts';
import { LOCKOUT_WAIT_MS_MAX, Lockout } from './lockout.ts';

/** No user has a longer name. */
const NAME_LENGTH_MAX = 255;
const LOCKED: LoginFailure = { kind: 'postponed', reason: 'too many logins from this address have failed' };

/** One login, when the client has sent its proof. */
interface Attempt {
  readonly peer: string;
  /** The name that the client claims. Undefined for a bearer token. */
  readonly user: string | undefined;
  /** Whether the check runs PBKDF2. */
  readonly isHashed: boolean;
  /** @throws MalformedBytesError */
  readonly check: () => Promise<LoginOutcome>;
}

interface GateContext {
  readonly settings: AuthenticationSettings;
  readonly audit: AuditLog;
  /** Whether the broker has caught up with the metadata. Before that it may not know a user, or its deletion. */
  readonly isCurrent: () => boolean;
}

/** Every login of both protocols passes here: limits of work, lockout, audit log and metrics. */
export class LoginGate {
  readonly #ports: Pick<Ports, 'clock' | 'timers'>;
  readonly #context: GateContext;
  readonly #lockout: Lockout;
  readonly #hashing: Semaphore;
  /** A check goes on when its client disconnects, so the limits of connections do not bound the checks. */
  readonly #pending: ConnectionCount;
  readonly #counts = { accepted: 0, refused: 0, postponed: 0, delayed: 0 };

  constructor(ports: Pick<Ports, 'clock' | 'timers'>, context: GateContext) {
    const { lockoutMs, hashesMax, pendingMax, pendingPerAddressMax } = context.settings;
    this.#ports = ports;
    this.#context = context;
    this.#lockout = new Lockout(lockoutMs);
    this.#hashing = new Semaphore(hashesMax);
    this.#pending = new ConnectionCount({ connectionsMax: pendingMax, connectionsPerAddressMax: pendingPerAddressMax });
  }

  /** Resolves when the client may learn the outcome. */
  async pass(attempt: Attempt): Promise<LoginOutcome> {
    const host = peerHost(attempt.peer);
    if (!this.#context.isCurrent())
      return this.#postpone('the broker is loading the metadata (if that lasts, its /readyz tells why)');
    if (!this.#pending.enter(host)) return this.#postpone('too many logins are being checked');
    try {
      return await this.#judge(attempt, host);
    } finally {
      this.#pending.leave(host);
    }
  }

  /** Records a rejection. Called directly when the reason says nothing about a credential. */
  reject(peer: string, reason: string, claimed?: string): LoginFailure {
    this.#counts.refused++;
    // The claimed user is not the principal of the event: anybody could use up that user's share of the audit log.
    const who = { principal: ANONYMOUS_PRINCIPAL, peer, resource: claimed };
    this.#context.audit.record({ ...who, action: 'login', outcome: 'denied', reason });
    return { kind: 'refused', reason };
  }

  *samples(): Iterable<MetricSample> {
    const { accepted, refused, postponed, delayed } = this.#counts;
    const server = 'kafka_server_socket_server';
    yield counter(`${server}_successful_authentication_total`, 'Logins with a right password or token', accepted);
    yield counter(`${server}_failed_authentication_total`, 'Rejected logins', refused);
    yield counter('moldau_logins_delayed_total', 'Logins whose response waited because of the lockout', delayed);
    const help = 'Logins that must be tried again: lockout, overload, or missing metadata or OAuth keys';
    yield counter('moldau_logins_postponed_total', help, postponed);
  }

  async #judge({ peer, user, isHashed, check }: Attempt, host: string): Promise<LoginOutcome> {
    const { clock, timers } = this.#ports;
    const startMs = clock.nowMs();
    const name = user?.slice(0, NAME_LENGTH_MAX);
    const guesser = { host, name };
    const checkUnlessLocked = async (): Promise<LoginOutcome> =>
      this.#lockout.waitMs(guesser, clock.nowMs()) > LOCKOUT_WAIT_MS_MAX
        ? LOCKED
        : await check().catch(malformedLoginFailure);
    const outcome = await (isHashed ? this.#hashing.run(checkUnlessLocked) : checkUnlessLocked());
    // Concurrent guesses may have failed meanwhile. From here on each sees the debt of those before it.
    const nowMs = clock.nowMs();
    let waitMs = this.#lockout.waitMs(guesser, nowMs);
    if (waitMs > LOCKOUT_WAIT_MS_MAX) return this.#postpone(LOCKED.reason);
    if (outcome.kind === 'postponed') return this.#postpone(outcome.reason);
    if (waitMs > 0) this.#counts.delayed++;
    if (outcome.kind === 'accepted') this.#counts.accepted++;
    else {
      this.#lockout.failed(guesser, nowMs);
      this.reject(peer, outcome.reason, name && `user ${name}`);
      // Counted from the start, which hides how long the check took.
      waitMs = Math.max(waitMs, startMs + this.#context.settings.rejectionMs - nowMs);
    }
    if (waitMs > 0) await sleep(timers, waitMs);
    return outcome;
  }

  #postpone(reason: string): LoginFailure {
    this.#counts.postponed++;
    return { kind: 'postponed', reason };
  }
}

/** Returns the rejection for a message that cannot be decoded, and throws any other error again. */
export function malformedLoginFailure(error: unknown): LoginFailure {
  if (!(error instanceof MalformedBytesError)) throw error;
  return { kind: 'refused', reason: error.message };
}
