// The login of one connection to a SASL listener (KIP-43, KIP-152), and its renewal (KIP-368).
//
//   idle ──SaslHandshake──> awaiting ──message──> checking ──accepted──> idle, with an identity
//                               ^────challenge───────┘
//     any ──rejected, revoked, or a request out of order──> failed
//
// Nothing is read while a message is checked. A failed connection closes when its responses are sent. Other requests
// are served while there is an identity that has not expired, also during a renewal.
import { type ErrorCode, INT32_MAX } from '@moldau/base';
import { type Api, apiVersions, type SaslMechanism, saslAuthenticate, saslHandshake } from '@moldau/kafka-protocol';
import type { Authentication } from '../access/authentication/authentication.ts';
import type { SaslConfig } from '../access/authentication/authentication-settings.ts';
import { failureText, type Identity, type LoginFailure, sessionMs } from '../access/authentication/identity.ts';
import { malformedLoginFailure } from '../access/authentication/login-gate.ts';
import { type SaslStep, saslServer } from '../access/authentication/sasl-server.ts';
import type { KafkaCounters } from './kafka-counters.ts';

const LOGIN_APIS: ReadonlySet<Api> = new Set([apiVersions, saslHandshake, saslAuthenticate]);
/** Longest lifetime that a client is told. Clients put it into a timer, and those of Node end after 24 days. */
const LIFETIME_MS_MAX = INT32_MAX;
export const LOGIN_REVOKED = 'the user, its password or its token was deleted or changed';

type State =
  | { readonly kind: 'idle' | 'checking' | 'failed' }
  | { readonly kind: 'awaiting'; readonly step: SaslStep; readonly isBare: boolean };

/** The response to a message. Without an error code the connection only closes, and the client tries again. */
type SaslResponse =
  | { readonly kind: 'reply'; readonly authBytes: Uint8Array; readonly sessionLifetimeMs: number }
  | { readonly kind: 'failure'; readonly code: ErrorCode | undefined; readonly message: string };

interface SessionContext {
  readonly authentication: Authentication;
  readonly config: SaslConfig;
  readonly counters: KafkaCounters;
  readonly peer: string;
  /** Called after the first login. */
  readonly loggedIn: () => void;
  /** Closes the connection without its outstanding responses. */
  readonly disconnect: (reason: string) => void;
}

export class SaslSession {
  readonly #context: SessionContext;
  #state: State = { kind: 'idle' };
  #mechanism: SaslMechanism | undefined;
  #identity: Identity | undefined;
  #expiresAtMs = Number.POSITIVE_INFINITY;
  #isRevoked = false;
  /** Changes of users that this connection waits for. */
  #userChanges = 0;
  #stopWatching: (() => void) | undefined;
  #isClosed = false;

  constructor(context: SessionContext) {
    this.#context = context;
  }

  /** Undefined before the first login. */
  get identity(): Identity | undefined {
    return this.#identity;
  }

  get mechanisms(): readonly SaslMechanism[] {
    return this.#context.config.mechanisms;
  }

  get isFailed(): boolean {
    return this.#state.kind === 'failed' || this.#isRevoked;
  }

  get isRevoked(): boolean {
    return this.#isRevoked;
  }

  get stopsReading(): boolean {
    return this.#state.kind === 'checking' || this.isFailed;
  }

  /** Whether the next frame is a message without a request header, as after SaslHandshake version 0. */
  get expectsBareFrame(): boolean {
    return this.#state.kind === 'awaiting' && this.#state.isBare;
  }

