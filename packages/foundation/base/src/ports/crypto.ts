export type HashName = 'sha-256' | 'sha-512';

/** The cryptographic functions of logins. Each result depends only on the arguments, and has the size of the hash. */
export interface Crypto {
  hash(hash: HashName, bytes: Uint8Array): Uint8Array;
  hmac(hash: HashName, key: Uint8Array, message: Uint8Array): Uint8Array;
  /** Takes milliseconds, off the event loop. Callers limit the iterations and the number of concurrent calls. */
  pbkdf2(
    hash: HashName,
    input: { readonly password: Uint8Array; readonly salt: Uint8Array; readonly iterations: number },
  ): Promise<Uint8Array>;
  /** Compares secrets. The time depends only on their lengths. */
  equal(left: Uint8Array, right: Uint8Array): boolean;
}
