/**
 * Derives the events of a committed batch. Every controller finds the same events under the same keys. Only the one that
 * wrote the batch knows the cause; the others keep their copies in case it dies before it has passed its own on.
 */
import { getOrCreate, NO_LEADER, type NodeId } from '@moldau/base';
import {
  AffectedTopics,
  type BrokerDelta,
  type BrokerState,
  brokersText,
  type ClusterDelta,
  type ClusterImage,
  type EventKind,
  type Happening,
  isDemotedIn,
  isReassigning,
  isUncleanElection,
  type PartitionState,
  type TopicImage,
  targetReplicas,
  topicById,
} from '@moldau/metadata';
import type { DirectoryVerdict } from '@moldau/proto';

/** Why the active controller writes a batch. */
export interface BatchCause {
  readonly text: string;
  /** The broker that has asked for it. */
  readonly brokerId?: NodeId;
  /** The batch commits ISRs that a leader has proposed. That leader knows why, and records these changes itself. */
  readonly isProposal?: boolean;
}

/** A change of one partition. Equal changes of a batch become one event. */
interface Change {
  readonly kind: EventKind;
  readonly summary: string;
  readonly nodeIds: readonly NodeId[];
}

const VERDICTS: Readonly<Record<DirectoryVerdict, string>> = {
  unspecified: 'in an unknown state',
  clean: 'in order',
  'crashed-intact': 'intact after a crash',
  damaged: 'damaged',
  new: 'new and empty',
  drained: 'drained and removed',
};

/** Returns the events by a key that is unique within the batch, and that sorts each cause before its effects. */
export function batchEvents(
  image: ClusterImage,
  delta: ClusterDelta,
  cause: BatchCause | undefined,
): ReadonlyMap<string, Happening> {
  const ofBrokers = delta.brokers.flatMap((each) => brokerEvents(each, cause?.text ?? ''));
  const [first] = ofBrokers;
  // Another controller cannot tell a proposal from the other changes of ISRs that have no change of a broker as cause.
  const isProposal = cause === undefined ? first === undefined : cause.isProposal === true;
  const changes = new Map<string, { readonly happening: Happening; readonly topics: AffectedTopics }>();
  const eventsOf = (before: PartitionState, after: PartitionState): AffectedTopics[] => {
    const isMoved = !sameIds(idsOf(before), idsOf(after));
    const isRecordedByLeader = isProposal && !isMoved && before.leader === after.leader;
    const hasEnded = isReassigning(before) && !isReassigning(after);
    const all = [
      ...reassignment(before, after),
      ...(isRecordedByLeader ? [] : isrChanges(before, after)),
      ...election(image, before, after),
    ];
    return all.map(({ kind, summary, nodeIds }) => {
      const key = `${orderOf(kind)}${hasEnded ? 'e' : ''}-${nodeIds.join('.')}-${summary}`;
      return getOrCreate(changes, key, () => {
        const by = first?.nodeIds ?? (cause?.brokerId === undefined ? [] : [cause.brokerId]);
        const text = partitionCause(image, first, cause, hasEnded);
        return {
          happening: { kind, summary, cause: text, nodeIds: [...nodeIds, ...by] },
          topics: new AffectedTopics(),
        };
      }).topics;
    });
  };
  // The death of a broker changes all its partitions, but in few different ways.
  const alike = new Map<string, AffectedTopics[]>();
  for (const { before, after } of delta.partitions) {
    const topic = topicById(image, after.topicId)?.name;
    if (before === undefined || topic === undefined) continue;
    const likeness = likenessOf(before, after);
    const find = (): AffectedTopics[] => eventsOf(before, after);
    for (const topics of likeness === undefined ? find() : getOrCreate(alike, likeness, find))
      topics.add(topic, after.partition);
  }
  const sorted = [...changes].sort(([left], [right]) => (left < right ? -1 : 1));
  const all = [
    ...ofBrokers,
    ...topicEvents(delta),
    ...sorted.map(([, { happening, topics }]) => ({ ...happening, topics: topics.sorted() })),
  ];
  // A controller without the cause may leave out changes of ISRs, so the numbers count within each kind.
  const counts = new Map<string, number>();
  return new Map(
    all.map((happening) => {
      const order = orderOf(happening.kind);
      counts.set(order, (counts.get(order) ?? 0) + 1);
      return [`${order}${counts.get(order)}`, happening];
    }),
  );
}

