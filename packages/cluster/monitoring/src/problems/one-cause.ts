/**
 * Merges problems that have the same cause. It runs after the ACL checks, so a caller who may not see a cause still
 * sees its effect.
 */
import { getOrCreate } from '@moldau/base';
import { brokersText, bySeverity, firstPartitions } from '@moldau/metadata';
import type { ClusterProblem, MergedReport, ProblemSubject } from '@moldau/proto';

const AFFECTED_MAX = 100;
const STOPPED: readonly string[] = ['task-failed', 'worker-silent', 'task-waiting'];

/** Whether the problem is a group's loss of records. It is shown beside the reason why the group does not read. */
export function isLoss({ kind }: ClusterProblem): boolean {
  return kind === 'group-lost-records' || kind === 'group-at-risk';
}

/** The problems of partitions whose replicas on `nodeIds` are not in sync. */
const BEHIND: readonly string[] = ['under-replicated', 'below-min-isr'];

/**
 * Lets the problems of replicas on full disks point to those disks. The metadata only tells how each replica left its ISR.
 * They are not dropped, because they name the partitions that are at risk.
 */
export function blamingFullDisks(problems: readonly ClusterProblem[]): ClusterProblem[] {
  const fullIds = problems.flatMap(({ kind, isWarning, nodeIds }) =>
    kind === 'disk-filling' && !isWarning ? nodeIds : [],
  );
  return problems.map((problem) => {
    const { kind, nodeIds } = problem;
    if (!BEHIND.includes(kind) || nodeIds.length === 0 || !nodeIds.every((id) => fullIds.includes(id))) return problem;
    const nextStep = `see what fills it: moldau why broker ${nodeIds[0]}`;
    return { ...problem, cause: `a disk of ${brokersText(nodeIds)} is full`, nextStep };
  });
}

/** Drops each problem that another one causes, and adds its subject to the `affected` list of that cause. */
export function withoutEffects(
  problems: readonly ClusterProblem[],
  reports: readonly MergedReport[],
): ClusterProblem[] {
  const owners = new Map(
    reports.flatMap(({ kind, work }) => (work ? [[work.groupId, { kind, name: work.name }]] : [])),
  );
  const ownerOf = ({ subject }: ClusterProblem): ProblemSubject | undefined =>
    subject?.kind === 'group' ? owners.get(subject.name) : undefined;
  const stopped = new Map(
    problems.filter(({ kind }) => STOPPED.includes(kind)).map((each) => [keyOf(each.subject), each]),
  );
  const blocks = new Map<string, ClusterProblem>();
  for (const each of problems) {
    if (each.kind !== 'offline' && each.subject?.kind !== 'transaction') continue;
    for (const place of placesOf(each)) blocks.set(`${each.kind} ${place}`, each);
  }
  const fullQueues = new Map(problems.filter(({ kind }) => kind === 'queue-full').map((each) => [queueOf(each), each]));
  const demotions = new Map(
    problems.filter(({ kind }) => kind === 'broker-demoted').map((each) => [keyOf(each.subject), each]),
  );
  const causeOf = (problem: ClusterProblem): ClusterProblem | undefined => {
    const { kind, subject, record } = problem;
    if (kind === 'mirror-behind') return stopped.get(keyOf(subject));
    if (kind === 'queue-aging') return fullQueues.get(queueOf(problem));
    // The partitions that a demoted broker rejects have other leaders, of which it has not heard.
    if (kind === 'broker-out-of-touch' && problem.topics.length > 0) return demotions.get(keyOf(subject));
    if (subject?.kind !== 'group' || isLoss(problem)) return undefined;
    // Blame an offline partition or an open transaction only if the group is not known to hang at a particular record.
    const places = record === undefined && kind !== 'group-behind' ? placesOf(problem) : [];
    const blockKind = kind === 'transaction-hanging' ? kind : 'offline';
    const block = places.map((place) => blocks.get(`${blockKind} ${place}`)).find((each) => each !== undefined);
    return stopped.get(keyOf(ownerOf(problem))) ?? block ?? (kind === blockKind ? ofTopic(problem) : undefined);
  };
  const affected = new Map<ClusterProblem, ProblemSubject[]>();
  for (const problem of problems) {
    const subjects = [problem.subject, ownerOf(problem)].filter((each) => each !== undefined);
    getOrCreate(affected, causeOf(problem) ?? problem, () => []).push(...subjects);
  }
  return [...affected].map(([problem, all]) => {
    const others = all.filter((each) => keyOf(each) !== keyOf(problem.subject));
    // Turn a warning into an error if an open transaction has stopped a consumer group, or if the jobs of a full queue
    // are overdue.
    const stops =
      problem.kind === 'queue-full' ? all.length > 1 : problem.kind === 'transaction-hanging' && others.length > 0;
    const isWarning = problem.isWarning && !stops;
    return { ...problem, affected: others, isWarning };
  });
}

