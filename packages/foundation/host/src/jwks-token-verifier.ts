import { createReadStream } from 'node:fs';
import {
  type ClaimRules,
  issuerSpellings,
  judgeClaims,
  type Ports,
  readUpTo,
  sleep,
  type TokenVerdict,
  type TokenVerifier,
  utf8Text,
} from '@moldau/base';
import type { JWTPayload, JWTVerifyGetKey, JWTVerifyOptions } from 'jose';
import { httpRequest } from './http/http-request.ts';

/** The accepted algorithms, which all sign with a private key: with HMAC, whoever can read the key set could make tokens. */
const ALGORITHMS = [
  'RS256',
  'RS384',
  'RS512',
  'PS256',
  'PS384',
  'PS512',
  'ES256',
  'ES384',
  'ES512',
  'EdDSA',
  'Ed25519',
];
/** Key sets have a few KiB. */
const KEY_SET_BYTES_MAX = 1024 * 1024;
/** Clients wait meanwhile, and give up after about ten seconds. */
const READ_TIMEOUT_MS = 4000;
/** Least time between two reads. Anybody can send tokens that name unknown keys. */
const READ_PAUSE_MS = 1000;
/** After a failed read, the known keys serve for this time before the next attempt. */
const RETRY_MS = 30_000;
/** Keys that are tried for one token. Each costs the check of a signature. */
const CANDIDATES_MAX = 16;
const BAD_SIGNATURE = 'it is not a JSON Web Token with a valid signature';

export interface JwksOptions extends ClaimRules {
  /** Address of the key set: `https:`, `http:` or `file:`. Redirects are not followed. */
  readonly url: URL;
  /** The keys are read again by the first login after this time. */
  readonly refreshMs: number;
  /** A token must name one of them. Empty: it must name none. */
  readonly audiences: readonly string[];
  /** Undefined: any issuer. */
  readonly issuer: string | undefined;
  readonly clockSkewSeconds: number;
}

type VerifierPorts = Pick<Ports, 'clock' | 'timers' | 'logger'>;

/** Verifies JSON Web Tokens with a cached key set (KIP-768). `jose` is loaded by the first login. */
export class JwksTokenVerifier implements TokenVerifier {
  readonly #ports: VerifierPorts;
  readonly #options: JwksOptions;
  #keys: JWTVerifyGetKey | undefined;
  #reading: Promise<boolean> | undefined;
  #readMs = Number.NEGATIVE_INFINITY;
  #freshUntilMs = Number.NEGATIVE_INFINITY;

  constructor(ports: VerifierPorts, options: JwksOptions) {
    this.#ports = ports;
    this.#options = options;
  }

