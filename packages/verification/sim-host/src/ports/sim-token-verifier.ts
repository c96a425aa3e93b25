import type { Clock, TokenVerdict, TokenVerifier } from '@moldau/base';

/** An identity provider and its verifier in one: it accepts the tokens that it has issued. */
export class SimTokenVerifier implements TokenVerifier {
  /** Set to simulate an outage of the provider. */
  isDown = false;
  readonly #clock: Clock;
  readonly #issued = new Map<string, { readonly subject: string; readonly expiryTimestampMs: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  issue(subject: string, expiryTimestampMs: number): string {
    const token = `bearer-${this.#issued.size}`;
    this.#issued.set(token, { subject, expiryTimestampMs });
    return token;
  }

  async verify(token: string): Promise<TokenVerdict> {
    if (this.isDown) return { kind: 'unavailable' };
    const claims = this.#issued.get(token);
    if (claims === undefined) return { kind: 'invalid', reason: 'it was not issued' };
    if (claims.expiryTimestampMs <= this.#clock.wallMs()) return { kind: 'invalid', reason: 'it has expired' };
    return { kind: 'valid', ...claims };
  }
}
