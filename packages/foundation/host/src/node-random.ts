import { randomFillSync } from 'node:crypto';
import type { Random } from '@moldau/base';

/** Bytes fetched by one call of the system's generator. A call for each number would take a microsecond. */
const POOL_BYTES = 4096;

/** The cryptographic random generator of the system. */
export class NodeRandom implements Random {
  readonly #pool = new DataView(new ArrayBuffer(POOL_BYTES));
  #used = POOL_BYTES;

  uint32(): number {
    if (this.#used === POOL_BYTES) {
      randomFillSync(this.#pool);
      this.#used = 0;
    }
    const value = this.#pool.getUint32(this.#used);
    this.#used += 4;
    return value;
  }

  bytes(count: number): Uint8Array {
    return randomFillSync(new Uint8Array(count));
  }
}
