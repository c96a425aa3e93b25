import {
  type ByteStream,
  errorNumber,
  MalformedBytesError,
  misdirected,
  misdirection,
  NO_ERROR,
  type NodeIdentity,
  RequestError,
  type RpcCloseReason,
  RpcError,
  type Timer,
  unconnected,
  WrappingNumbers,
} from '@moldau/base';
import {
  type Api,
  apiVersions,
  decodeResponse,
  encodeRequest,
  FrameSplitter,
  metadata,
  parseVersions,
  type RequestInput,
  type ResponseOf,
  responseCorrelationId,
} from '@moldau/kafka-protocol';
import { RetriedLoginError, rpcErrorOf } from '../../base/errors.ts';
import type { Credentials } from '../../cluster/security/credentials.ts';
import { ConnectionThrottle } from './connection-throttle.ts';
import { logIn, type Session } from './kafka-login.ts';
import type { KafkaPorts } from './kafka-ports.ts';
import { missingRequest } from './missing-requests.ts';

/** Creates the request for the version that both sides support. */
export type RequestFor<A extends Api> = (version: number) => RequestInput<A>;

export interface AskOptions {
  readonly timeoutMs: number;
  /** Highest version to use, if a later one has another meaning. */
  readonly versionMax?: number | undefined;
}

export interface KafkaConnectionEvents {
  /** The socket accepts data, for the first time or again. */
  readonly onReady: () => void;
  readonly onClose: (reason: RpcCloseReason) => void;
}

interface Pending {
  readonly read: (frame: Uint8Array) => void;
  readonly fail: (error: unknown) => void;
}

/**
 * Larger responses are rejected: the peer is not a broker, or a batch is larger than this client can process. A fetch
 * returns at least one batch, whatever its size.
 */
const RESPONSE_BYTES_MAX = 256 * 1024 * 1024;
/** Maximum time for the connection and its first response. */
const OPEN_MS_MAX = 10_000;
/** Maximum time for a login, including the wait for a token. */
const LOGIN_MS_MAX = 40_000;
/** Version of ApiVersions that brokers since 2.4 support. Older ones answer in version 0. */
const API_VERSIONS_VERSION = 3;
/** Version of ApiVersions that names the expected cluster and node. */
const IDENTITY_VERSION = 5;
const REBOOTSTRAP_REQUIRED = errorNumber('REBOOTSTRAP_REQUIRED');
const UNSUPPORTED_VERSION = errorNumber('UNSUPPORTED_VERSION');
const SOFTWARE = { clientSoftwareName: 'moldau', clientSoftwareVersion: '1' };

/**
 * A connection to one broker. Its first request asks for the supported versions. Other requests wait for that and for
 * the login, and are then sent without waiting for one another. The broker answers in order.
 *
 * States: opening -> open; with credentials opening -> loggingIn -> open -> loginDue -> loggingIn. It can close in each.
 * A further login starts when a request waits and none is pending, so no request is lost if it is rejected.
 * Before it first opens, it checks who has answered. A broker without KIP-1242 tells only its cluster.
 * Requests also wait while the broker throttles the connection.
 */
export class KafkaConnection {
  readonly address: string;
  readonly #ports: KafkaPorts;
  readonly #clientId: string;
  readonly #events: KafkaConnectionEvents;
  readonly #stream: ByteStream;
  readonly #frames = new FrameSplitter(RESPONSE_BYTES_MAX);
  readonly #pending = new Map<number, Pending>();
  readonly #openTimer: Timer;
  readonly #throttle: ConnectionThrottle;
  #state: 'opening' | 'loggingIn' | 'open' | 'loginDue' = 'opening';
  /** Ends the wait for a turn to log in, the login that runs, or the session after it. */
  #loginTimer: Timer | undefined;
  /** Earliest time at which the broker may end the session. */
  #sessionEndMs = Infinity;
  /** Requests that wait until the connection is open. */
  #waiting: { readonly send: () => void; readonly fail: (error: unknown) => void }[] = [];
  #versions: ReadonlyMap<number, { readonly min: number; readonly max: number }> | undefined;
  readonly #correlations = new WrappingNumbers(2 ** 31);
  /** Whether the broker answered a request other than ApiVersions. */
  #isAnswered = false;
  #hasLoggedIn = false;
  #hasOpened = false;
  /** The expected broker, until it is checked. */
  #unchecked: NodeIdentity | undefined;
  #isEnding = false;
  #closed: RpcCloseReason | undefined;

