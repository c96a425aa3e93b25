import {
  base64Encode,
  type HashName,
  type LoginCrypto,
  MalformedBytesError,
  type Random,
  SCRAM_ITERATIONS_MAX,
  SCRAM_ITERATIONS_MIN,
  type ScramKeys,
  scramKeys,
  utf8Encode,
} from '@moldau/base';
import {
  decodeScramServerFirst,
  encodeScramClientFirst,
  proveScram,
  type ScramServerFirst,
} from '@moldau/kafka-protocol';
import { type ClientPorts, cryptoOf } from '../../ports/ports.ts';
import type { PasswordLogin } from './security-options.ts';

/** Sends one message of a mechanism, and resolves with the broker's. */
export type SaslStep = (message: Uint8Array) => Promise<Uint8Array>;

const NONCE_BYTES = 24;

/** The client's side of SCRAM (RFC 5802). */
export class ScramLogin {
  readonly #crypto: LoginCrypto;
  readonly #random: Random;
  readonly #hash: HashName;
  readonly #login: PasswordLogin;
  /** All brokers have the same salt, so the slow hash is computed once for all connections. */
  #derived: { readonly from: string; readonly keys: Promise<ScramKeys> } | undefined;

  constructor(ports: ClientPorts, hash: HashName, login: PasswordLogin) {
    this.#crypto = cryptoOf(ports);
    this.#random = ports.random;
    this.#hash = hash;
    this.#login = login;
  }

  /** @throws MalformedBytesError if the broker breaks the protocol, or cannot prove that it has the user's keys */
  async exchange(step: SaslStep): Promise<void> {
    const { username: user, tokenAuth: isToken = false } = this.#login;
    const clientFirst = encodeScramClientFirst({ user, isToken, nonce: base64Encode(this.#random.bytes(NONCE_BYTES)) });
    const serverFirst = await step(clientFirst);
    const keys = await this.#keys(decodeScramServerFirst(serverFirst));
    const { clientFinal, serverFinal } = proveScram(this.#crypto, { hash: this.#hash, clientFirst, serverFirst }, keys);
    if (!this.#crypto.equal(await step(clientFinal), serverFinal))
      throw new MalformedBytesError("the server's SCRAM signature is wrong, so it may not be a broker of this cluster");
  }

  #keys({ salt, iterations }: ScramServerFirst): Promise<ScramKeys> {
    // With few iterations the password is cheap to guess from the proof. Many would occupy a thread for minutes.
    if (iterations < SCRAM_ITERATIONS_MIN || iterations > SCRAM_ITERATIONS_MAX) {
      const allowed = `${SCRAM_ITERATIONS_MIN} to ${SCRAM_ITERATIONS_MAX}`;
      throw new MalformedBytesError(`the server asks for ${iterations} SCRAM iterations, not ${allowed}`);
    }
    const from = `${iterations} ${base64Encode(this.#crypto.hash(this.#hash, salt))}`;
    if (this.#derived?.from !== from) {
      const salted = this.#crypto.pbkdf2(this.#hash, { password: utf8Encode(this.#login.password), salt, iterations });
      this.#derived = { from, keys: salted.then((each) => scramKeys(this.#crypto, this.#hash, each)) };
    }
    return this.#derived.keys;
  }
}
