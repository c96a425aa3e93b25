/**
 * A blob is the unit that is encrypted, checked and read.
 *
 *      0  u8   version 1
 *      1  u8   kind
 *      2  u32  id of the secret
 *      6       salt, 16 bytes
 *     22       ciphertext, then the tag of 16 bytes
 *
 * The key is the HMAC of the salt under the secret. The tag also covers the header, the object's key and the position, so
 * a blob is invalid anywhere else.
 */
import {
  Backoff,
  ByteReader,
  ByteWriter,
  byteLength,
  concatBytes,
  ENCRYPTION_TAG_BYTES,
  type ObjectRange,
  type ObjectStorage,
  type ObjectStore,
  ObjectStoreError,
  type Ports,
  sleep,
  utf8Encode,
} from '@moldau/base';
import { StorageError } from './storage-error.ts';

type Operation = Exclude<keyof ObjectStore, 'identify'>;

const KINDS = { extent: 1, page: 2, root: 3, 'cluster manifest': 4, point: 5 } as const;
export type BlobKind = keyof typeof KINDS;

const VERSION = 1;
const SECRET_ID_AT = 2;
const SALT_AT = 6;
const HEADER_BYTES = 22;
export const BLOB_OVERHEAD_BYTES: number = HEADER_BYTES + ENCRYPTION_TAG_BYTES;

/**
 * How many times a request to the bucket is tried. A broker makes many requests before it commits its uploads, and one
 * failed request must not waste the others.
 */
const ATTEMPTS_MAX = 3;
const RETRY = { msMin: 100, msMax: 400 };
/**
 * The back-off after the object store has throttled a request. S3 needs seconds to adapt to a higher rate of requests.
 */
const THROTTLED_RETRY = { msMin: 1000, msMax: 4000 };

interface AttemptLimit {
  readonly attemptsMax?: number;
  /** Whether a failed attempt did part of the work. If so, the count of attempts starts again. */
  readonly hasProgressed?: (error: ObjectStoreError) => boolean;
}

interface BlobPlace {
  readonly key: string;
  readonly position: number;
}

/** The error for data in the bucket that is missing or invalid. */
export class DamagedBlob extends StorageError {
  override readonly name = 'DamagedBlob';
}

/**
 * The error for a blob that was encrypted with a secret that this broker lacks. A broker with that secret can read it.
 */
export class MissingSecret extends StorageError {
  override readonly name = 'MissingSecret';

  constructor(secretId: number) {
    super(`this broker lacks the storage secret with the id ${secretId}`);
  }
}

/** Access to the object store. It retries and counts requests, and encrypts and decrypts blobs. */
export class Bucket {
  /** For each operation: the number of attempts, the number that failed, and the bytes of those that succeeded. */
  readonly counts: Record<Operation, { requests: number; errors: number; bytes: number }> = {
    put: { requests: 0, errors: 0, bytes: 0 },
    get: { requests: 0, errors: 0, bytes: 0 },
    list: { requests: 0, errors: 0, bytes: 0 },
    delete: { requests: 0, errors: 0, bytes: 0 },
  };
  readonly #ports: Pick<Ports, 'crypto' | 'random' | 'timers'>;
  readonly #storage: Pick<ObjectStorage, 'store' | 'secrets'>;

  constructor(ports: Pick<Ports, 'crypto' | 'random' | 'timers'>, storage: Pick<ObjectStorage, 'store' | 'secrets'>) {
    this.#ports = ports;
    this.#storage = storage;
  }