  async verify(token: string): Promise<TokenVerdict> {
    const cached = this.#ports.clock.nowMs() < this.#freshUntilMs ? await this.#judge(token) : undefined;
    // A wrong signature leads to a read too: a new key may have the id of the old one, or none.
    if (typeof cached === 'object') return cached;
    this.#reading ??= this.#read().finally(() => {
      this.#reading = undefined;
    });
    const isRead = await this.#reading;
    const verdict = await this.#judge(token);
    if (verdict === 'wrong signature') return invalid(BAD_SIGNATURE);
    return verdict ?? (isRead ? invalid('the identity provider does not list its key') : { kind: 'unavailable' });
  }

  /** Returns undefined if the key of the token is unknown. */
  async #judge(token: string): Promise<TokenVerdict | 'wrong signature' | undefined> {
    if (this.#keys === undefined) return undefined;
    const { errors } = await import('jose');
    const { audiences, issuer, clockSkewSeconds } = this.#options;
    try {
      const payload = await verifiedPayload(token, this.#keys, {
        algorithms: ALGORITHMS,
        clockTolerance: clockSkewSeconds,
        currentDate: new Date(this.#ports.clock.wallMs()),
        ...(audiences.length > 0 && { audience: [...audiences] }),
        ...(issuer !== undefined && { issuer: issuerSpellings(issuer) }),
      });
      return this.#judgeClaims(payload);
    } catch (error) {
      if (error instanceof errors.JWKSNoMatchingKey) return undefined;
      if (error instanceof errors.JWSSignatureVerificationFailed) return 'wrong signature';
      if (error instanceof errors.JWTExpired) return invalid('it has expired');
      if (error instanceof errors.JWTClaimValidationFailed) return wrongClaim(error.claim);
      // A weak or broken key of the provider causes errors of other classes.
      if (!(error instanceof errors.JOSEError)) this.#ports.logger.warn('an OAuth key cannot be used', { err: error });
      return invalid(BAD_SIGNATURE);
    }
  }

  #judgeClaims(payload: JWTPayload): TokenVerdict {
    const { audiences, clockSkewSeconds } = this.#options;
    if (payload.exp === undefined) return wrongClaim('exp');
    // The token is meant for another service (RFC 7519, 4.1.3).
    if (audiences.length === 0 && payload.aud !== undefined) return wrongClaim('aud');
    return judgeClaims(payload, this.#options, (payload.exp + clockSkewSeconds) * 1000);
  }

  /** Returns whether the keys were read. Otherwise the known ones stay, so that logins survive an outage. */
  async #read(): Promise<boolean> {
    const { clock, timers, logger } = this.#ports;
    const { url, refreshMs } = this.#options;
    const { createLocalJWKSet } = await import('jose');
    const pauseMs = this.#readMs + READ_PAUSE_MS - clock.nowMs();
    if (pauseMs > 0) await sleep(timers, pauseMs);
    this.#readMs = clock.nowMs();
    const abort = new AbortController();
    const timer = timers.after(READ_TIMEOUT_MS, () => abort.abort(new Error(`no response in ${READ_TIMEOUT_MS} ms`)));
    try {
      const bytes = await readKeySet(url, abort.signal);
      if (bytes === undefined) throw new Error(`the key set has more than ${KEY_SET_BYTES_MAX} bytes`);
      this.#keys = createLocalJWKSet(JSON.parse(utf8Text(bytes, 'the key set')));
      this.#freshUntilMs = clock.nowMs() + refreshMs;
      return true;
    } catch (error) {
      logger.warn('the OAuth keys cannot be read', { address: url.host + url.pathname, err: error });
      this.#freshUntilMs = Math.max(this.#freshUntilMs, clock.nowMs() + RETRY_MS);
      return false;
    } finally {
      timer.cancel();
    }
  }
}

/** Tries each key that suits the header of the token. `kid` is optional, and need not be unique (RFC 7517, 4.5). */
async function verifiedPayload(token: string, keys: JWTVerifyGetKey, options: JWTVerifyOptions): Promise<JWTPayload> {
  const { errors, jwtVerify } = await import('jose');
  try {
    return (await jwtVerify(token, keys, options)).payload;
  } catch (error) {
    if (!(error instanceof errors.JWKSMultipleMatchingKeys)) throw error;
    let count = 0;
    for await (const key of error) {
      if (++count > CANDIDATES_MAX) throw new Error(`more than ${CANDIDATES_MAX} keys suit a token: it needs a kid`);
      try {
        return (await jwtVerify(token, key, options)).payload;
      } catch (failure) {
        if (!(failure instanceof errors.JWSSignatureVerificationFailed)) throw failure;
      }
    }
    throw new errors.JWSSignatureVerificationFailed();
  }
}

/** Returns undefined if the key set is too large. */
async function readKeySet(url: URL, signal: AbortSignal): Promise<Uint8Array | undefined> {
  if (url.protocol === 'file:') return await readUpTo(createReadStream(url, { signal }), KEY_SET_BYTES_MAX);
  // The firewalls of some providers reject a request without User-Agent.
  const headers = { accept: '*/*', 'user-agent': 'node' };
  const { status, body, isTruncated } = await httpRequest(url, {
    headers,
    signal,
    responseBytesMax: KEY_SET_BYTES_MAX,
  });
  if (status === 200) return isTruncated ? undefined : body;
  throw new Error(`the server answered with status ${status}`);
}

function invalid(reason: string): TokenVerdict {
  return { kind: 'invalid', reason };
}

function wrongClaim(claim: string): TokenVerdict {
  return invalid(`its claim "${claim}" is missing or not accepted`);
}