/** Returns a text that is equal for changes with equal events; undefined if the replicas change too. */
function likenessOf(before: PartitionState, after: PartitionState): string | undefined {
  if (before.replicas !== after.replicas || isReassigning(before) || isReassigning(after)) return undefined;
  let text = `${before.leader} ${after.leader}`;
  for (const id of before.isr) text += `i${id}`;
  for (const id of before.elr) text += `e${id}`;
  for (const id of after.isr) text += `a${id}`;
  return text;
}

/** Changes of ISRs come last: only they can differ between controllers. */
function orderOf(kind: EventKind): string {
  if (kind.startsWith('broker-')) return 'b';
  if (kind.startsWith('topic-')) return 'a';
  return kind.startsWith('reassignment-') ? 'c' : kind.startsWith('leader-') ? 'e' : 'i';
}

function partitionCause(
  image: ClusterImage,
  ofBroker: Happening | undefined,
  cause: BatchCause | undefined,
  hasEnded: boolean,
): string {
  if (ofBroker !== undefined) return ofBroker.cause === '' ? '' : `${ofBroker.summary}: ${ofBroker.cause}`;
  if (cause?.isProposal !== true) return cause?.text ?? '';
  // A proposal changes more than the ISR in these three cases only.
  if (hasEnded) return 'the new replicas of the reassignment are in sync';
  const why = isDemotedIn(image, cause.brokerId ?? NO_LEADER) ? 'it is demoted' : 'its disk is nearly full, or hangs';
  return `broker ${cause.brokerId} gave up leading: ${why}`;
}

function topicEvents({ topicsDeleted, topicsCreated }: ClusterDelta): Happening[] {
  const event = (kind: EventKind, summary: string, all: readonly TopicImage[]): Happening[] => {
    const topics = new AffectedTopics();
    for (const { name, partitions } of all) for (const { partition } of partitions) topics.add(name, partition);
    return all.length === 0 ? [] : [{ kind, summary, cause: '', nodeIds: [], topics: topics.sorted() }];
  };
  const restored = topicsCreated.filter(({ partitions }) => partitions.some((each) => each.isRecoveringFromBucket));
  return [
    ...event('topic-deleted', 'the topic was deleted', topicsDeleted),
    ...event('topic-restored', 'an undelete, a fork or a restore made the topic from the bucket', restored),
  ];
}

function brokerEvents({ brokerId, before, after }: BrokerDelta, cause: string): Happening[] {
  const event = (kind: EventKind, what: string, why = cause): Happening => {
    return { kind, summary: `broker ${brokerId} ${what}`, cause: why, nodeIds: [brokerId] };
  };
  if (after === undefined) return [event('broker-unregistered', 'was unregistered')];
  if (before === undefined) return [event('broker-registered', 'joined the cluster', directoriesText(after))];
  const ended = (why: string): Happening =>
    before.shuttingDown ? event('broker-stopped', 'has stopped', why) : event('broker-fenced', 'was fenced', why);
  if (before.brokerEpoch !== after.brokerEpoch) {
    const registered = event('broker-registered', 'registered again', directoriesText(after));
    return before.fenced ? [registered] : [ended('it registered again before its session had expired'), registered];
  }
  if (before.fenced !== after.fenced) return [after.fenced ? ended(cause) : event('broker-unfenced', 'was unfenced')];
  if (before.demotion?.sinceMs !== after.demotion?.sinceMs) {
    const { demotion } = after;
    return [
      demotion
        ? event('broker-demoted', 'was demoted', demotion.evidence)
        : event('broker-reinstated', 'was reinstated'),
    ];
  }
  return after.shuttingDown && !before.shuttingDown ? [event('broker-stopping', 'is shutting down')] : [];
}

