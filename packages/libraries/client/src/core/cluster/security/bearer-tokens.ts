import { base64Decode, RpcError, utf8Decode } from '@moldau/base';
import { MoldauError } from '../../base/errors.ts';
import { type LinkedAbortController, within } from '../../base/waiting.ts';
import type { ClientPorts } from '../../ports/ports.ts';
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
      lifetimeMs = lifetimeMsOf(token, clock.wallMs());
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

/** Returns the time that a token has left. It only schedules the renewal: the broker verifies the token. */
function lifetimeMsOf(token: string, wallMs: number): number {
  const [first = '', claims] = token.split('.');
  try {
    if (claims === undefined) return presignedLifetimeMs(base64UrlText(first));
    const { exp } = JSON.parse(base64UrlText(claims));
    return Number.isFinite(exp) ? exp * 1000 - wallMs : ASSUMED_LIFETIME_MS;
  } catch {
    // OAuth allows tokens of any form.
    return ASSUMED_LIFETIME_MS;
  }
}

/**
 * A token of IAM is a URL that the provider has just signed. Its own lifetime only shortens the assumed one, because
 * the signing key may expire sooner than it says.
 */
function presignedLifetimeMs(url: string): number {
  const seconds = Number(/[?&]X-Amz-Expires=(\d+)/.exec(url)?.[1] ?? Infinity);
  return Math.min(seconds * 1000, ASSUMED_LIFETIME_MS);
}

function base64UrlText(encoded: string): string {
  const base64 = encoded.replaceAll('-', '+').replaceAll('_', '/');
  return utf8Decode(base64Decode(base64.padEnd(Math.ceil(base64.length / 4) * 4, '=')));
}
