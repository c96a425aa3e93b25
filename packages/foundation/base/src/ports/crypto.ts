export type HashName = 'sha-256' | 'sha-512';

/** Number of bytes that {@link Crypto.encrypt} adds. */
export const ENCRYPTION_TAG_BYTES = 16;

/** The cryptographic functions of logins and object storage. Each result depends only on the arguments. */
export interface Crypto {
  hash(hash: HashName, bytes: Uint8Array): Uint8Array;
  hmac(hash: HashName, key: Uint8Array, message: Uint8Array): Uint8Array;
  /** Takes milliseconds, off the event loop. Callers limit the iterations and the number of concurrent calls. */
  pbkdf2(
    hash: HashName,
    input: { readonly password: Uint8Array; readonly salt: Uint8Array; readonly iterations: number },
  ): Promise<Uint8Array>;
  /**
   * AES-256-GCM, between other work. Returns the ciphertext and then the tag, which also covers `context`. The nonce is
   * zero, so **a key of 32 bytes must encrypt only once**.
   */
  encrypt(key: Uint8Array, plain: Uint8Array, context: Uint8Array): Promise<Uint8Array>;
  /** Overwrites `sealed`. Returns undefined if key, bytes or context are not those of the encryption. */
  decrypt(key: Uint8Array, sealed: Uint8Array, context: Uint8Array): Promise<Uint8Array | undefined>;
  /** Compares secrets. The time depends only on their lengths. */
  equal(left: Uint8Array, right: Uint8Array): boolean;
}

/** What logins need, and so all that a program must give to a client. */
export type LoginCrypto = Omit<Crypto, 'encrypt' | 'decrypt'>;
