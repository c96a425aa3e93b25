import { type Command, type History, SIDES, TOPICS, type Transfer, transferText } from '../history.ts';
import { forcedAfter } from './forced.ts';

/**
 * In the end the stream application has added each entry of its input once. Only after a forced failover without a
 * consistent point may its state be ahead of that input or behind it, by entries from before the fence.
 */
export function* sumsAgree(history: History): Generator<string> {
  for (const { text, forced } of miscounts(history)) if (forced.length === 0) yield text;
}

/** The application goes on after each failover, also after a forced one. */
export function* applicationGoesOn({ refusals }: History): Generator<string> {
  for (const { side, atMs, message } of refusals) yield `${message} (${side}, ${Math.round(atMs)} ms)`;
}

/** Returns the entries that the application must still add. */
export function* unsummedTransfers(history: History): Generator<string> {
  const isPending = ({ forced, added, stored }: Miscount): boolean => added < stored && forced.length === 0;
  for (const { text } of miscounts(history).filter(isPending)) yield text;
}

interface Miscount {
  readonly text: string;
  readonly added: number;
  readonly stored: number;
  /** The failovers that may have caused it. */
  readonly forced: readonly Command[];
}

export function* miscounts(history: History): Generator<Miscount> {
  if (history.audit === undefined) return;
  const { entries, balances } = history.audit;
  for (const account of new Set([...entries.map((each) => each.account), ...balances.keys()])) {
    const own = entries.filter((each) => each.account === account);
    const { sum, transfers } = balances.get(account) ?? { sum: 0, transfers: [] };
    const wrong = history.transfers.flatMap((transfer) => {
      const added = transfers.filter((id) => id === transfer.id).length;
      const stored = own.filter((each) => each.transfer === transfer.id).length;
      if (added === stored) return [];
      const text = `${transferText(transfer)} is ${stored} times in the input of ${account}, and ${added} times in its sum`;
      return { text, added, stored, forced: forcedSince(history, transfer) };
    });
    yield* wrong;
    const due = own.reduce((total, { amount }) => total + amount, 0);
    if (wrong.length === 0 && sum !== due)
      yield {
        text: `the sum of ${account} is ${sum}, and not ${due}`,
        added: own.length,
        stored: own.length,
        forced: [],
      };
  }
}

/** The application may read an entry on either side. A command that has not ended says nothing about the point. */
function forcedSince(history: History, { atMs }: Transfer): Command[] {
  const forced = SIDES.flatMap((side) => forcedAfter(history, { side, atMs }, TOPICS.entries));
  return forced.filter(({ err }) => !err.includes('from the consistent point'));
}