  constructor(ports: KafkaPorts, address: string, clientId: string, events: KafkaConnectionEvents) {
    this.address = address;
    this.#ports = ports;
    this.#clientId = clientId;
    this.#events = events;
    this.#throttle = new ConnectionThrottle(ports, address, () => this.#onReleased());
    this.#openTimer = ports.timers.after(OPEN_MS_MAX, () => {
      // After a stall of this process, the response may already wait in the socket.
      ports.timers.afterPoll(() => {
        if (this.#versions === undefined) this.#fail({ code: 'refused', message: `no response from ${address}` });
      });
    });
    this.#stream = ports.byteStreams.connect(address, {
      onBytes: (bytes) => this.#onBytes(bytes),
      onReady: events.onReady,
      onClose: (reason) => this.#fail(this.#lossOf(reason)),
    });
    const expected = ports.expected?.();
    this.#unchecked = expected?.clusterId === undefined ? undefined : expected;
    this.#negotiate(this.#unchecked && ports.brokers.checkIdentity ? IDENTITY_VERSION : API_VERSIONS_VERSION);
  }

  get isClosed(): boolean {
    return this.#closed !== undefined || this.#isEnding;
  }

  /** Time in ms for which the broker still throttles this connection. A timeout must allow for it. */
  get throttledMs(): number {
    return this.#throttle.leftMs;
  }

  /**
   * Whether the session of the last login has ended. A request that has waited at the broker until then, for example
   * behind a throttle, makes it close the connection.
   */
  get hasSessionEnded(): boolean {
    return this.#ports.clock.nowMs() >= this.#sessionEndMs;
  }

  /** Whether the socket accepts more data. */
  ready(): boolean {
    if (this.isClosed || this.#throttle.isHolding) return false;
    return this.#state === 'opening' || (this.#waiting.length === 0 && this.#stream.ready());
  }

  /**
   * Sends a request and resolves with the response.
   *
   * @throws RpcError by rejection; RequestError UNSUPPORTED_VERSION when the broker does not support the request
   */
  ask<A extends Api>(api: A, request: RequestFor<A>, { timeoutMs, versionMax }: AskOptions): Promise<ResponseOf<A>> {
    return new Promise((resolve, reject) => {
      let isLate = false;
      const timer =
        timeoutMs === Infinity
          ? undefined
          : this.#ports.timers.after(timeoutMs, () => {
              isLate = true;
              const message = `${this.address} did not answer ${api.name} within ${Math.round(timeoutMs)} ms`;
              reject(new RpcError({ code: 'deadline', message, isUnconnected: !this.#hasOpened }));
            });
      const fail = (error: unknown): void => {
        timer?.cancel();
        reject(error);
      };
      const send = (): void => {
        // The caller already got an error, so the request must not be carried out.
        if (isLate) return;
        const version = this.#versionOf(api, versionMax);
        const read = (frame: Uint8Array): void => {
          const response = decodeResponse(api, version, frame);
          timer?.cancel();
          this.#isAnswered = true;
          resolve(response);
          this.#throttle.answered(api, version, response as object);
        };
        this.#send(api, version, request(version), { read, fail });
      };
      this.#sendInOrder(send, fail);
    });
  }

  /** Sends a request that has no response. */
  tell<A extends Api>(api: A, request: RequestFor<A>, options: Pick<AskOptions, 'versionMax'>): void {
    const send = (): void => {
      const version = this.#versionOf(api, options.versionMax);
      this.#send(api, version, request(version), undefined);
    };
    this.#sendInOrder(send, () => undefined);
  }

  /** Checks that the broker has a request. Call it while another one is created. @throws RequestError */
  checkSupport(api: Api): void {
    this.#versionOf(api);
  }

  pause(): void {
    this.#stream.pause();
  }

  resume(): void {
    this.#stream.resume();
  }

  /** Closes the connection after the sent data. Pending requests get no response. */
  end(): void {
    this.#isEnding = true;
    if (this.#waiting.length === 0) this.#stream.end();
    else this.#throttle.release();
  }

  /** Closes the connection at once. `onClose` gets the reason. */
  destroy(reason: RpcCloseReason): void {
    this.#fail(reason);
  }

  #sendInOrder(send: () => void, fail: (error: unknown) => void): void {
    if (this.#closed !== undefined) fail(new RpcError(this.#closed));
    else if (this.#state === 'open' && !this.#throttle.isHolding) trySend(send, fail);
    else {
      this.#waiting.push({ send, fail });
      this.#logInIfDue();
    }
  }

  #send<A extends Api>(api: A, apiVersion: number, request: RequestInput<A>, pending: Pending | undefined): void {
    const correlationId = this.#correlations.next(this.#pending);
    const parts = encodeRequest(api, { apiVersion, correlationId, clientId: this.#clientId }, request);
    if (pending !== undefined) this.#pending.set(correlationId, pending);
    this.#stream.write(parts);
  }

  #negotiate(version: number): void {
    const expected = this.#unchecked ?? {};
    const { clusterId = null, nodeId = -1 } = expected;
    const read = (frame: Uint8Array): void => {
      const { errorCode, apiKeys } = decodeResponse(apiVersions, version, frame);
      const isCheck = version === IDENTITY_VERSION;
      if (isCheck && errorCode === NO_ERROR) this.#unchecked = undefined;
      if (isCheck && errorCode === REBOOTSTRAP_REQUIRED) this.#fail(misdirected(expected));
      // This broker is older than the last one, or takes a cluster only together with a node.
      else if (isCheck && errorCode !== NO_ERROR) this.#negotiate(API_VERSIONS_VERSION);
      else if (errorCode === UNSUPPORTED_VERSION && version > 0) this.#negotiate(0);
      else if (errorCode !== NO_ERROR) throw new MalformedBytesError(`ApiVersions is answered with error ${errorCode}`);
      else
        this.#onVersions(
          new Map(apiKeys.map(({ apiKey, minVersion: min, maxVersion: max }) => [apiKey, { min, max }])),
        );
    };
    this.#send(apiVersions, version, { ...SOFTWARE, clusterId, nodeId }, { read, fail: () => undefined });
  }

  #onVersions(versions: ReadonlyMap<number, { readonly min: number; readonly max: number }>): void {
    this.#openTimer.cancel();
    this.#versions = versions;
    this.#ports.brokers.checkIdentity = (versions.get(apiVersions.key)?.max ?? 0) >= IDENTITY_VERSION;
    const { credentials } = this.#ports;
    if (credentials === undefined) this.#checkCluster(() => this.#open());
    else this.#logIn(credentials);
  }

  /** Goes on if the broker belongs to the expected cluster. The question needs a login. */
  #checkCluster(proceed: () => void): void {
    const expected = this.#unchecked;
    this.#unchecked = undefined;
    if (expected === undefined) {
      proceed();
      return;
    }
    const timer = this.#ports.timers.after(OPEN_MS_MAX, () =>
      this.#fail({ code: 'refused', message: `no response from ${this.address}` }),
    );
    this.#askAtOnce(metadata, { topics: [] })
      .finally(() => timer.cancel())
      .then(
        ({ clusterId }) => {
          const elsewhere = misdirection({ expected, actual: { clusterId: clusterId || undefined } });
          if (elsewhere !== undefined) this.#fail(elsewhere);
          else if (this.#closed === undefined) proceed();
        },
        (error: Error) => this.#fail({ code: 'refused', message: error.message }),
      );
  }

  #logInIfDue(): void {
    const { credentials } = this.#ports;
    const isDue = this.#state === 'loginDue' && this.#waiting.length > 0 && this.#pending.size === 0;
    if (isDue && credentials !== undefined && !this.#throttle.isHolding) this.#logIn(credentials);
  }

  #onReleased(): void {
    if (this.#closed !== undefined || (this.#isEnding && this.#waiting.length === 0)) return;
    if (this.#state === 'open') this.#open();
    else if (this.#waiting.length > 0) this.#logInIfDue();
    else this.#events.onReady();
  }

  #logIn(credentials: Credentials): void {
    const { logins, timers } = this.#ports;
    this.#state = 'loggingIn';
    const waitMs = logins.takeTurn(this.address);
    if (waitMs === 0) {
      this.#exchange(credentials);
      return;
    }
    this.#loginTimer = timers.after(waitMs, () => {
      const message = logins.finalRejection(this.address);
      if (message === undefined) this.#logIn(credentials);
      else this.#fail({ code: 'unauthenticated', message });
    });
  }

  #exchange(credentials: Credentials): void {
    const login = `the ${credentials.mechanism} login at ${this.address}`;
    this.#loginTimer = this.#ports.timers.after(LOGIN_MS_MAX + this.throttledMs, () =>
      this.#fail({ code: 'refused', message: `${login} did not end within ${LOGIN_MS_MAX} ms` }),
    );
    const startMs = this.#ports.clock.nowMs();
    logIn(credentials, (api, request) => this.#askAtOnce(api, request)).then(
      (session) => this.#checkCluster(() => this.#onLoggedIn(session, startMs)),
      (error: Error) => {
        const message = `${login} failed: ${error.message}`;
        if (error instanceof RpcError) this.#fail({ code: error.code, message });
        else this.#onRejected(credentials, message);
      },
    );
  }

  /** After `refused`, callers repeat their requests on a new connection. None of them was sent. */
  #onRejected(credentials: Credentials, message: string): void {
    const verdict = this.#ports.logins.rejected(this.address, { message, isFirst: !this.#hasLoggedIn });
    if (verdict === 'doubtful') credentials.onRefused();
    if (verdict !== 'final') this.#ports.warn('client.login_retried', { address: this.address, reason: message });
    this.#fail(
      verdict === 'final'
        ? { code: 'unauthenticated', message }
        : new RetriedLoginError({ code: 'refused', message, isUnconnected: !this.#hasOpened }),
    );
  }

  #askAtOnce<A extends Api>(api: A, request: RequestInput<A>): Promise<ResponseOf<A>> {
    return new Promise((resolve, fail) => {
      if (this.#closed !== undefined) throw new RpcError(this.#closed);
      const version = this.#versionOf(api);
      this.#send(api, version, request, { read: (frame) => resolve(decodeResponse(api, version, frame)), fail });
    });
  }

  #onLoggedIn(session: Session | undefined, startMs: number): void {
    if (this.#closed !== undefined) return;
    this.#loginTimer?.cancel();
    this.#hasLoggedIn = true;
    this.#ports.logins.accepted(this.address);
    this.#sessionEndMs = startMs + (session?.lifetimeMs ?? Infinity);
    if (session !== undefined) {
      this.#loginTimer = this.#ports.timers.after(session.renewalMs, () => {
        this.#state = 'loginDue';
      });
    }
    this.#open();
  }

  #open(): void {
    this.#state = 'open';
    this.#hasOpened = true;
    for (const { send, fail } of this.#waiting.splice(0)) trySend(send, fail);
    if (this.#isEnding) this.#stream.end();
    else this.#events.onReady();
  }

  /** @throws RequestError UNSUPPORTED_VERSION */
  #versionOf(api: Api, versionMax = Infinity): number {
    const ours = parseVersions(api.versions);
    const theirs = this.#versions?.get(api.key);
    if (theirs === undefined) throw missingRequest(this.address, api);
    const version = Math.min(ours.max, theirs.max, versionMax);
    if (version >= Math.max(ours.min, theirs.min)) return version;
    const spoken = `it supports versions ${theirs.min} to ${theirs.max}, this client ${ours.min} to ${Math.min(ours.max, versionMax)}`;
    throw new RequestError('UNSUPPORTED_VERSION', `broker ${this.address} and ${api.name}: ${spoken}`);
  }

  #onBytes(bytes: Uint8Array): void {
    if (this.#closed !== undefined) return;
    this.#frames.append(bytes);
    try {
      for (let frame = this.#frames.next(); frame !== undefined; frame = this.#frames.next()) this.#onFrame(frame);
    } catch (error) {
      if (!(error instanceof MalformedBytesError)) throw error;
      const message = `${this.address} does not answer as a Kafka broker: ${error.message}`;
      this.#fail({ code: this.#versions === undefined ? 'unimplemented' : 'broken', message });
    }
  }

  #onFrame(frame: Uint8Array): void {
    const correlationId = responseCorrelationId(frame);
    const pending = this.#pending.get(correlationId);
    if (pending === undefined)
      throw new MalformedBytesError(`a response to request ${correlationId}, which was not sent`);
    // Deleted after decoding: if that fails, this request fails with all others.
    pending.read(frame);
    this.#pending.delete(correlationId);
    this.#logInIfDue();
  }

  /**
   * Returns the reason of a lost connection. Before the versions are known and during a login no request is pending, so
   * `refused` means that nothing was changed.
   */
  #lossOf({ code, message, isUnconnected }: RpcCloseReason): RpcCloseReason {
    if (this.#isEnding || code === 'unauthenticated') return { code, message };
    if (isUnconnected) return { code: 'refused', message };
    if (this.#state === 'loggingIn')
      return { code: 'refused', message: `${this.address} closed the connection during the login (${message})` };
    if (this.#versions === undefined && code !== 'refused') {
      const hint = 'is it a Kafka listener, and do both sides or neither use TLS?';
      return {
        code: 'refused',
        message: `${this.address} closed the connection before it answered: ${hint} (${message})`,
      };
    }
    if (this.hasSessionEnded && this.#pending.size > 0 && (code === 'ended' || code === 'broken')) {
      const when = 'after the session of its login had ended';
      return { code: 'broken', message: `${this.address} closed the connection ${when} (${message})` };
    }
    if (code !== 'ended') return { code, message };
    const hint = this.#isAnswered || this.#ports.credentials ? '' : ': perhaps it wants a login (SASL)';
    return { code: 'broken', message: `${this.address} closed the connection${hint}` };
  }

  #fail(cause: RpcCloseReason): void {
    if (this.#closed !== undefined) return;
    const reason = this.#hasOpened || cause instanceof RetriedLoginError ? cause : unconnected(cause, this.address);
    this.#closed = reason;
    this.#openTimer.cancel();
    this.#loginTimer?.cancel();
    this.#throttle.release();
    this.#stream.destroy();
    const lost = [...this.#pending.values(), ...this.#waiting.splice(0)];
    this.#pending.clear();
    for (const { fail } of lost) fail(rpcErrorOf(reason));
    this.#events.onClose(reason);
  }
}

/** Calls `send`, and passes its error to `fail`. An error while a request is encoded concerns only its sender. */
function trySend(send: () => void, fail: (error: unknown) => void): void {
  try {
    send();
  } catch (error) {
    fail(error);
  }
}
