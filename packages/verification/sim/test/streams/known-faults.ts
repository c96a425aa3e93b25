/** Cases in which the library is known to differ from the batch. docs/reference/guarantees.md lists them. */
import type { Case } from './cases.ts';

interface KnownFault {
  readonly name: string;
  readonly mayShow: (of: Case) => boolean;
  /** A case that shows it. When that case passes, remove the fault here and from the page. */
  readonly seed: number;
}

export const KNOWN_FAULTS: readonly KnownFault[] = [
  { name: 'a live stream does not wait for a table whose producer lags', mayShow: hasLaggingTable, seed: 962 },
];

function hasLaggingTable({ inputs, isLive }: Case): boolean {
  let streamMs = 0;
  for (const { timeMs, isAhead, isJoined } of isLive ? inputs : []) {
    if (!isJoined) streamMs = Math.max(streamMs, isAhead ? 0 : timeMs);
    else if (timeMs <= streamMs) return true;
  }
  return false;
}
