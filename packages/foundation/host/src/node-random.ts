import { randomFillSync } from 'node:crypto';
import type { Random } from '@moldau/base';

/** Numbers fetched by one call of the system's generator. A call for each number would take a microsecond. */
const POOL_SIZE = 1024;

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
    return randomFillSync(new Uint8Array(count));
  }
}
