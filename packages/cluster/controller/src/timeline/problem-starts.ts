import { getOrCreate, type NodeId, type PartitionId, type TopicId } from '@moldau/base';
import {
  type ClusterDelta,
  type ClusterImage,
  EMPTY_IMAGE,
  inSyncMinimum,
  type PartitionProblem,
  partitionProblems,
  topicById,
} from '@moldau/metadata';
import { ProblemStart } from '@moldau/proto';

/** A list in place of a map, because all partitions of a cluster may have one. */
type Starts = readonly { readonly kind: PartitionProblem; readonly sinceMs: number }[];

/**
 * Knows since when brokers are fenced and partitions lack a leader or replicas. The times are those of the batches, so
 * all controllers agree, and a restart finds them again in the log. A problem that a snapshot contains has no start.
 */
export class ProblemStarts {
  readonly #fenced = new Map<NodeId, number>();
  readonly #topics = new Map<TopicId, Map<PartitionId, Starts>>();
  #image: ClusterImage = EMPTY_IMAGE;

  restart(image: ClusterImage): void {
    this.#fenced.clear();
    this.#topics.clear();
    this.#image = image;
  }

  applied(image: ClusterImage, delta: ClusterDelta, timeMs: number): void {
    for (const { brokerId, before, after } of delta.brokers) {
      if (after?.fenced !== true) this.#fenced.delete(brokerId);
      else if (before?.fenced !== true) this.#fenced.set(brokerId, timeMs);
    }
    for (const { topicId } of delta.topicsDeleted) this.#topics.delete(topicId);
    const changed = new Map<TopicId, PartitionId[]>();
    for (const { after } of delta.partitions) getOrCreate(changed, after.topicId, () => []).push(after.partition);
    // A higher minimum can put partitions below it that already lack a replica.
    for (const [topicId, partitions] of delta.configs.length > 0 ? this.#topics : [])
      changed.set(topicId, [...(changed.get(topicId) ?? []), ...partitions.keys()]);
    for (const [topicId, partitions] of changed) this.#judge(image, topicId, partitions, timeMs);
    this.#image = image;
  }

  list(): ProblemStart[] {
    const all = [...this.#fenced].map(([brokerId, sinceMs]) =>
      ProblemStart.create({ kind: 'broker-fenced', brokerId, sinceMs }),
    );
    for (const [topicId, partitions] of this.#topics) {
      const alike = new Map<string, ProblemStart & { readonly partitions: PartitionId[] }>();
      for (const [partition, starts] of partitions) {
        for (const { kind, sinceMs } of starts) {
          const create = () => ({ kind, sinceMs, topicId, brokerId: 0, partitions: [] });
          getOrCreate(alike, `${kind} ${sinceMs}`, create).partitions.push(partition);
        }
      }
      for (const each of alike.values()) all.push(each);
    }
    return all;
  }

  #judge(image: ClusterImage, topicId: TopicId, partitions: readonly PartitionId[], timeMs: number): void {
    const [before, after] = [problemsIn(this.#image, topicId), problemsIn(image, topicId)];
    const known = this.#topics.get(topicId) ?? new Map<PartitionId, Starts>();
    // Neighbours mostly have the same problems, and then share one list.
    let last: Starts = [];
    for (const partition of partitions) {
      const starts: Starts[number][] = [];
      for (const kind of after(partition)) {
        const isOld = before(partition).includes(kind);
        const start = isOld ? known.get(partition)?.find((each) => each.kind === kind) : { kind, sinceMs: timeMs };
        if (start !== undefined) starts.push(start);
      }
      if (!sameStarts(starts, last)) last = starts;
      if (starts.length > 0) known.set(partition, last);
      else known.delete(partition);
    }
    if (known.size > 0) this.#topics.set(topicId, known);
    else this.#topics.delete(topicId);
  }
}

function sameStarts(left: Starts, right: Starts): boolean {
  const isSame = ({ kind, sinceMs }: Starts[number], index: number): boolean =>
    right[index]?.kind === kind && right[index].sinceMs === sinceMs;
  return left.length === right.length && left.every(isSame);
}

function problemsIn(image: ClusterImage, topicId: TopicId): (partition: PartitionId) => readonly PartitionProblem[] {
  const topic = topicById(image, topicId);
  if (topic === undefined) return () => [];
  const minimum = inSyncMinimum(image, topic.name);
  return (partition) => {
    const state = topic.partitions[partition];
    return state === undefined ? [] : partitionProblems(state, minimum);
  };
}
