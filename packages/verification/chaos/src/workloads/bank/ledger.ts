/** One record of a transfer: what one account gains or loses. */
export interface Posting {
  /** Name of the transfer, which both of its records have. */
  readonly transfer: string;
  readonly amount: number;
}

/**
 * Sum of all accounts, from the records that a reader has got. Consumers have no snapshot over several partitions, so
 * one record of a transfer may arrive before the other. A transfer counts when both have arrived.
 */
export class Ledger {
  readonly #half = new Map<string, number>();
  #sum: number;
  #transfers = 0;

  /** `sum`: sum of all accounts before the first transfer. */
  constructor(sum: number) {
    this.#sum = sum;
  }

  add({ transfer, amount }: Posting): void {
    const other = this.#half.get(transfer);
    if (other === undefined) {
      this.#half.set(transfer, amount);
      return;
    }
    this.#half.delete(transfer);
    this.#sum += other + amount;
    this.#transfers++;
  }

  get state(): { readonly sum: number; readonly transfers: number; readonly half: number } {
    return { sum: this.#sum, transfers: this.#transfers, half: this.#half.size };
  }
}
