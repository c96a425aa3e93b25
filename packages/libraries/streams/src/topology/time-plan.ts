import type { SourceOrder } from '../task/partition-order.ts';
import { GRACE_MS_DEFAULT, SKEW_MS_MAX } from '../task/progress.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import { TopologyError } from '../topology-error.ts';
import type { Step } from './graph.ts';
import { connectedSteps, passingLeadMs, sourcesAhead } from './lineage.ts';

/** The topics of a subtopology. */
interface Ends {
  readonly sources: readonly TopicRef[];
  readonly sinks: readonly TopicRef[];
}

/** A repartition topic whose reader needs to know the time. */
export interface CarriedTopic {
  /** The sources of the subtopologies that write it. */
  readonly feeders: readonly string[];
  /** The feeders, their feeders, and so on. In a cycle, such as that of a foreign-key join, it includes the topic. */
  readonly upstream: ReadonlySet<string>;
}

/** An internal topic whose reader takes the records in the order of the input. */
export interface SortedTopic {
  /** The sources whose records go to it. */
  readonly feeders: readonly string[];
  /** Only in a cycle that decides which rows a stream meets: all sources that lead to it. They cannot wait for it. */
  readonly causes?: ReadonlySet<string>;
  /** The sources that run ahead of its feeders, as a left table does of its requests. */
  readonly forerunners: ReadonlySet<string>;
  /** The sources that wait for its earlier records. In a cycle, each record would wait for a commit. */
  readonly waiters: ReadonlyMap<string, { readonly waitsForTies: boolean }>;
}

/** Where a topology needs event time. Topics have their names in the topology. */
export interface TimePlan {
  /** The sources whose time a step follows, also through repartition topics. */
  readonly followed: ReadonlySet<string>;
  readonly carried: ReadonlyMap<string, CarriedTopic>;
  /** Topics of the user whose times meet in a step. A quiet partition takes its time from the others of its pool. */
  readonly pools: readonly (readonly string[])[];
  /** A topic comes after those that feed it. */
  readonly sorted: ReadonlyMap<string, SortedTopic>;
  /** All sources, in the order that their records have at equal times: those of joined tables first. */
  readonly ranks: readonly string[];
  /** The sources of the tables that a stream joins. */
  readonly joined: ReadonlySet<string>;
  readonly orderOf: (source: string) => SourceOrder;
  /**
   * The sources that go on while their task waits for a topic which they feed, and by how many ms at most.
   * Otherwise each of their records would cost the stream a round trip.
   */
  readonly passing: ReadonlyMap<string, number>;
}

