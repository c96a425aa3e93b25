import { randomFillSync } from 'node:crypto';
import type { Random } from '@moldau/base';

/** Numbers fetched by one call of the system's generator. A call for each number would take a microsecond. */
const POOL_SIZE = 1024;
/** Requests up to this size come from the pool. A new partition needs an id of 16 bytes for each replica. */
const POOLED_BYTES_MAX = 16;

/** The cryptographic random generator of the system. */
export class NodeRandom implements Random {
  readonly #pool = new Uint32Array(POOL_SIZE);
  #used = POOL_SIZE;

  uint32(): number {
    if (this.#used === POOL_SIZE) {
      randomFillSync(this.#pool);
      this.#used = 0;
    }
    return this.#pool[this.#used++] as number;
  }

  bytes(count: number): Uint8Array {
    const bytes = new Uint8Array(count);
    if (count > POOLED_BYTES_MAX) return randomFillSync(bytes);
    for (let index = 0; index < count; index++) bytes[index] = this.uint32();
    return bytes;
  }
}
