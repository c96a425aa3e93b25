/**
 * Explains why a group is late. A committed offset is only a lower bound: a consumer may hang at a later record, or in
 * another partition. So a cause names a record only if the consumer has reported it, or if no other record waits for
 * that consumer.
 */
import { durationText, shortened } from '@moldau/base';
import type { ActiveMember } from '@moldau/coordinators';
import type { ClusterProblem, ProblemRecord } from '@moldau/proto';
import type { GroupFacts, Late } from './group-facts.ts';
import { timeSpentWords } from './time-spent.ts';

/**
 * Rebalances are named as the cause of a group's lag if it has had this many within `REBALANCE_WINDOW_MS` without
 * progress.
 */
const REBALANCES_MIN = 3;
const REBALANCE_WINDOW_MS = 1_200_000;
/**
 * Time that a consumer must spend on one record before that record is named as the cause of the group's lag. Half of
 * the group's `normal.wait.ms` is used if that is shorter.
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
    return { cause: `partition ${place} has no leader`, nextStep: 'start the brokers that have its replicas' };
  const explained = reportedRecord(facts, stalled) ?? repeatedRebalances(facts, worst);
  if (explained !== undefined) return explained;
  if (members.length === 0) {
    const nextStep = `start its consumers, or delete the group with \`moldau group delete GROUP\` if it is no longer used; ${IF_NORMAL}`;
    if (emptyMs !== undefined)
      return { cause: `no consumer runs: the last one left at least ${durationText(emptyMs)} ago`, nextStep };
    // A group that no consumer has joined gets only a warning, because somebody may just have set its offsets by hand.
    return { cause: 'no consumer has joined it, and none commits new offsets', nextStep, isWarning: true };
  }
  const holder = members.find((member) => holds(member, worst));
  if (holder === undefined) {
    const cause = isRebalancing
      ? 'the group is still rebalancing'
      : `partition ${place} is not known to be assigned to any consumer`;
    return { cause, nextStep: 'look in the logs of its consumers, and restart the one that hangs' };
  }
  if (position.isAssumed === true) {
    const cause = `${memberText(holder)} is assigned partition ${place}, and has never committed an offset for it`;
    const nextStep =
      "look in that consumer's log; if it commits nothing on purpose, run `moldau group config set GROUP normal.wait.ms=-1`";
    return { cause, nextStep, isWarning: true };
  }
  const record = onlyRecord(facts, holder, worst);
  const stands = `${memberText(holder)} is assigned partition ${place}, and commits no new offsets for it`;
  if (record === undefined) {
    const spent = timeSpentWords(holder.timeSpent);
    const known = spent
      ? `it spends ${spent.shares}`
      : 'the brokers cannot tell whether it is stuck at a particular record';
    const cause = `${stands}; ${known}`;
    return {
      cause,
      nextStep: `check that consumer's log for errors, or for a call that does not return; ${IF_NORMAL}`,
    };
  }
  const cause = `${stands}; the record at offset ${record.offset} is the only one that this consumer has left to process`;
  return { cause, nextStep: `look at that record and in the consumer's log; ${IF_NORMAL}`, record };
}

/**
 * Returns the cause and the next step for a group that moves too slowly, from the consumer of its worst partition.
 *
 * @param pace what the brokers see by themselves
 */
export function whyBehind(facts: GroupFacts, worst: Late, pace: string): Explanation {
  const explained = repeatedRebalances(facts, worst);
  if (explained !== undefined) return explained;
  const holder = facts.activity.members.find((member) => holds(member, worst));
  const spent = timeSpentWords(holder?.timeSpent);
  if (holder !== undefined && spent !== undefined)
    return {
      cause: `${pace}; ${memberText(holder)} spends ${spent.shares}`,
      nextStep: `${spent.advice}; ${IF_NORMAL}`,
    };
  return {
    cause: `${pace}; the brokers have no report of where its time goes, which only Moldau's client sends`,
    nextStep: `make its consumers faster, or add some, up to one for each partition; ${IF_NORMAL}`,
  };
}

/** Returns an explanation if the group has rebalanced again and again while it was late. */
function repeatedRebalances({ rebalances, wallMs, activity }: GroupFacts, { verdict }: Late): Explanation | undefined {
  const windowMs = Math.min(verdict.forMs, REBALANCE_WINDOW_MS);
  const during = rebalances.filter(({ timeMs }) => Math.abs(wallMs - timeMs) <= windowMs);
  const [first, last] = [during[0], during.at(-1)];
  if (first === undefined || last === undefined || during.length < REBALANCES_MIN) return undefined;
  // Ignore a burst of rebalances that is over. Consumers that start or stop together cause such a burst.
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
      cause: `${memberText(member)} is assigned partition ${topic}/${partition}, and does not get past offset ${offset}`,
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
      // Records may also wait in a partition without a committed offset, because it is unknown where the consumer
      // began.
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
