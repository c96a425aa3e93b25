import { type Command, commandText, type History, TOPICS, type Transfer, transferText } from '../history.ts';
import { forcedAfter } from './forced.ts';

const WARNING = /may be split|unknown which further transactions are split/;

/**
 * In the end each transfer is whole or absent, so the accounts sum to zero. Only a forced failover loses one that was
 * acknowledged. It may also split one, and its command then warns of that.
 */
export function* transfersAreWhole(history: History): Generator<string> {
  for (const { transfer, found, forced } of brokenTransfers(history)) {
    const isExcused = found === 'absent' ? forced.length > 0 : found === 'split' && forced.some(mayHaveWarned);
    if (!isExcused) yield [`${transferText(transfer)} is ${found}`, ...forced.map(commandText)].join(', after ');
  }
}

interface BrokenTransfer {
  readonly transfer: Transfer;
  readonly found: 'absent' | 'split' | 'wrong';
  /** The failovers that may have caused it. */
  readonly forced: readonly Command[];
}

export function* brokenTransfers(history: History): Generator<BrokenTransfer> {
  if (history.audit === undefined) return;
  const stored = Map.groupBy(history.audit.entries, ({ transfer }) => transfer);
  for (const transfer of history.transfers) {
    const entries = stored.get(transfer.id) ?? [];
    const isWhole = entries.length === 2 && entries.reduce((sum, { amount }) => sum + amount, 0) === 0;
    if (isWhole || (entries.length === 0 && !transfer.isAcknowledged)) continue;
    const found = (['absent', 'split'] as const)[entries.length] ?? 'wrong';
    yield { transfer, found, forced: forcedAfter(history, transfer, TOPICS.entries) };
  }
}

/** A copier finishes the failover of a command that has not, and prints nothing. */
function mayHaveWarned({ code, err }: Command): boolean {
  return code !== 0 || WARNING.test(err);
}
