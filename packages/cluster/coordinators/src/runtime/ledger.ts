/** The bytes that each key holds, and their sum. */
export class Ledger {
  readonly #byKey = new Map<string, number>();
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  set(key: string, bytes: number): void {
    this.#bytes += bytes - (this.#byKey.get(key) ?? 0);
    if (bytes === 0) this.#byKey.delete(key);
    else this.#byKey.set(key, bytes);
  }

  clear(): void {
    this.#byKey.clear();
    this.#bytes = 0;
  }
}
