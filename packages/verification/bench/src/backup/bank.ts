import { setTimeout as delay } from 'node:timers/promises';
import { Ledger, postingOf, readBack, Teller } from '@moldau/chaos';
import type { Client } from '@moldau/client';
import { DevError } from '@moldau/local-cluster';

export const ACCOUNTS = 'accounts';
export const OPENING_SUM = 1_000_000;

const TELLERS = ['teller-1', 'teller-2', 'teller-3', 'teller-4'];
const TRANSFER_MS = 40;
const STALL_MS_MAX = 60_000;

export interface Audit {
  readonly sum: number;
  readonly transfers: number;
  /** Transfers with only one of their two records. */
  readonly half: number;
  /** Unix time at which the oldest missing transfer was acknowledged. Infinity if none is missing. */
  readonly lostFromMs: number;
}

/** Tellers that transfer money in transactions, and abort each fifth with a wrong amount. */
export class Bank {
  /** Unix times of the acknowledged transfers, in order. */
  readonly #acknowledged = new Map<string, number>();
  readonly #tellers: readonly Teller[];

  constructor(client: Client, signal: AbortSignal) {
    this.#tellers = TELLERS.map(
      (name) =>
        new Teller(client, {
          name,
          topic: ACCOUNTS,
          accounts: 25,
          intervalMs: TRANSFER_MS,
          signal,
          onSettled: ([first]) => {
            if (first?.outcome.kind === 'acknowledged') this.#acknowledged.set(`${name} ${first.sequence}`, Date.now());
          },
        }),
    );
  }

  async untilMore(transfers: number): Promise<void> {
    const count = this.#acknowledged.size + transfers;
    for (const endMs = performance.now() + STALL_MS_MAX; this.#acknowledged.size < count; await delay(10))
      if (performance.now() > endMs) throw new DevError(`${transfers} transfers took over ${STALL_MS_MAX} ms`);
  }

  async finish(): Promise<void> {
    await Promise.all(this.#tellers.map((teller) => teller.finish()));
  }

  /** Compares the committed records of a cluster with what the tellers were told. */
  async audit(client: Client): Promise<Audit> {
    const ledger = new Ledger(OPENING_SUM);
    const missing = new Map(this.#acknowledged);
    await readBack(client, ACCOUNTS, (_, message) => {
      const posting = postingOf(message);
      ledger.add(posting);
      missing.delete(posting.transfer);
    });
    const [lostFromMs = Infinity] = missing.values();
    return { ...ledger.state, lostFromMs };
  }
}
