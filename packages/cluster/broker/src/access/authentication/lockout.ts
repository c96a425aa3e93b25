// Each wrong password adds a debt of time: to the name at the client's address, and a tenth of it to the address as a
// whole, against one guess for many names. Time pays the debt. While it is above an allowance, the responses wait, also
// those to right passwords: otherwise a guesser would take every slow response for a rejection, and not wait for it.
//
// A name alone has no debt, so nobody can lock a user out from another address.
import { IdleTable } from '../quotas/idle-table.ts';

/** Longest wait of a response. Beyond it a password is not checked, so the debt stops growing. */
export const LOCKOUT_WAIT_MS_MAX = 5000;
/** Wrong passwords in a row that delay nothing. */
const FAILURES_FREE = 5;
const ADDRESS_SHARE = 0.1;
/** Maximum number of debts, which take at most 12 MiB. Above it the oldest is forgotten. */
const DEBTS_MAX = 20_000;

interface Guesser {
  /** The client's host, as `peerHost` returns it. */
  readonly host: string;
  /** Undefined for a bearer token, which counts only for the address. */
  readonly name: string | undefined;
}

export class Lockout {
  readonly #lockoutMs: number;
  readonly #debts: IdleTable<{ paidAtMs: number }>;

  constructor(lockoutMs: number) {
    this.#lockoutMs = lockoutMs;
    this.#debts = new IdleTable({ idleMs: (FAILURES_FREE + 1) * lockoutMs + LOCKOUT_WAIT_MS_MAX, sizeMax: DEBTS_MAX });
  }

  /** Returns how long the response to a login must wait. */
  waitMs(guesser: Guesser, nowMs: number): number {
    const paidAtMs = Math.max(...accounts(guesser).map(({ key }) => this.#debts.peek(key)?.paidAtMs ?? nowMs));
    return Math.max(0, paidAtMs - nowMs - FAILURES_FREE * this.#lockoutMs);
  }

  failed(guesser: Guesser, nowMs: number): void {
    for (const { key, share } of accounts(guesser)) {
      const debt = this.#debts.use(key, nowMs, () => ({ paidAtMs: nowMs }));
      debt.paidAtMs = Math.max(debt.paidAtMs, nowMs) + share * this.#lockoutMs;
    }
  }
}

function accounts({ host, name }: Guesser): readonly { readonly key: string; readonly share: number }[] {
  // One machine often has a whole /64 of IPv6.
  const address = host.split(':', 4).join(':');
  const ofAddress = { key: address, share: ADDRESS_SHARE };
  return name === undefined ? [ofAddress] : [ofAddress, { key: `${address} ${name}`, share: 1 }];
}
