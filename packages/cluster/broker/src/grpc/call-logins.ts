// Every gRPC call carries its credential. Hashing a password for each would be too slow, so the last login of each
// connection is kept. A cache for all connections would answer a right guess while the lockout holds back wrong ones.
import { type Authenticate, type Login, RpcError, utf8Encode } from '@moldau/base';
import { type Authorization, decodeAuthorization } from '@moldau/kafka-protocol';
import type { Authentication } from '../access/authentication/authentication.ts';
import type { SaslConfig } from '../access/authentication/authentication-settings.ts';
import { checkBearerToken } from '../access/authentication/bearer-token.ts';
import { failureText, type LoginOutcome, sessionMs } from '../access/authentication/identity.ts';
import { malformedLoginFailure } from '../access/authentication/login-gate.ts';
import { IdleTable } from '../access/quotas/idle-table.ts';

const CONNECTIONS_MAX = 10_000;
/** A credential is checked again after this time: an identity provider may have withdrawn its key. */
const KEPT_MS = 300_000;
const DIGEST_KEY_BYTES = 32;

interface KeptLogin {
  /** Keyed hash of the credential, which itself is not kept. */
  readonly digest: Uint8Array;
  readonly untilMs: number;
  /** Calls that arrive during the check share it. */
  readonly checking: Promise<LoginOutcome>;
  outcome?: LoginOutcome;
}

/** The logins of a gRPC listener with SASL. */
export class CallLogins {
  readonly #authentication: Authentication;
  readonly #config: SaslConfig;
  readonly #digestKey: Uint8Array;
  readonly #connections = new IdleTable<{ last?: KeptLogin }>({ idleMs: KEPT_MS, sizeMax: CONNECTIONS_MAX });

  constructor(authentication: Authentication, config: SaslConfig) {
    this.#authentication = authentication;
    this.#config = config;
    this.#digestKey = authentication.ports.random.bytes(DIGEST_KEY_BYTES);
  }

  readonly authenticate: Authenticate = async ({ authorization, certificatePrincipal, peer }) => {
    if (authorization !== undefined) return this.#login(await this.#keptOrChecked({ authorization, peer }));
    // An administrator creates the first user in this way.
    if (certificatePrincipal !== undefined) return { principal: certificatePrincipal };
    return this.#login(this.#authentication.gate.reject(peer, 'the listener needs a login, and the client sent none'));
  };

  /** @throws RpcError */
  #login(outcome: LoginOutcome): Login {
    if (outcome.kind !== 'accepted') {
      const code = outcome.kind === 'refused' ? 'unauthenticated' : 'overloaded';
      throw new RpcError({ code, message: failureText(outcome) });
    }
    const {
      ports: { clock },
      openLogins,
    } = this.#authentication;
    const { principal, isToken, tokenTeams } = outcome.identity;
    const whenRevoked = (end: () => void) => openLogins.watch(outcome.identity, end);
    const expiresAtMs = clock.nowMs() + sessionMs(outcome.identity, this.#config, clock.wallMs());
    return { principal, isToken, tokenTeams, whenRevoked, ...(Number.isFinite(expiresAtMs) && { expiresAtMs }) };
  }

  async #keptOrChecked(call: { readonly authorization: string; readonly peer: string }): Promise<LoginOutcome> {
    const { clock, crypto } = this.#authentication.ports;
    const digest = crypto.hmac('sha-256', this.#digestKey, utf8Encode(call.authorization));
    const connection = this.#connections.use(call.peer, clock.nowMs(), () => ({}));
    const { last } = connection;
    if (last !== undefined && crypto.equal(last.digest, digest) && this.#holds(last)) return await last.checking;
    const kept: KeptLogin = { digest, untilMs: clock.nowMs() + KEPT_MS, checking: this.#check(call) };
    connection.last = kept;
    kept.outcome = await kept.checking;
    return kept.outcome;
  }

  #holds({ outcome, untilMs }: KeptLogin): boolean {
    if (outcome === undefined) return true;
    const { clock } = this.#authentication.ports;
    if (outcome.kind !== 'accepted' || clock.nowMs() >= untilMs) return false;
    return clock.wallMs() < outcome.identity.expiryTimestampMs && outcome.identity.isCurrent();
  }

  async #check({
    authorization,
    peer,
  }: {
    readonly authorization: string;
    readonly peer: string;
  }): Promise<LoginOutcome> {
    const { gate, credentials, settings } = this.#authentication;
    const { mechanisms } = this.#config;
    if (authorization.length > settings.messageBytesMax) {
      return gate.reject(peer, 'the authorization exceeds sasl.server.max.receive.size');
    }
    let given: Authorization;
    try {
      given = decodeAuthorization(authorization);
    } catch (error) {
      return gate.reject(peer, malformedLoginFailure(error).reason);
    }
    if (given.scheme === 'bearer' && mechanisms.includes('OAUTHBEARER')) {
      return await gate.pass({
        peer,
        user: undefined,
        isHashed: false,
        check: () => checkBearerToken(this.#config, given),
      });
    }
    if (given.scheme === 'basic' && mechanisms.some((each) => each !== 'OAUTHBEARER')) {
      return await gate.pass({
        peer,
        user: given.user,
        isHashed: true,
        check: () => credentials.checkPasswordOrToken(given),
      });
    }
    return gate.reject(peer, `the listener accepts only ${mechanisms.join(', ')}`);
  }
}
