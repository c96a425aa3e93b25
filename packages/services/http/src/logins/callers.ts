/**
 * Turns the login of a request into a client of the cluster, so that the brokers decide on every right.
 *
 * A login is checked on a new connection, because at Apache Kafka an open one outlives its password. Moldau's brokers end
 * it, so between two checks a call on the open connection finds a revoked password, and costs no hash. A login that the
 * brokers have accepted before does not wait behind unknown ones, and the failures of other names or addresses do not stop it.
 */
import { createHmac, randomBytes } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import {
  boundedDelayMs,
  ConnectionCount,
  counter,
  gauge,
  type Logger,
  type MetricSample,
  RecentlyUsed,
  Semaphore,
} from '@moldau/base';
import { MoldauError, type NodeClientOptions } from '@moldau/client';
import type { HttpContext } from '../env.ts';
import { HttpError } from '../http-error.ts';
import { CachedCaller, type Caller } from './caller.ts';
import { ForwardedCallers } from './forwarded-callers.ts';
import { accountsOf, type Guesser, GuessLimit } from './guess-limit.ts';
import { currentLogin, type KeptLogin, type Login, loginOf, unauthorized } from './login.ts';
import { acceptedClient, isKafka, isLoginRejection, optionsFor, type PasswordMechanism } from './login-clients.ts';
import { ProxyTrust } from './proxy-trust.ts';

export type { PasswordMechanism };

export interface CallersOptions {
  /** How to reach the cluster. A login or a certificate in it is never used for a caller. */
  readonly client: NodeClientOptions;
  readonly logger: Logger;
  /**
   * The SASL mechanism of the callers' passwords over the Kafka protocol. Default: that of `client`; without one the
   * cluster must be open.
   */
  readonly mechanism?: PasswordMechanism | undefined;
  /** A login that has become invalid is served at most this long, and a password that Moldau has revoked a twelfth of it. Default 60,000. */
  readonly loginMsMax?: number | undefined;
  /** Logins that have a client at the same time, and likewise pairs of a login and a forwarded address. Default 500. */
  readonly clientsMax?: number | undefined;
}

const LOGIN_MS_MAX = 60_000;
const CLIENTS_MAX = 500;
const IDLE_MS_MAX = 300_000;
/** Logins whose last verdict is remembered, as keyed hashes. */
const VERDICTS_MAX = 10_000;
/** A script that repeats one wrong password costs the brokers one check in this time. */
const REJECTION_KEPT_MS = 5_000;
/** Unknown logins that are checked at the same time, and that wait for it. */
const CHECKS_MAX = 4;
const WAITING_LIMITS = { connectionsMax: 1_024, connectionsPerAddressMax: 256 };
const ANONYMOUS = '';

interface Rejection {
  readonly atMs: number;
  /** What the brokers have found wrong with a token, without their address. */
  readonly tokenProblem: string | undefined;
}

export class Callers {
  readonly #options: CallersOptions;
  readonly #loginMsMax: number;
  readonly #userClaim: string;
  readonly #secret = randomBytes(32);
  readonly #callers = new Map<string, CachedCaller>();
  readonly #checks = new Map<string, Promise<CachedCaller | undefined>>();
  readonly #firsts = new Map<string, Promise<CachedCaller | undefined>>();
  readonly #accepted = new RecentlyUsed<string, true>({ entriesMax: VERDICTS_MAX });
  readonly #rejections = new RecentlyUsed<string, Rejection>({ entriesMax: VERDICTS_MAX });
  /** The login of the last request of each connection, if it was accepted. */
  readonly #proven = new WeakMap<object, string>();
  readonly #guesses = new GuessLimit();
  readonly #unknown = new Semaphore(CHECKS_MAX);
  readonly #waiting = new ConnectionCount(WAITING_LIMITS);
  readonly #closing = new AbortController();
  readonly #trust: ProxyTrust;
  readonly #forwarded: ForwardedCallers;
  readonly #sweeper: NodeJS.Timeout;
  readonly #counts = { accepted: 0, refused: 0, postponed: 0 };
  /** Whether the cluster has logins. It never becomes false again: a server with logins must not become open. */
  #isLocked: boolean;

