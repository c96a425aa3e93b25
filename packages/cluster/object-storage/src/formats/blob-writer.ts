import { type Ports, randomUuid, release } from '@moldau/base';
import { BLOB_OVERHEAD_BYTES, type BlobKind, type Bucket } from './bucket.ts';
import type { TierLimits } from './limits.ts';
import { objectKey, type Pointer } from './object-key.ts';

/**
 * The most uploads that one writer runs at once. `inFlightBytes` alone would allow thousands of uploads of small blobs.
 */
const PUTS_MAX = 16;

/** The cluster folder, generation and secret that the storage coordinator prescribes for new objects. */
interface WriteTerms {
  readonly folder: string;
  readonly generation: number;
  readonly secretId: number;
}

interface Blob {
  readonly at: Pointer;
  readonly kind: BlobKind;
  readonly plain: Uint8Array;
  readonly isSole: boolean;
}

interface BlobOptions {
  /**
   * Set if the blob replaces the only copy of some records. The writer then downloads and checks the blob before it
   * counts as stored.
   */
  readonly isSole?: boolean;
}

/**
 * Encrypts blobs and uploads them to the bucket, alone or packed with others. Each method returns the blob's pointer
 * before the upload ends, so pointers are valid only after {@link finish}. Once an upload has failed, all methods throw
 * its error.
 */
export class BlobWriter {
  readonly #ports: Pick<Ports, 'random'>;
  readonly #bucket: Bucket;
  readonly #terms: WriteTerms;
  readonly #limits: TierLimits;
  readonly #puts = new Set<Promise<void>>();
  readonly #pack: Blob[] = [];
  readonly #packOfCopies: Blob[] = [];
  #bytes = 0;
  #inFlightBytes = 0;
  #failure: { readonly error: unknown } | undefined;

  constructor(ports: Pick<Ports, 'random'>, bucket: Bucket, terms: WriteTerms, limits: TierLimits) {
    this.#ports = ports;
    this.#bucket = bucket;
    this.#terms = terms;
    this.#limits = limits;
  }

  /** The total size of the blobs that were added so far. */
  get bytes(): number {
    return this.#bytes;
  }

  get generation(): number {
    return this.#terms.generation;
  }

  get hasFailed(): boolean {
    return this.#failure !== undefined;
  }

  /** Adds the blob to a pack, which is an object that it shares with other blobs. */
  packed(kind: BlobKind, plain: Uint8Array, { isSole = false }: BlobOptions = {}): Promise<Pointer> {
    return this.#add(this.#pack, { kind, plain, isSole });
  }

  async alone(kind: BlobKind, plain: Uint8Array, { isSole = false }: BlobOptions = {}): Promise<Pointer> {
    const at = this.#pointer(plain, false);
    this.#put([{ at, kind, plain, isSole }]);
    await this.#room();
    return at;
  }

  /**
   * Writes a blob that points to other blobs. It also writes a copy into another object.
   */
  async twice(kind: BlobKind, plain: Uint8Array, place: 'packed' | 'alone'): Promise<Pointer> {
    const at = await this[place](kind, plain);
    const copy =
      place === 'alone' ? this.alone(kind, plain) : this.#add(this.#packOfCopies, { kind, plain, isSole: false });
    return { ...at, copy: await copy };
  }

  /** Uploads what is still buffered, and resolves when all blobs are stored. */
  async finish(): Promise<void> {
    this.#put(this.#pack.splice(0));
    this.#put(this.#packOfCopies.splice(0));
    await Promise.all(this.#puts);
    await this.#room();
  }

  async #add(pack: Blob[], blob: Omit<Blob, 'at'>): Promise<Pointer> {
    const at = this.#pointer(blob.plain, true, pack.at(-1)?.at);
    pack.push({ ...blob, at });
    if (at.position + at.bytes >= this.#limits.packBytes) this.#put(pack.splice(0));
    await this.#room();
    return at;
  }

  #pointer(plain: Uint8Array, isPack: boolean, previous?: Pointer): Pointer {
    const { folder, generation } = this.#terms;
    const id = previous?.id ?? randomUuid(this.#ports.random);
    const position = previous === undefined ? 0 : previous.position + previous.bytes;
    const bytes = plain.length + BLOB_OVERHEAD_BYTES;
    this.#bytes += bytes;
    return { folder, generation, id, position, bytes, isPack, copy: undefined, delta: undefined };
  }

  #put(blobs: Blob[]): void {
    const last = blobs.at(-1)?.at;
    if (last === undefined || this.#failure !== undefined) return;
    const [key, bytes] = [objectKey(last), last.position + last.bytes];
    const { secretId } = this.#terms;
    const soles = blobs.flatMap(({ at, kind, isSole }) => (isSole ? { at, kind } : []));
    const write = async (): Promise<void> => {
      const parts: Uint8Array[] = [];
      // Drop each blob once it is encrypted. If its plain bytes stayed referenced until the upload ends, only a full
      // garbage collection of Node's heap would free them.
      for (let blob = blobs.shift(); blob !== undefined; blob = blobs.shift())
        parts.push(...(await this.#bucket.seal(blob.kind, blob.plain, { key, position: blob.at.position, secretId })));
      const { errors } = this.#bucket.counts.put;
      await this.#bucket.put(key, parts);
      // Free the buffers only if no attempt has failed. A failed attempt may still be sending them, and would overwrite
      // the object with other bytes.
      if (this.#bucket.counts.put.errors === errors) for (const part of parts) release(part);
      if (soles.length > 0) await this.#readBack(key, soles);
    };
    const put = write()
      .catch((error: unknown) => {
        this.#failure ??= { error };
      })
      .finally(() => {
        this.#puts.delete(put);
        this.#inFlightBytes -= bytes;
      });
    this.#puts.add(put);
    this.#inFlightBytes += bytes;
  }

  async #readBack(key: string, blobs: readonly Pick<Blob, 'at' | 'kind'>[]): Promise<void> {
    const object = await this.#bucket.get(key);
    for (const { at, kind } of blobs)
      await this.#bucket.open(kind, object.subarray(at.position, at.position + at.bytes), {
        key,
        position: at.position,
      });
    release(object);
  }

  async #room(): Promise<void> {
    while (this.#inFlightBytes >= this.#limits.inFlightBytes || this.#puts.size >= PUTS_MAX)
      await Promise.race(this.#puts);
    if (this.#failure !== undefined) throw this.#failure.error;
  }
}
