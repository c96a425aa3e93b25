import { base64Decode, RpcError, utf8Decode } from '@moldau/base';
import { MoldauError } from '../errors.ts';
import type { ClientPorts } from '../ports.ts';
import { type LinkedAbortController, within } from '../waiting.ts';
import type { OAuthLogin } from './security-options.ts';

/** Lifetime of a token without a readable expiry. It is renewed after half of it. */
const ASSUMED_LIFETIME_MS = 120_000;
/** Shortest time between calls of the token provider, also if it fails or returns expired tokens. */
const INTERVAL_MS_MIN = 500;
/**
 * Time for which a token must still be valid. Otherwise it could expire on its way to the broker, whose rejection is
 * final.
 */
const MARGIN_MS = 10_000;
/** Timeout of the token provider. One that hangs must not block all later logins. */
const PROVIDER_MS_MAX = 30_000;

/**
 * Keeps the token of a provider for all connections of a client. A provider that has never worked is probably
 * misconfigured, so its failure is final. Later failures are outages: the last token serves until it expires, and then
 * calls are retried as if the broker were down.
 */
export class BearerTokens {
  readonly #ports: ClientPorts;
  readonly #provider: OAuthLogin['token'];
  readonly #closed: LinkedAbortController;
  #last: { readonly token: string; readonly expiresAtMs: number } | undefined;
  #renewal: Promise<string> | undefined;
  #renewAtMs = 0;

  constructor(ports: ClientPorts, provider: OAuthLogin['token'], closed: LinkedAbortController) {
    this.#ports = ports;
    this.#provider = provider;
    this.#closed = closed;
  }

  /** Waits for the provider only if there is no token that is safely valid. @throws RpcError */
  async current(): Promise<string> {
    const nowMs = this.#ports.clock.nowMs();
    if (this.#renewal === undefined || nowMs >= this.#renewAtMs) {
      this.#renewal = this.#renew();
      this.#renewal.catch(({ message: reason }: Error) => {
        if (this.#last && !this.#closed.aborted) this.#ports.logger.warn('client.token_renewal_failed', { reason });
      });
    }
    return this.#last && nowMs < this.#last.expiresAtMs - MARGIN_MS ? this.#last.token : await this.#renewal;
  }

  /** A broker has rejected the token, so the next login needs another one. */
  discard(): void {
    if (this.#last === undefined) return;
    this.#last = { ...this.#last, expiresAtMs: -Infinity };
    if (this.#renewAtMs !== Infinity) this.#renewal = undefined;
  }

  async #renew(): Promise<string> {
    const { clock, timers } = this.#ports;
    this.#renewAtMs = Infinity;
    let lifetimeMs = 0;
    try {
      const token: unknown = await within(timers, Promise.resolve(this.#provider()), {
        timeoutMs: PROVIDER_MS_MAX,
        signal: this.#closed,
        late: () => new MoldauError('TIMED_OUT', `it did not answer within ${PROVIDER_MS_MAX} ms`),
      });
      if (typeof token !== 'string' || !/^[!-~]+$/.test(token))
        throw new MoldauError('INVALID_ARGUMENT', 'sasl.token must return text of ASCII without spaces and line ends');
      const expiry = expiryMs(token);
      lifetimeMs = expiry === undefined ? ASSUMED_LIFETIME_MS : expiry - clock.wallMs();
      this.#last = { token, expiresAtMs: clock.nowMs() + lifetimeMs };
      return token;
    } catch (error) {
      const message = `the token provider failed: ${error instanceof Error ? error.message : String(error)}`;
      throw new RpcError({ code: this.#last === undefined ? 'unauthenticated' : 'refused', message });
    } finally {
      this.#renewAtMs = clock.nowMs() + Math.max(lifetimeMs / 2, INTERVAL_MS_MIN);
    }
  }
}

/** Returns the claim `exp` of a JWT in Unix ms. It only schedules the renewal: the broker verifies the token. */
function expiryMs(token: string): number | undefined {
  const claims = (token.split('.')[1] ?? '').replaceAll('-', '+').replaceAll('_', '/');
  try {
    const { exp } = JSON.parse(utf8Decode(base64Decode(claims.padEnd(Math.ceil(claims.length / 4) * 4, '='))));
    return Number.isFinite(exp) ? exp * 1000 : undefined;
  } catch {
    // OAuth allows tokens of any form.
    return undefined;
  }
}
