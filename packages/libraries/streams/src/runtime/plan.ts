import { getOrCreate, present } from '@moldau/base';
import type { LetterTopic } from '@moldau/client';
import type { TaskLayout } from '../assignment/user-data.ts';
import type { TaskHost } from '../task/task.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import { partitionCounts } from '../topology/partition-counts.ts';
import type { Subtopology, Topology } from '../topology/topology.ts';

/** A topic as it is in the cluster. */
export interface KnownTopic {
  readonly topicId: string;
  readonly partitionCount: number;
  /** How long tombstones are kept, in ms. Known only for topics that are copied into stores. */
  readonly tombstoneMs?: number | undefined;
}

/** The names of an application's topics in the cluster. */
export class TopicNames {
  readonly #applicationId: string;

  constructor(applicationId: string) {
    this.#applicationId = applicationId;
  }

  get manifest(): string {
    return `${this.#applicationId}-topology`;
  }

  get letters(): string {
    return `${this.#applicationId}-dead-letters`;
  }

  of({ name, isInternal }: TopicRef): string {
    return isInternal ? `${this.#applicationId}-${name}` : name;
  }

  changelog(store: string): string {
    return `${this.#applicationId}-${store}-changelog`;
  }
}

/** A topology with its topics, as they were at the start of the instance. */
export interface Plan {
  readonly topology: Topology;
  readonly names: TopicNames;
  readonly layout: readonly TaskLayout[];
  readonly revision: number;
  readonly letterTopic: Pick<LetterTopic, 'name' | 'admit'>;
  /** What all tasks need to read and write the topics of the user. */
  readonly codecs: Pick<TaskHost, 'sinkCodecs' | 'warnOfFrame'>;
  topic(name: string): KnownTopic;
  /** Returns the number of partitions that a source had when the application began to read it. */
  firstPartitionCount(name: string): number;
  /** Returns the topics whose records reach a store. */
  inputsOf(store: string): readonly string[];
  /** Whether the state may be older than the first offsets of a source. */
  isNewInput(name: string): boolean;
  /** Returns the Unix time at which a source was found to be created again, if it was. */
  recreatedAtMs(name: string): number | undefined;
  /** Returns the id with which local state remembers the topic that it is a copy of. */
  logId(name: string): string;
}

/** A topic that the application creates. */
export interface InternalTopic {
  readonly name: string;
  readonly partitionCount: number;
  readonly isCompacted: boolean;
}

/**
 * Returns the internal topics that a topology needs. A repartition topic that exists keeps its number of partitions,
 * also when the topics before it have grown.
 *
 * @throws TopologyError
 */
export function internalTopics(
  topology: Topology,
  names: TopicNames,
  existing: ReadonlyMap<string, KnownTopic>,
): readonly InternalTopic[] {
  const refs = new Map<string, TopicRef>();
  const pin = (ref: TopicRef): TopicRef =>
    getOrCreate(refs, names.of(ref), () =>
      ref.isInternal ? { ...ref, partitions: ref.partitions ?? existing.get(names.of(ref))?.partitionCount } : ref,
    );
  const pinned = topology.subtopologies.map((each) => ({ ...each, sources: each.sources.map(pin) }));
  const subtopologies = pinned.map((each) => ({
    ...each,
    sinks: each.sinks.map(pin),
    copartitioned: each.copartitioned.map((topics) => topics.map(pin)),
  }));
  const counts = partitionCounts(
    { ...topology, subtopologies },
    (name) => present(existing.get(name), name).partitionCount,
  );
  const countOf = ({ name }: TopicRef): number => present(counts.get(name), name);
  return [
    { name: names.manifest, partitionCount: 1, isCompacted: true },
    ...subtopologies.flatMap(({ sources, stores }) => [
      ...sources
        .filter(({ isInternal }) => isInternal)
        .map((source) => ({ name: names.of(source), partitionCount: countOf(source), isCompacted: false })),
      ...stores.map(({ name }) => ({
        name: names.changelog(name),
        partitionCount: Math.max(...sources.map(countOf)),
        isCompacted: true,
      })),
    ]),
  ];
}

/** Describes a subtopology for the leader of the group. */
export function layoutOf(subtopology: Subtopology, { names, topic }: Pick<Plan, 'names' | 'topic'>): TaskLayout {
  const { name, stores, copartitioned } = subtopology;
  const mayGrow = stores.length === 0 && copartitioned.every((topics) => topics.length < 2);
  const sources = subtopology.sources.map((source) => {
    // The count of a source that may grow is left out. Otherwise instances would differ by the time of their start.
    return {
      topic: names.of(source),
      partitionCount: mayGrow && !source.isInternal ? 1 : topic(names.of(source)).partitionCount,
    };
  });
  return { name, sources, stores: stores.map((store) => store.name), mayGrow };
}