/** Finds the topics that lead to the steps which need time. @throws TopologyError */
export function planTime(steps: readonly Step[], subtopologies: readonly Ends[]): TimePlan {
  const writes = (sink: TopicRef | undefined, name: string): boolean => sink?.isInternal === true && sink.name === name;
  const feedersOf = ({ name }: TopicRef): TopicRef[] =>
    subtopologies.flatMap(({ sources, sinks }) => (sinks.some((sink) => writes(sink, name)) ? sources : []));
  const timesOf = ({ name }: TopicRef): TopicRef[] =>
    steps.flatMap(({ sink, time }) => (writes(sink, name) ? (time?.sources ?? []) : []));
  const upstreamOf = (topic: TopicRef): Set<string> => new Set(namesOf(closure(feedersOf(topic), feedersOf)));

  const awaited = subtopologies
    .flatMap(({ sources }) => (sources.length > 1 ? sources : []))
    .filter((source) => source.isInternal && !upstreamOf(source).has(source.name));
  const groups = [
    ...steps.flatMap(({ sink, time }) => (time !== undefined && sink === undefined ? [time.sources] : [])),
    ...awaited.map((source) => [source]),
  ].map((sources) => closure(sources, timesOf));
  let pools: string[][] = [];
  for (const group of groups) {
    const roots = namesOf(group.filter(({ isInternal }) => !isInternal));
    const linked = pools.filter((pool) => pool.some((name) => roots.includes(name)));
    pools = [...pools.filter((pool) => !linked.includes(pool)), [...new Set([...linked.flat(), ...roots])]];
  }
  const carried = groups
    .flat()
    .filter(({ isInternal }) => isInternal)
    .map((topic): [string, CarriedTopic] => [
      topic.name,
      { feeders: namesOf(feedersOf(topic)), upstream: upstreamOf(topic) },
    ]);
  const tables = closure(
    steps.flatMap(({ tableTime }) => tableTime?.sources ?? []),
    timesOf,
  );
  // Without a history, a table must wait for its stream too.
  const streams = closure(
    steps.flatMap(({ readsHistory, time }) => (readsHistory === false ? (time?.sources ?? []) : [])),
    timesOf,
  );
  const ranks = [
    ...new Set([tables, subtopologies.flatMap(({ sources }) => sources)].flatMap((each) => namesOf(each).sort())),
  ];
  const joined = new Set(namesOf(tables));
  const causesOf = (topic: TopicRef): Set<string> | undefined => {
    const isRepartition = steps.some(({ kind, source }) => kind === 'repartition' && source?.topic === topic);
    const isJoined = tables.includes(topic) || (isRepartition && streams.includes(topic));
    if (!isJoined || !topic.isInternal || !upstreamOf(topic).has(topic.name)) return undefined;
    return new Set(namesOf(closure(timesOf(topic), timesOf)));
  };
  const sorted = new Map<string, SortedTopic>();
  for (const { kind, source } of steps) {
    const causes = source && causesOf(source.topic);
    if (source === undefined || (causes === undefined && kind !== 'repartition')) continue;
    const feeders = timesOf(source.topic);
    const waiters =
      causes !== undefined || awaited.includes(source.topic) ? ranks.filter((it) => !causes?.has(it)) : [];
    sorted.set(source.topic.name, {
      feeders: namesOf(feeders),
      ...(causes && { causes }),
      forerunners: new Set(feeders.flatMap((feeder) => [...(causesOf(feeder) ?? [])])),
      // Records of tables that stem from the same input must not wait for one another.
      waiters: new Map(waiters.map((name) => [name, { waitsForTies: causes === undefined || !joined.has(name) }])),
    });
  }
  const ahead = sourcesAhead(steps);
  const isBehind = ({ name, isInternal }: TopicRef): boolean => !isInternal && !ahead.has(name);
  // A record that went before its time would miss rows of a table that is not read ahead.
  const patient = steps.flatMap(({ readsHistory, time, tableTime }) =>
    readsHistory && closure(tableTime?.sources ?? [], timesOf).some(isBehind)
      ? namesOf(closure(time?.sources ?? [], timesOf))
      : [],
  );
  const orderOf = (name: string): SourceOrder => ({
    aheadMs: ahead.has(name) ? GRACE_MS_DEFAULT : 0,
    slackMs: ahead.has(name) || patient.includes(name) ? GRACE_MS_DEFAULT : SKEW_MS_MAX,
  });
  return {
    followed: new Set(namesOf(groups.flat())),
    carried: new Map(carried),
    pools,
    sorted,
    ranks,
    joined,
    orderOf,
    passing: new Map(connectedSteps(steps).flatMap((group) => passingIn(group, sorted))),
  };
}

function passingIn(group: readonly Step[], sorted: TimePlan['sorted']): [string, number][] {
  const sources = group.flatMap(({ source }) => source?.topic.name ?? []);
  const causes = sources.filter((name) => sources.some((topic) => sorted.get(topic)?.causes?.has(name)));
  const leadMsFor = (name: string): number => {
    const own = sorted.get(name)?.causes ?? new Set();
    const leadMs = passingLeadMs(group, own);
    if (leadMs !== undefined) return leadMs;
    const ahead = sources.filter((source) => own.has(source)).join(', ');
    throw new TopologyError(
      `a stream would join rows of the wrong time: ${ahead} must run ahead to feed the topic ${name}, but also ` +
        'meets other records of its task, or a processor. Give each use of a stream or table that is used twice, and ' +
        'the output of such a processor, a copy of its own: stream.repartition({ name }), or ' +
        'table.toStream().repartition({ name }).toTable(). If the application has state, run "moldau streams reset"',
    );
  };
  const leadMs = Math.min(...sources.map(leadMsFor));
  return causes.map((name) => [name, leadMs]);
}

/** Returns the topics, and all that `before` leads to from the internal ones. */
function closure(topics: readonly TopicRef[], before: (topic: TopicRef) => readonly TopicRef[]): TopicRef[] {
  const found = new Set(topics);
  for (const topic of found) if (topic.isInternal) for (const other of before(topic)) found.add(other);
  return [...found];
}

function namesOf(topics: readonly TopicRef[]): string[] {
  return topics.map(({ name }) => name);
}
