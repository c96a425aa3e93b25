import { type Crypto, utf8Encode } from '@moldau/base';
import type { DelegationToken } from '@moldau/metadata';

/** The key from which every broker derives the secrets of delegation tokens, as Kafka does. */
export class TokenSecret {
  readonly #crypto: Crypto;
  readonly #key: Uint8Array;
  /** Requests name a token by its HMAC, so each of them looks at all. */
  readonly #hmacs = new WeakMap<DelegationToken, Uint8Array>();

  constructor(crypto: Crypto, key: string) {
    this.#crypto = crypto;
    this.#key = utf8Encode(key);
  }

  hmac(tokenId: string): Uint8Array {
    return this.#crypto.hmac('sha-512', this.#key, utf8Encode(tokenId));
  }

  /** Returns the token with this HMAC. */
  find(tokens: Iterable<DelegationToken>, hmac: Uint8Array): DelegationToken | undefined {
    for (const token of tokens) {
      const own = this.#hmacs.get(token) ?? this.hmac(token.tokenId);
      this.#hmacs.set(token, own);
      if (this.#crypto.equal(own, hmac)) return token;
    }
    return undefined;
  }
}
