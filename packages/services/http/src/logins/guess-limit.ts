/**
 * Limits wrong logins. The brokers slow down an address that guesses, and for them all callers have the address of this
 * server. So the server must stop a guesser first, and stay below the brokers' default allowance: 1 failure a second
 * for a name, and 10 for an address.
 *
 * Each failure adds a debt of time to some accounts, and time pays it.
 */
import { RecentlyUsed } from '@moldau/base';

/** Who tries a login. A token has no name, because it cannot be guessed. */
export interface Guesser {
  readonly address: string;
  readonly name: string | undefined;
}

interface Account {
  readonly key: string;
  readonly costMs: number;
  /** Failures in a row that stop nothing. */
  readonly free: number;
}

const ACCOUNTS_MAX = 20_000;
/** No user has a longer name. */
const NAME_LENGTH_MAX = 255;

export class GuessLimit {
  readonly #paidAtMs = new RecentlyUsed<string, number>({ entriesMax: ACCOUNTS_MAX });

  /** Returns the time until all these accounts allow another guess. */
  waitMs(accounts: readonly Account[], nowMs: number): number {
    const waits = accounts.map(({ key, costMs, free }) => (this.#paidAtMs.get(key) ?? 0) - nowMs - (free - 1) * costMs);
    return Math.max(0, ...waits);
  }

  charge(accounts: readonly Account[], nowMs: number): void {
    for (const { key, costMs } of accounts)
      this.#paidAtMs.set(key, Math.max(this.#paidAtMs.get(key) ?? 0, nowMs) + costMs);
  }

  /** Takes back the charge of a login that did not fail. */
  refund(accounts: readonly Account[]): void {
    for (const { key, costMs } of accounts) this.#paidAtMs.set(key, (this.#paidAtMs.get(key) ?? 0) - costMs);
  }
}

/**
 * Returns the accounts that a guess is charged to. `ofPair` limits every comparison of a password. `shared` limits only
 * the logins that the brokers have not accepted yet.
 */
export function accountsOf({
  address,
  name: given,
}: Guesser): Readonly<Record<'ofPair' | 'shared', readonly Account[]>> {
  // One machine often has a whole /64 of IPv6.
  const network = address.split(':', 4).join(':');
  const shared = [
    { key: 'all', costMs: 200, free: 40 },
    { key: `address ${network}`, costMs: 1_000, free: 20 },
  ];
  if (given === undefined) return { ofPair: [], shared };
  const name = given.slice(0, NAME_LENGTH_MAX);
  return {
    ofPair: [{ key: `pair ${network} ${name}`, costMs: 2_000, free: 5 }],
    shared: [...shared, { key: `name ${name}`, costMs: 1_000, free: 6 }],
  };
}