  /** @param userClaim the claim that names a caller with a token */
  constructor(options: CallersOptions, userClaim = 'sub') {
    this.#userClaim = userClaim;
    this.#options = options;
    this.#trust = new ProxyTrust(options.logger);
    this.#forwarded = new ForwardedCallers(options.clientsMax ?? CLIENTS_MAX, options.logger);
    this.#loginMsMax = options.loginMsMax ?? LOGIN_MS_MAX;
    // A Kafka listener with SASL closes the connection of a client without a login, and gives no reason. A gRPC listener
    // is always asked, because without SASL it would accept every password.
    this.#isLocked = isKafka(options.client) && (options.client.sasl ?? options.mechanism) !== undefined;
    this.#sweeper = setInterval(() => this.#sweep(), boundedDelayMs(this.#loginMsMax / 12)).unref();
    setMaxListeners(0, this.#closing.signal);
  }

  /** Whether the cluster rejects a client without a login. @throws MoldauError if it does not answer */
  async needsLogin(): Promise<boolean> {
    try {
      return (await this.#anonymous()) === undefined;
    } catch (cause) {
      if (!(cause instanceof MoldauError && cause.code === 'UNREACHABLE' && isKafka(this.#options.client))) throw cause;
      const message = `${cause.message}. If the listener has SASL, name its mechanism with --login-mechanism`;
      throw new MoldauError(cause.code, message, { cause });
    }
  }

  /**
   * Returns the caller of a request, by its header Authorization. On a cluster without logins that header is ignored.
   *
   * @throws HttpError 401, 429, 503; MoldauError if the cluster does not answer
   */
  async of(c: HttpContext): Promise<Caller> {
    return await this.#serve(c, () => this.#guarded(c, loginOf(c.req.header('authorization'))));
  }

  /** Like {@link of}, for a login from a form. */
  async logIn(c: HttpContext, login: Login | undefined): Promise<Caller> {
    return await this.#serve(c, () => this.#guarded(c, login));
  }

  /** Like {@link logIn}, for a login that the server has kept in a session. Others' failed logins do not delay it. */
  async resume(c: HttpContext, login: KeptLogin | undefined): Promise<Caller> {
    const current = await currentLogin(login);
    return await this.#serve(c, async () => {
      const checked = requireLogin(current);
      const key = this.#keyOf(login ?? checked);
      return (await this.#current(key, login)) ?? this.#throwRejection(key);
    });
  }

  /** Returns the brokers' reason if they reject a login. @throws MoldauError without a verdict */
  async rejectionOf(login: Login): Promise<string | undefined> {
    const options = optionsFor(this.#options.client, login, this.#options.mechanism);
    const client = await acceptedClient(options, this.#closing.signal);
    if (typeof client === 'string') return client;
    await client.close();
    return undefined;
  }

  *samples(): Iterable<MetricSample> {
    yield gauge('moldau_http_callers', 'Logins that have a client of the cluster.', this.#callers.size);
    for (const [outcome, count] of Object.entries(this.#counts))
      yield counter('moldau_http_logins_total', 'Checks of logins by outcome.', count, { outcome });
  }

  async close(): Promise<void> {
    clearInterval(this.#sweeper);
    this.#closing.abort();
    await Promise.allSettled(this.#checks.values());
    await Promise.all([...this.#callers.values()].map((caller) => this.#forwarded.close(caller)));
    this.#callers.clear();
  }

  async #serve(c: HttpContext, find: () => Promise<CachedCaller>): Promise<Caller> {
    const checked = (await this.#anonymous()) ?? (await find());
    const address = this.#trust.addressOf(c);
    const caller = address === undefined ? checked : this.#forwarded.of(checked, address);
    caller.hold(c.req.raw.signal);
    return caller;
  }

  async #anonymous(): Promise<CachedCaller | undefined> {
    if (this.#isLocked) return undefined;
    // While the cluster is down it stays open. The sweep notices when it gets logins.
    const caller = this.#callers.get(ANONYMOUS);
    return caller?.isDoubted === false ? caller : await this.#check(ANONYMOUS, undefined);
  }

  /** @throws HttpError 401, 429 */
  async #guarded({ env }: HttpContext, given: Login | undefined): Promise<CachedCaller> {
    const login = requireLogin(given);
    const key = this.#keyOf(login);
    const guesser = { address: env.peer, name: 'user' in login ? login.user : undefined };
    const isProven = this.#proven.get(env.connection) === key;
    this.#proven.delete(env.connection);
    if (this.#isRejected(key)) this.#throwRejection(key);
    // A known login must wait too. Otherwise its quick answer would tell the guesser which password is right.
    if (!isProven) this.#postponeFor(this.#guesses.waitMs(accountsOf(guesser).ofPair, performance.now()));
    const caller = await (this.#accepted.get(key) ? this.#current(key, login) : this.#first(key, login, guesser));
    if (caller === undefined) this.#throwRejection(key);
    this.#proven.set(env.connection, key);
    return caller;
  }

  /** Requests with the same unknown login are one guess. */
  #first(key: string, login: Login, guesser: Guesser): Promise<CachedCaller | undefined> {
    const first = this.#firsts.get(key) ?? this.#guess(key, login, guesser).finally(() => this.#firsts.delete(key));
    this.#firsts.set(key, first);
    return first;
  }

  /**
   * Checks a login that is not known yet. It is charged before it waits, so that concurrent guesses see one another.
   */
  async #guess(key: string, login: Login, guesser: Guesser): Promise<CachedCaller | undefined> {
    const { ofPair, shared } = accountsOf(guesser);
    const ask = async (): Promise<CachedCaller | undefined> => {
      this.#postponeFor(this.#guesses.waitMs(shared, performance.now()));
      this.#guesses.charge(shared, performance.now());
      const caller = await this.#check(key, login).catch((error: unknown) => {
        this.#guesses.refund(shared);
        throw error;
      });
      if (caller !== undefined) this.#guesses.refund([...ofPair, ...shared]);
      return caller;
    };
    // Whatever follows, the guesser has learned that this is not a known password.
    this.#guesses.charge(ofPair, performance.now());
    if (!this.#waiting.enter(guesser.address)) this.#postponeFor(1_000);
    try {
      return await this.#unknown.run(ask);
    } finally {
      this.#waiting.leave(guesser.address);
    }
  }

  async #current(key: string, login: KeptLogin | undefined): Promise<CachedCaller | undefined> {
    const caller = this.#callers.get(key);
    if (caller?.isDoubted === false && performance.now() - caller.checkedAtMs < this.#loginMsMax / 2) return caller;
    return this.#isRejected(key) ? undefined : await this.#check(key, login);
  }

  /** Requests with the same login share one check. */
  #check(key: string, login: KeptLogin | undefined): Promise<CachedCaller | undefined> {
    const check = this.#checks.get(key) ?? this.#ask(key, login).finally(() => this.#checks.delete(key));
    this.#checks.set(key, check);
    return check;
  }

  async #ask(key: string, login: KeptLogin | undefined): Promise<CachedCaller | undefined> {
    const startMs = performance.now();
    const options = optionsFor(this.#options.client, login, this.#options.mechanism);
    const client = await acceptedClient(options, this.#closing.signal, this.#trust);
    const isRejected = typeof client === 'string';
    // This throws if the client had no valid token to show, which is no verdict on the login.
    if (isRejected) await currentLogin(login);
    if (login !== undefined) this.#counts[isRejected ? 'refused' : 'accepted']++;
    if (isRejected) {
      this.#isLocked = true;
      this.#accepted.delete(key);
      this.#rejections.set(key, {
        atMs: performance.now(),
        tokenProblem: /the token is invalid: .*/.exec(client)?.[0],
      });
      this.#drop(key);
      return undefined;
    }
    this.#accepted.set(key, true);
    const kept = this.#callers.get(key);
    if (kept === undefined && this.#makeRoom()) {
      const caller = new CachedCaller(
        login,
        { client, options, logger: this.#options.logger, userClaim: this.#userClaim },
        startMs,
      );
      this.#callers.set(key, caller);
      return caller;
    }
    await client.close();
    if (kept === undefined)
      throw new HttpError(503, 'TOO_MANY_CALLERS', 'too many logins are in use: try again later, or at another server');
    kept.checkedAtMs = startMs;
    kept.isDoubted = false;
    return kept;
  }

  #makeRoom(): boolean {
    if (this.#callers.size < (this.#options.clientsMax ?? CLIENTS_MAX)) return true;
    const idle = [...this.#callers].filter(([, { holds }]) => holds === 0);
    const [oldest] = idle.sort(([, left], [, right]) => left.usedAtMs - right.usedAtMs);
    if (oldest !== undefined) this.#drop(oldest[0]);
    return oldest !== undefined;
  }

  /** Streams and consumers make no new requests, so their logins are checked here. */
  #sweep(): void {
    const nowMs = performance.now();
    this.#forwarded.dropIdle(nowMs - IDLE_MS_MAX);
    for (const [key, caller] of this.#callers) {
      const { login, holds, usedAtMs, checkedAtMs } = caller;
      const age = (nowMs - checkedAtMs) / this.#loginMsMax;
      const isUsed = holds > 0 || login === undefined;
      // The next sweep would be too late.
      const isExpired = login !== undefined && age >= 11 / 12;
      if (isUsed ? isExpired : nowMs - usedAtMs > IDLE_MS_MAX) this.#drop(key);
      else if (isUsed && age >= 1 / 2) this.#inBackground(this.#check(key, login));
      else if (age < 1 / 2 && login !== undefined && 'user' in login) this.#inBackground(this.#probe(key, caller));
    }
  }

  async #probe(key: string, { client, login, closed }: CachedCaller): Promise<void> {
    const call = { timeoutMs: Math.ceil(this.#loginMsMax / 12), signal: closed };
    // Only a rejection matters here. The next check reports a cluster that does not answer.
    const isRejected = await client
      .admin()
      .describeCluster(call)
      .then(() => false, isLoginRejection);
    if (isRejected) await this.#check(key, login);
  }

  #inBackground(check: Promise<unknown>): void {
    check.catch((err: unknown) => {
      if (!this.#closing.signal.aborted) this.#options.logger.warn('http.login_unconfirmed', { err });
    });
  }

  #drop(key: string): void {
    const caller = this.#callers.get(key);
    this.#callers.delete(key);
    if (caller === undefined) return;
    this.#forwarded.close(caller).catch((err: unknown) => this.#options.logger.error('http.close_failed', { err }));
  }

  #throwRejection(key: string): never {
    const problem = this.#rejections.get(key)?.tokenProblem ?? 'check the password or the token';
    throw unauthorized(`the cluster has rejected the login: ${problem}`);
  }

  #isRejected(key: string): boolean {
    return performance.now() - (this.#rejections.get(key)?.atMs ?? -Infinity) < REJECTION_KEPT_MS;
  }

  /** @throws HttpError 429, unless there is no time to wait */
  #postponeFor(waitMs: number): void {
    if (waitMs <= 0) return;
    this.#counts.postponed++;
    const seconds = String(Math.ceil(waitMs / 1_000));
    throw new HttpError(
      429,
      'TOO_MANY_LOGINS',
      `too many logins have failed or are waiting: try again in ${seconds} s`,
      {
        headers: { 'retry-after': seconds },
      },
    );
  }

  #keyOf(login: KeptLogin): string {
    if ('id' in login) return `renewed ${login.id}`;
    const parts = 'token' in login ? [login.token] : [login.user, login.password];
    return createHmac('sha256', this.#secret).update(JSON.stringify(parts)).digest('base64');
  }
}

/** @throws HttpError 401 */
function requireLogin(login: Login | undefined): Login {
  if (login === undefined)
    throw unauthorized('the cluster needs a login: send a user and a password (Basic), or a token (Bearer)');
  const isValid =
    'token' in login
      ? /^[!-~]+$/.test(login.token)
      : [login.user, login.password].every((each) => /^[^\0]+$/.test(each));
  if (!isValid) throw unauthorized('a user, a password or a token is empty, or has a character that is not allowed');
  return login;
}
