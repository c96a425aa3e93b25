/**
 * The election of a partition's first leader after a recovery, from logs that can no longer grow. The surviving metadata
 * may be behind, so an acknowledged record is of one of two kinds:
 *
 * - From before that metadata: each replica in its ISR or ELR had it. One of those must be intact, and have answered.
 * - From later: some set of replicas that meets the topic's minimum had it. The replicas that are silent or not intact
 *   must be too few for such a set. One of them may have led a move, so then other silent brokers count too.
 */
import type { NodeId } from '@moldau/base';
import { brokersText, type InSyncMinimum, meetsMinimum, type Unelected } from '@moldau/metadata';
import type { SurvivingLog } from '@moldau/proto';

export interface BrokerLog extends Pick<SurvivingLog, 'endOffset' | 'epochs' | 'doubt'> {
  readonly brokerId: NodeId;
}

export interface LogVerdict {
  /** The replicas with the best log. */
  readonly best: readonly NodeId[];
  /** Why they may lack acknowledged records; undefined if they have all. */
  readonly doubt: string | undefined;
  /** The replicas that have not answered. */
  readonly silentIds: readonly NodeId[];
}

/** @param silentBrokers all registered brokers that have not answered */
export function judgeLogs(
  { state, listed, incomplete }: Unelected,
  logs: readonly BrokerLog[],
  silentBrokers: readonly NodeId[],
  minimum: InSyncMinimum,
): LogVerdict {
  const replicas = state.replicas.map(({ brokerId }) => brokerId);
  const answers = logs.filter(
    ({ brokerId, doubt }) => replicas.includes(brokerId) && !['stray', 'moved'].includes(doubt),
  );
  const isSound = ({ doubt }: BrokerLog): boolean => doubt !== 'damaged' || replicas.length === 1;
  const isIntact = (log: BrokerLog) => isSound(log) && log.doubt !== 'incomplete' && !incomplete.includes(log.brokerId);
  const intact = idsOf(answers.filter(isIntact));
  const unknown = replicas.filter((id) => !intact.includes(id));
  const silentIds = replicas.filter((id) => !idsOf(answers).includes(id));

  const ranked = (answers.some(isSound) ? answers.filter(isSound) : answers).toSorted(byEpochThenEnd);
  const whole = ranked.find((log) => ranked.every((other) => contains(log, other)));
  const first = whole ?? ranked[0];
  if (first === undefined) return { best: [], silentIds, doubt: `no log is known of ${brokersText(replicas)}` };
  const equal = ranked.filter((log) => contains(log, first) && contains(first, log));
  const best = idsOf(equal.some(isIntact) ? equal.filter(isIntact) : equal);
  const verdict = (doubt?: string): LogVerdict => ({ best, silentIds, doubt });

  const moved = logs.filter(
    (log) =>
      log.doubt === 'moved' || (log.doubt === 'stray' && byEpochThenEnd(log, first) < 0 && !contains(first, log)),
  );
  if (moved.length > 0)
    return verdict(`a move that the recovered metadata lacks is known to ${brokersText(idsOf(moved))}`);
  if (listed.length === 0) return verdict('no replica was known to be complete before the quorum was lost');
  const away = (ids: readonly NodeId[]) =>
    `acknowledged records may be only on ${brokersText(ids)}: away, or not intact`;
  if (!listed.some((id) => intact.includes(id))) return verdict(away(listed));
  if (unknown.length === 0) return verdict();
  const holders = [...new Set([...unknown, ...silentBrokers])];
  if (meetsMinimum(holders, state, minimum)) return verdict(away(holders));
  // A leader can commit records of an older epoch without writing one of its own. Only its own log shows that it led.
  return verdict(whole === undefined ? `the logs diverge, and ${brokersText(unknown)} may have led last` : undefined);
}

/** Whether `log` has every record of `other`. All records of an epoch come from one leader. */
function contains(log: BrokerLog, other: BrokerLog): boolean {
  if (other.endOffset > log.endOffset) return false;
  const epochAtEnd = ({ epochs }: BrokerLog) =>
    epochs.findLast(({ startOffset }) => startOffset < other.endOffset)?.epoch;
  const [own, theirs] = [epochAtEnd(log), epochAtEnd(other)];
  if (theirs === undefined) return true;
  return own === undefined ? theirs <= (log.epochs[0]?.epoch ?? theirs) : own === theirs;
}

function byEpochThenEnd(left: BrokerLog, right: BrokerLog): number {
  return (right.epochs.at(-1)?.epoch ?? -1) - (left.epochs.at(-1)?.epoch ?? -1) || right.endOffset - left.endOffset;
}

function idsOf(logs: readonly BrokerLog[]): NodeId[] {
  return [...new Set(logs.map(({ brokerId }) => brokerId))];
}
