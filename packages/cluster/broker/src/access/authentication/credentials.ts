import {
  base64Encode,
  type HashName,
  type Ports,
  SCRAM_ITERATIONS_MIN,
  scramKeys,
  userPrincipal,
  utf8Encode,
} from '@moldau/base';
import { type ScramOpening, type UserPassword, verifyScram } from '@moldau/kafka-protocol';
import { type ClusterImage, type ScramCredential, scramKey } from '@moldau/metadata';
import { DecoyCredentials } from './decoy-credentials.ts';
import type { Identity, LoginOutcome } from './identity.ts';
import type { TokenSecret } from './token-secret.ts';

/** The one response to an unknown user, a wrong password, and an unknown or expired delegation token. */
const WRONG_CREDENTIALS: LoginOutcome = { kind: 'refused', reason: 'the user name or the password is wrong' };

/** The parameters with which a SCRAM client must hash its password, and the check of its proof. */
export interface ScramChallenge {
  readonly salt: Uint8Array;
  readonly iterations: number;
  /** @throws MalformedBytesError */
  readonly check: (opening: ScramOpening, clientFinal: Uint8Array) => Promise<LoginOutcome>;
}

/** Compares what clients send with the users and delegation tokens in the metadata. */
export class Credentials {
  readonly #ports: Pick<Ports, 'crypto' | 'clock'>;
  readonly #image: () => ClusterImage;
  readonly #secret: TokenSecret | undefined;
  readonly #decoys: DecoyCredentials;

  constructor(ports: Pick<Ports, 'crypto' | 'clock'>, image: () => ClusterImage, secret: TokenSecret | undefined) {
    this.#ports = ports;
    this.#image = image;
    this.#secret = secret;
    this.#decoys = new DecoyCredentials(ports.crypto);
  }

  /** Accepts the password of either credential of the user. Every rejection costs both hashes. */
  async checkPassword({ user, password }: UserPassword): Promise<LoginOutcome> {
    const { crypto } = this.#ports;
    for (const hash of ['sha-256', 'sha-512'] as const) {
      const credential = this.#credential(user, hash);
      const salted = await crypto.pbkdf2(hash, { ...credential, password: utf8Encode(password) });
      if (crypto.equal(scramKeys(crypto, hash, salted).storedKey, credential.storedKey))
        return this.#acceptUser(credential);
    }
    return WRONG_CREDENTIALS;
  }

  /** Also accepts the id and the password of a delegation token. */
  async checkPasswordOrToken({ user, password }: UserPassword): Promise<LoginOutcome> {
    const ofToken = this.#tokenPassword(user);
    if (ofToken !== undefined && this.#ports.crypto.equal(ofToken, utf8Encode(password)))
      return this.#acceptToken(user);
    return await this.checkPassword({ user, password });
  }

  userChallenge(user: string, hash: HashName): ScramChallenge {
    const credential = this.#credential(user, hash);
    return {
      salt: credential.salt,
      iterations: credential.iterations,
      check: async (opening, clientFinal) => {
        const reply = verifyScram(this.#ports.crypto, opening, credential, clientFinal);
        return reply === undefined ? WRONG_CREDENTIALS : { ...this.#acceptUser(credential), reply };
      },
    };
  }

  /** The keys of a token are derived at each login. Its password is random, so the salt may be its id. */
  tokenChallenge(tokenId: string, hash: HashName): ScramChallenge {
    const { crypto } = this.#ports;
    const salting = { salt: utf8Encode(tokenId), iterations: SCRAM_ITERATIONS_MIN };
    return {
      ...salting,
      check: async (opening, clientFinal) => {
        const password = this.#tokenPassword(tokenId);
        if (password === undefined) return WRONG_CREDENTIALS;
        const keys = scramKeys(crypto, hash, await crypto.pbkdf2(hash, { ...salting, password }));
        const reply = verifyScram(crypto, opening, keys, clientFinal);
        return reply === undefined ? WRONG_CREDENTIALS : { ...this.#acceptToken(tokenId), reply };
      },
    };
  }

  #credential(user: string, mechanism: HashName): ScramCredential {
    // Made for known users too, so that both take the same time.
    const decoy = this.#decoys.of(this.#image(), user, mechanism);
    return this.#image().credentials.get(scramKey(decoy)) ?? decoy;
  }

  #tokenPassword(tokenId: string): Uint8Array | undefined {
    return this.#secret && utf8Encode(base64Encode(this.#secret.hmac(tokenId)));
  }

  #acceptUser(credential: ScramCredential): LoginOutcome {
    const identity: Identity = {
      principal: userPrincipal(credential.user),
      isToken: false,
      expiryTimestampMs: Number.POSITIVE_INFINITY,
      isCurrent: () => {
        const stored = this.#image().credentials.get(scramKey(credential));
        return stored !== undefined && this.#ports.crypto.equal(stored.storedKey, credential.storedKey);
      },
    };
    // The user may have changed since the login began.
    return identity.isCurrent() ? { kind: 'accepted', identity } : WRONG_CREDENTIALS;
  }

  #acceptToken(tokenId: string): LoginOutcome {
    const token = this.#image().tokens.get(tokenId);
    if (token === undefined || token.expiryTimestampMs <= this.#ports.clock.wallMs()) return WRONG_CREDENTIALS;
    const { owner: principal, expiryTimestampMs } = token;
    // A renewal ends no login, but an earlier expiry does.
    const isCurrent = (): boolean => (this.#image().tokens.get(tokenId)?.expiryTimestampMs ?? 0) >= expiryTimestampMs;
    return { kind: 'accepted', identity: { principal, isToken: true, expiryTimestampMs, isCurrent } };
  }
}
