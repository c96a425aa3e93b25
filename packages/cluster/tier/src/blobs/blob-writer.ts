import { type Ports, randomUuid, release } from '@moldau/base';
import type { TierLimits } from '../limits.ts';
import { BLOB_OVERHEAD_BYTES, type BlobKind, type Bucket } from './bucket.ts';
import { objectKey, type Pointer } from './object-key.ts';

/** Most concurrent puts of a writer. Their bytes alone would allow thousands of pages. */
const PUTS_MAX = 16;

/** What the keeper prescribes for new objects. */
interface WriteTerms {
  readonly store: string;
  readonly generation: number;
  readonly secretId: number;
}

interface Blob {
  readonly at: Pointer;
  readonly kind: BlobKind;
  readonly plain: Uint8Array;
}

/**
 * Writes the blobs of one round. Pointers are known at once, and valid after {@link finish}. After a failed put, all
 * methods throw its error.
 */
export class BlobWriter {
  readonly #ports: Pick<Ports, 'random'>;
  readonly #bucket: Bucket;
  readonly #terms: WriteTerms;
  readonly #limits: TierLimits;
  readonly #puts = new Set<Promise<void>>();
  readonly #pack: Blob[] = [];
  #bytes = 0;
  #inFlightBytes = 0;
  #failure: { readonly error: unknown } | undefined;

  constructor(ports: Pick<Ports, 'random'>, bucket: Bucket, terms: WriteTerms, limits: TierLimits) {
    this.#ports = ports;
    this.#bucket = bucket;
    this.#terms = terms;
    this.#limits = limits;
  }

  /** Size of all blobs so far. */
  get bytes(): number {
    return this.#bytes;
  }

  get generation(): number {
    return this.#terms.generation;
  }

  get hasFailed(): boolean {
    return this.#failure !== undefined;
  }

  /** Adds the blob to an object that it shares with others. */
  async packed(kind: BlobKind, plain: Uint8Array): Promise<Pointer> {
    const at = this.#pointer(plain, true, this.#pack.at(-1)?.at);
    this.#pack.push({ at, kind, plain });
    if (at.position + at.bytes >= this.#limits.packBytes) this.#put(this.#pack.splice(0));
    await this.#room();
    return at;
  }

  async alone(kind: BlobKind, plain: Uint8Array): Promise<Pointer> {
    const at = this.#pointer(plain, false);
    this.#put([{ at, kind, plain }]);
    await this.#room();
    return at;
  }

  /** Resolves when all blobs are stored. */
  async finish(): Promise<void> {
    this.#put(this.#pack.splice(0));
    await Promise.all(this.#puts);
    await this.#room();
  }

  #pointer(plain: Uint8Array, isPack: boolean, previous?: Pointer): Pointer {
    const { store, generation } = this.#terms;
    const id = previous?.id ?? randomUuid(this.#ports.random);
    const position = previous === undefined ? 0 : previous.position + previous.bytes;
    const bytes = plain.length + BLOB_OVERHEAD_BYTES;
    this.#bytes += bytes;
    return { store, generation, id, position, bytes, isPack };
  }

  #put(blobs: Blob[]): void {
    const last = blobs.at(-1)?.at;
    if (last === undefined || this.#failure !== undefined) return;
    const [key, bytes] = [objectKey(last), last.position + last.bytes];
    const { secretId } = this.#terms;
    const write = async (): Promise<void> => {
      const parts: Uint8Array[] = [];
      // A blob that stayed until the end of the put would wait for a full garbage collection.
      for (let blob = blobs.shift(); blob !== undefined; blob = blobs.shift())
        parts.push(...(await this.#bucket.seal(blob.kind, blob.plain, { key, position: blob.at.position, secretId })));
      const { errors } = this.#bucket.counts.put;
      await this.#bucket.put(key, parts);
      // A failed attempt may still read the parts, and would then replace the object with other bytes.
      if (this.#bucket.counts.put.errors === errors) for (const part of parts) release(part);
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

  async #room(): Promise<void> {
    while (this.#inFlightBytes >= this.#limits.inFlightBytes || this.#puts.size >= PUTS_MAX)
      await Promise.race(this.#puts);
    if (this.#failure !== undefined) throw this.#failure.error;
  }
}