/**
 * Turns the problem of a group that waits behind an open transaction into a problem of the topic. It is used if the
 * caller may not see the transaction, or the transaction is not reported yet.
 */
function ofTopic(problem: ClusterProblem): ClusterProblem {
  return { ...problem, subject: { kind: 'topic', name: problem.topics[0]?.topic ?? '' } };
}

function queueOf({ subject, topics }: ClusterProblem): string {
  return `${topics[0]?.topic} ${subject?.name}`;
}

function placesOf({ topics }: ClusterProblem): string[] {
  return topics.flatMap(({ topic, partitions }) => partitions.map((partition) => `${topic}/${partition}`));
}

/** The problems of a queue that the leader of each partition reports. */
const OF_LEADERS: readonly string[] = ['queue-full', 'queue-refusing', 'queue-holding'];

/**
 * Joins the problems that a group, a transaction or a topic has in several partitions. The texts are those of the most
 * severe one.
 */
export function joined(problems: readonly ClusterProblem[]): ClusterProblem[] {
  const alike = new Map<unknown, { readonly worst: ClusterProblem; readonly all: ClusterProblem[] }>();
  for (const each of [...problems].sort(bySeverity)) {
    const isJoined = each.subject?.kind === 'group' || each.subject?.kind === 'transaction';
    // Also join the problems of one kind about one topic or one queue, because each leader reports only its own
    // partitions.
    const alone = BEHIND.includes(each.kind) ? `${each.summary}\n${each.cause}` : each;
    const own =
      each.subject?.kind === 'topic' || OF_LEADERS.includes(each.kind) ? `${each.kind} ${each.subject?.name}` : alone;
    getOrCreate(alike, isJoined ? `${isLoss(each) ? each.kind : ''} ${keyOf(each.subject)}` : own, () => ({
      worst: each,
      all: [],
    })).all.push(each);
  }
  const whole = [...alike.values()].map(({ worst, all }): ClusterProblem => {
    const numbers = new Map<string, readonly number[]>();
    for (const { topic, partitions } of all.flatMap((each) => each.topics))
      numbers.set(topic, [...new Set([...(numbers.get(topic) ?? []), ...partitions])]);
    const topics = [...numbers].map(([topic, partitions]) => ({ topic, partitions }));
    const first = firstPartitions(topics);
    const affected = new Map(all.flatMap((each) => each.affected).map((each) => [keyOf(each), each]));
    const [only, other] = topics;
    return {
      // Prefer the texts of a problem that names a record. A consumer that hangs at one record stalls in its other
      // topics too.
      ...(all.find(({ kind, record }) => kind === worst.kind && record !== undefined) ?? worst),
      // Keep the original list of topics if it names no partitions, as in problems of queues and dead letters.
      ...(first.partitionCount > 0 && first),
      subject: worst.subject ?? (only && !other ? { kind: 'topic', name: only.topic } : undefined),
      affected: [...affected.values()].slice(0, AFFECTED_MAX),
    };
  });
  return whole.sort(bySeverity);
}

export function keyOf(subject: ProblemSubject | undefined): string {
  return `${subject?.kind} ${subject?.name}`;
}