function directoriesText({ directories, offlineDirectories }: BrokerState): string {
  const offline = new Set(offlineDirectories.map(({ directoryId }) => directoryId));
  const states = directories.map(({ directoryId, verdict }) =>
    offline.has(directoryId) ? 'offline' : VERDICTS[verdict],
  );
  if (states.length === 1) return `it reports its data directory as ${states.join()}`;
  const counted = [...new Set(states)].map((state) => `${states.filter((each) => each === state).length} ${state}`);
  return `it reports its data directories: ${counted.join(', ')}`;
}

function election(image: ClusterImage, before: PartitionState, { leader }: PartitionState): Change[] {
  if (before.leader === leader) return [];
  if (leader === NO_LEADER) {
    const summary = `broker ${before.leader} stopped leading, and no replica could be elected`;
    return [{ kind: 'leader-lost', summary, nodeIds: [before.leader] }];
  }
  const hadLeader = before.leader !== NO_LEADER;
  const isUnclean = isUncleanElection(image, before, leader);
  const how = hadLeader ? ` in place of broker ${before.leader}` : isUnclean ? ', though it may lack records' : '';
  const nodeIds = hadLeader ? [leader, before.leader] : [leader];
  return [{ kind: 'leader-elected', summary: `broker ${leader} became the leader${how}`, nodeIds }];
}

function isrChanges(before: PartitionState, after: PartitionState): Change[] {
  const left = before.isr.filter((id) => !after.isr.includes(id));
  const joined = after.isr.filter((id) => !before.isr.includes(id));
  return [
    ...left.map((id): Change => ({ kind: 'isr-shrunk', summary: `broker ${id} left the ISR`, nodeIds: [id] })),
    ...joined.map((id): Change => ({ kind: 'isr-expanded', summary: `broker ${id} joined the ISR`, nodeIds: [id] })),
  ];
}

function reassignment(before: PartitionState, after: PartitionState): Change[] {
  const targetOf = (state: PartitionState): NodeId[] => targetReplicas(state).map(({ brokerId }) => brokerId);
  const isSameTarget = sameIds(targetOf(before), targetOf(after));
  if (isReassigning(after)) {
    if (isSameTarget) return [];
    const { addingReplicas: adding, removingReplicas: removing } = after;
    const summary = `a reassignment began${movesText({ adding, removing })}`;
    return [{ kind: 'reassignment-started', summary, nodeIds: [...adding, ...removing] }];
  }
  if (isSameTarget && !isReassigning(before)) return [];
  const origin = idsOf(before).filter((id) => !before.addingReplicas.includes(id));
  const adding = idsOf(after).filter((id) => !origin.includes(id));
  const removing = origin.filter((id) => !idsOf(after).includes(id));
  if (adding.length + removing.length > 0) {
    const summary = `a reassignment was completed${movesText({ adding, removing })}`;
    return [{ kind: 'reassignment-ended', summary, nodeIds: [...adding, ...removing] }];
  }
  const summary = isReassigning(before) ? 'a reassignment was cancelled' : 'the order of the replicas was changed';
  return [{ kind: 'reassignment-ended', summary, nodeIds: [...before.addingReplicas, ...before.removingReplicas] }];
}

function movesText({ adding, removing }: Record<'adding' | 'removing', readonly NodeId[]>): string {
  const part = (word: string, ids: readonly NodeId[]): string =>
    ids.length === 0 ? '' : `, ${word} ${brokersText([...ids].sort((left, right) => left - right))}`;
  return `${part('adding', adding)}${part('removing', removing)}`;
}

function idsOf({ replicas }: PartitionState): NodeId[] {
  return replicas.map(({ brokerId }) => brokerId);
}

function sameIds(left: readonly NodeId[], right: readonly NodeId[]): boolean {
  return left.length === right.length && left.every((id, index) => id === right[index]);
}