  /** Returns why a request closes the connection, or undefined if it may be served. */
  reasonToClose(api: Api, nowMs: number): string | undefined {
    if ((this.#identity !== undefined && nowMs < this.#expiresAtMs) || LOGIN_APIS.has(api)) return undefined;
    if (this.#identity === undefined) return this.#reject(`the client sent ${api.name} without a SASL login`).reason;
    this.#context.counters.sessionsExpired++;
    return 'the login has expired, and the client did not renew it';
  }

  /** Begins a login. Returns the error code of the response. */
  handshake(name: string, { isBare }: { readonly isBare: boolean }): ErrorCode | undefined {
    const { authentication, config, peer } = this.#context;
    const mechanism = config.mechanisms.find((each) => each === name);
    if (mechanism === undefined) {
      this.#reject(`the listener accepts only ${config.mechanisms.join(', ')}`);
      return 'UNSUPPORTED_SASL_MECHANISM';
    }
    if (this.#state.kind !== 'idle' || (this.#identity !== undefined && (isBare || mechanism !== this.#mechanism))) {
      this.#reject('a second SaslHandshake must follow a complete login, with the same mechanism and version 1');
      return 'ILLEGAL_SASL_STATE';
    }
    this.#mechanism = mechanism;
    this.#state = { kind: 'awaiting', step: saslServer(authentication, config, mechanism, peer), isBare };
    return undefined;
  }

  /** Takes the next message of the mechanism. */
  async authenticate(message: Uint8Array): Promise<SaslResponse> {
    const state = this.#state;
    if (state.kind !== 'awaiting') {
      return this.#fail(this.#reject('SaslAuthenticate must follow SaslHandshake'), 'ILLEGAL_SASL_STATE');
    }
    if (message.length > this.#context.authentication.settings.messageBytesMax) {
      return this.#fail(this.#reject('the message exceeds sasl.server.max.receive.size'));
    }
    this.#state = { kind: 'checking' };
    const outcome = await state
      .step(message.slice())
      .catch((error: unknown) => this.#reject(malformedLoginFailure(error).reason));
    if (outcome.kind === 'accepted') return this.#accept(outcome.identity, outcome.reply ?? new Uint8Array(0));
    if (outcome.kind !== 'challenge') return this.#fail(outcome);
    this.#state = { ...state, step: outcome.next };
    return { kind: 'reply', authBytes: outcome.reply, sessionLifetimeMs: 0 };
  }

  /** Runs a change of users. If that revokes this very login, its response is still sent. */
  async changingUsers<T>(change: () => Promise<T>): Promise<T> {
    this.#userChanges++;
    try {
      return await change();
    } finally {
      this.#userChanges--;
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#stopWatching?.();
  }

  #watch(identity: Identity): void {
    this.#stopWatching?.();
    if (this.#isClosed) return;
    this.#stopWatching = this.#context.authentication.openLogins.watch(identity, () => {
      this.#isRevoked = true;
      if (this.#userChanges === 0) this.#context.disconnect(LOGIN_REVOKED);
    });
  }

  #accept(identity: Identity, authBytes: Uint8Array): SaslResponse {
    const { authentication, config, counters, loggedIn } = this.#context;
    const { clock } = authentication.ports;
    if (this.#identity === undefined) loggedIn();
    else if (this.#identity.principal === identity.principal) counters.sessionsRenewed++;
    else return this.#fail(this.#reject('a connection cannot change its user'));
    const lifetimeMs = sessionMs(identity, config, clock.wallMs());
    this.#identity = identity;
    this.#expiresAtMs = clock.nowMs() + lifetimeMs;
    this.#state = { kind: 'idle' };
    this.#watch(identity);
    const sessionLifetimeMs = Number.isFinite(lifetimeMs) ? Math.min(lifetimeMs, LIFETIME_MS_MAX) : 0;
    return { kind: 'reply', authBytes, sessionLifetimeMs };
  }

  #reject(reason: string): LoginFailure {
    this.#state = { kind: 'failed' };
    return this.#context.authentication.gate.reject(this.#context.peer, reason);
  }

  #fail(failure: LoginFailure, code: ErrorCode = 'SASL_AUTHENTICATION_FAILED'): SaslResponse {
    this.#state = { kind: 'failed' };
    return { kind: 'failure', code: failure.kind === 'refused' ? code : undefined, message: failureText(failure) };
  }
}
