/**
 * Explains why a group is late. A committed offset is only a lower bound: a consumer may hang at a later record, or in
 * another partition. So a cause names a record only if the consumer has reported it, or if no other record waits for
 * that consumer.
 */
import { durationText, shortened } from '@moldau/base';
import type { ActiveMember } from '@moldau/coordinators';
import type { ClusterProblem, ProblemRecord } from '@moldau/proto';
import type { GroupFacts, Late } from './group-facts.ts';

/** Rebalances count as the cause if a group has had this many within the window below, and made no progress. */
const REBALANCES_MIN = 3;
const REBALANCE_WINDOW_MS = 1_200_000;
/**
 * Time in a handler after which a record counts as the cause. Half of the group's `normal.wait.ms` applies if that is
 * shorter.
 */
const STUCK_MS = 60_000;
export const IF_NORMAL =
  'if this is normal, allow a longer wait with `moldau group config set GROUP normal.wait.ms=MS`';

type Explanation = Pick<ClusterProblem, 'cause' | 'nextStep'> & Partial<ClusterProblem>;

/**
 * Returns the cause and the next step for a group that makes no progress.
 *
 * @param stalled the partitions of one topic in which its offsets do not move, the worst first
 */
export function whyStalled(facts: GroupFacts, stalled: readonly [Late, ...Late[]]): Explanation {
  const { members, emptyMs, isRebalancing } = facts.activity;
  const [worst] = stalled;
  const { topic, position } = worst;
  const place = `${topic}/${position.partition}`;
  if (!facts.hasLeader(topic, position.partition))
    return { cause: `no broker serves ${place}`, nextStep: 'start the brokers that have its copies' };
  const explained = reportedRecord(facts, stalled) ?? repeatedRebalances(facts, worst);
  if (explained !== undefined) return explained;
  if (members.length === 0) {
    const nextStep = `start its consumers, or delete the group with \`moldau group delete GROUP\` if it is no longer used; ${IF_NORMAL}`;
    if (emptyMs !== undefined)
      return { cause: `no consumer runs: the last one left ${durationText(emptyMs)} ago`, nextStep };
    // This is only a warning, because somebody may just have set the offsets by hand.
    return { cause: 'no consumer has joined it, and none commits new offsets', nextStep, isWarning: true };
  }
  const holder = members.find((member) => holds(member, worst));
  if (holder === undefined) {
    const cause = isRebalancing
      ? 'its consumers are still dividing the partitions'
      : `no consumer is known to hold ${place}`;
    return { cause, nextStep: 'look in the logs of its consumers, and restart the one that hangs' };
  }
  if (position.isAssumed === true) {
    const cause = `${memberText(holder)} holds ${place}, and has never committed an offset there`;
    const nextStep =
      "look in that consumer's log; if it commits nothing on purpose, run `moldau group config set GROUP normal.wait.ms=-1`";
    return { cause, nextStep, isWarning: true };
  }
  const record = onlyRecord(facts, holder, worst);
  const stands = `${memberText(holder)} holds ${place}, and commits nothing there`;
  if (record === undefined) {
    const cause = `${stands}; the brokers do not know whether a record stops it, or which`;
    return { cause, nextStep: `look in that consumer's log for what it waits for or fails at; ${IF_NORMAL}` };
  }
  const cause = `${stands}; only the record at offset ${record.offset} waits for it`;
  return { cause, nextStep: `look at that record and in the consumer's log; ${IF_NORMAL}`, record };
}

/** Returns an explanation if the group has rebalanced again and again while it was late. */
export function repeatedRebalances(
  { rebalances, wallMs, activity }: GroupFacts,
  { verdict }: Late,
): Explanation | undefined {
  const during = rebalances.filter(({ timeMs }) => timeMs >= wallMs - Math.min(verdict.forMs, REBALANCE_WINDOW_MS));
  const [first, last] = [during[0], during.at(-1)];
  if (first === undefined || last === undefined || during.length < REBALANCES_MIN) return undefined;
  // Consumers that start or stop together cause one burst of rebalances. A burst that is over explains nothing.
  if (Math.max(wallMs - last.timeMs, activity.emptyMs ?? 0) > last.timeMs - first.timeMs) return undefined;
  return {
    cause: `its consumers keep joining and leaving, ${during.length} times lately; the last time, ${last.cause}`,
    nextStep: 'look in their logs for crashes, and for records that take longer than their timeouts allow',
  };
}

/** Returns an explanation if a consumer has reported in its heartbeats that it is stuck at a record. */
function reportedRecord({ activity, normalMs }: GroupFacts, stalled: readonly Late[]): Explanation | undefined {
  for (const member of activity.members) {
    if (member.stuckAt === undefined || member.stuckAt.forMs < Math.min(STUCK_MS, normalMs / 2)) continue;
    const { topic, partition, offset } = member.stuckAt;
    const late = stalled.find((each) => each.topic === topic && each.position.partition === partition);
    if (late === undefined || !holds(member, late)) continue;
    return {
      cause: `${memberText(member)} holds ${topic}/${partition}, and does not get past offset ${offset}`,
      nextStep: `look at that record and in the consumer's log, then fix the consumer, or move the group past the record with \`moldau group seek\`; ${IF_NORMAL}`,
      record: { topic, partition, offset },
    };
  }
  return undefined;
}

/** Returns the record that waits for this consumer, if there is exactly one in all of its partitions. */
function onlyRecord(
  { topics }: GroupFacts,
  holder: ActiveMember,
  { topic, position, seen }: Late,
): ProblemRecord | undefined {
  const { partition, backlog } = position;
  if (backlog?.records !== 1 || !seen.waiting.isExact) return undefined;
  const isAlone = (holder.topics ?? []).every((held) => {
    const known = new Map(topics.get(held.topic)?.map((each) => [each.partition, each]));
    return held.partitions.every((number) => {
      const other = known.get(number);
      // Without a commit, it is unknown where the consumer has begun.
      return other === position || (other?.lag === 0 && (other.isAssumed !== true || other.offset === 0));
    });
  });
  return isAlone ? { topic, partition, offset: backlog.firstOffset } : undefined;
}

function holds({ topics }: ActiveMember, { topic, position }: Late): boolean {
  return topics?.some((each) => each.topic === topic && each.partitions.includes(position.partition)) === true;
}

function memberText({ clientId, clientHost }: ActiveMember): string {
  return `consumer ${shortened(clientId)} on ${clientHost.replace(/^\//, '')}`;
}