  /** Encrypts a blob, and returns its header and ciphertext. @throws MissingSecret */
  async seal(kind: BlobKind, plain: Uint8Array, place: BlobPlace & { secretId: number }): Promise<Uint8Array[]> {
    const salt = this.#ports.random.bytes(HEADER_BYTES - SALT_AT);
    const writer = new ByteWriter(HEADER_BYTES).int8(VERSION).int8(KINDS[kind]);
    const header = writer.uint32(place.secretId).bytes(salt).finish();
    return [header, await this.#ports.crypto.encrypt(this.#keyOf(header), plain, contextOf(header, place))];
  }

  /** Decrypts and checks a blob. It overwrites `sealed`. @throws DamagedBlob, MissingSecret */
  async open(kind: BlobKind, sealed: Uint8Array, place: BlobPlace): Promise<Uint8Array> {
    const header = sealed.subarray(0, HEADER_BYTES);
    if (
      sealed.length >= BLOB_OVERHEAD_BYTES &&
      header[0] === VERSION &&
      header[1] === KINDS[kind] &&
      !(await this.#hasDamagedSecretId(sealed, place))
    ) {
      const { crypto } = this.#ports;
      const plain = await crypto.decrypt(this.#keyOf(header), sealed.subarray(HEADER_BYTES), contextOf(header, place));
      if (plain !== undefined) return plain;
    }
    throw new DamagedBlob(`the ${kind} at byte ${place.position} of the object ${place.key} is damaged`);
  }

  /** @throws ObjectStoreError */
  async put(key: string, parts: readonly Uint8Array[], limit?: { readonly attemptsMax: number }): Promise<void> {
    await this.#request('put', () => this.#storage.store.put(key, parts), limit);
    this.counts.put.bytes += byteLength(parts);
  }

  /** @throws ObjectStoreError; DamagedBlob if the object is missing */
  async get(key: string, range?: ObjectRange): Promise<Uint8Array> {
    try {
      const bytes = await this.#request('get', () => this.#storage.store.get(key, range));
      this.counts.get.bytes += bytes.length;
      return bytes;
    } catch (error) {
      const isMissing = error instanceof ObjectStoreError && error.kind === 'missing';
      throw isMissing ? new DamagedBlob(`the object ${key} is missing`) : error;
    }
  }

  /**
   * Yields the keys with this prefix in order, page by page. There is at least one page, and the listing ends only when
   * the object store says that no keys are left.
   *
   * @throws ObjectStoreError, also for a page from which the listing cannot continue
   */
  async *keyPages(prefix: string, above?: string): AsyncGenerator<readonly string[], undefined> {
    for (let after = above; ; ) {
      const { keys, hasMore } = await this.#request('list', () => this.#storage.store.list(prefix, after));
      const last = keys.at(-1);
      if (hasMore && (last === undefined || last === (after ?? '')))
        throw new ObjectStoreError(
          'unavailable',
          `The listing of the objects in "${prefix}" does not advance: the object store says that more keys follow, but returns no new ones. Check the object store, and any proxy in front of it.`,
        );
      yield keys;
      if (!hasMore) return;
      after = last;
    }
  }

  /**
   * Deletes objects. A retry sends only the keys that are left, and retries go on while they make progress.
   *
   * @throws ObjectStoreError
   */
  async delete(keys: readonly string[]): Promise<void> {
    let left = keys;
    const hasProgressed = ({ undeleted = left }: ObjectStoreError): boolean => {
      const countBefore = left.length;
      left = undeleted;
      return left.length < countBefore;
    };
    if (keys.length > 0) await this.#request('delete', () => this.#storage.store.delete(left), { hasProgressed });
  }

  async #request<T>(operation: Operation, send: () => Promise<T>, limit?: AttemptLimit): Promise<T> {
    const { random, timers } = this.#ports;
    const [usual, throttled] = [new Backoff(random, RETRY), new Backoff(random, THROTTLED_RETRY)];
    for (let failures = 0; ; ) {
      this.counts[operation].requests++;
      try {
        return await send();
      } catch (error) {
        this.counts[operation].errors++;
        if (!(error instanceof ObjectStoreError && error.mayPass)) throw error;
        failures = limit?.hasProgressed?.(error) ? 0 : failures + 1;
        if (failures === (limit?.attemptsMax ?? ATTEMPTS_MAX)) throw error;
        await sleep(timers, (error.kind === 'throttled' ? throttled : usual).next());
      }
    }
  }

  /**
   * Whether the id of the encryption secret in a blob's header is damaged. That is so if the id names an unknown
   * secret, but a secret of this broker decrypts the blob.
   */
  async #hasDamagedSecretId(sealed: Uint8Array, place: BlobPlace): Promise<boolean> {
    const { secrets } = this.#storage;
    if (secrets.some(({ id }) => id === secretIdOf(sealed))) return false;
    for (const { id } of secrets) {
      const mended = concatBytes([
        sealed.subarray(0, SECRET_ID_AT),
        new ByteWriter(4).uint32(id).finish(),
        sealed.subarray(SALT_AT),
      ]);
      const header = mended.subarray(0, HEADER_BYTES);
      if (
        await this.#ports.crypto.decrypt(this.#keyOf(header), mended.subarray(HEADER_BYTES), contextOf(header, place))
      )
        return true;
    }
    return false;
  }

  #keyOf(header: Uint8Array): Uint8Array {
    const secretId = secretIdOf(header);
    const secret = this.#storage.secrets.find(({ id }) => id === secretId);
    if (secret === undefined) throw new MissingSecret(secretId);
    return this.#ports.crypto.hmac('sha-256', secret.key, header.subarray(SALT_AT));
  }
}

function secretIdOf(header: Uint8Array): number {
  return new ByteReader(header.subarray(SECRET_ID_AT)).uint32();
}

function contextOf(header: Uint8Array, { key, position }: BlobPlace): Uint8Array {
  return concatBytes([header, utf8Encode(`${key}@${position}`)]);
}
