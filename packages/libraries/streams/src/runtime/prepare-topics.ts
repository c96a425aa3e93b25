import { present, sleep, utf8Encode } from '@moldau/base';
import { type AdminOptions, type Client, frameWarning, type Message, MoldauError } from '@moldau/client';
import { hopsOf, withFeeders } from '../queries/upstream.ts';
import type { Topology } from '../topology/topology.ts';
import { TopologyError } from '../topology-error.ts';
import { emptyStores, newInputs, partedInputs, undeclaredStores, unreadCounts } from './check-inputs.ts';
import { createTopics, warnOfRisks } from './create-topics.ts';
import { retryMs } from './failures.ts';
import { openLetterTopic } from './letter-topic.ts';
import { conflictsOf, decodeManifest, MANIFEST_VERSION, type Manifest } from './manifest.ts';
import type { Settings } from './options.ts';
import { type InternalTopic, internalTopics, type KnownTopic, layoutOf, type Plan, TopicNames } from './plan.ts';
import { createOutputs, outputsWithoutTransactions, sinkCodecsOf } from './prepare-outputs.ts';
import { readLogs } from './read-logs.ts';
import { followUndeleted } from './undeleted.ts';

/** Attempts to find a new topic, whose creation other brokers learn a little later: about 16 s. */
const LOOKUP_ATTEMPTS_MAX = 10;
/** Offsets without a record that may follow a manifest. Each restore or undelete of its topic adds one. */
const TRAILING_MARKERS_MAX = 100;

type Topics = ReadonlyMap<string, KnownTopic>;

/** A manifest with the offset and the timestamp of its record. */
interface StoredManifest {
  readonly manifest: Manifest;
  readonly revision: number;
  readonly writtenMs: number;
}

/**
 * Checks the topology against the cluster and against its manifest. Only then it creates the missing internal topics,
 * and stores the new manifest.
 *
 * @throws TopologyError, MoldauError
 */
export async function prepareTopics(topology: Topology, settings: Settings): Promise<Plan> {
  const { client, applicationId, deadLetterTopic } = settings;
  const names = new TopicNames(applicationId);
  const all = new Set(await client.admin().listTopics());
  const refs = [...topology.subtopologies, ...topology.globals].flatMap(({ sources, sinks }) => [...sources, ...sinks]);
  const external = refs.flatMap(({ name, isInternal }) => (isInternal ? [] : name));
  const missing = [...new Set(external)].filter((name) => !all.has(name));
  const newOutputs = topology.outputs.filter(({ name }) => missing.includes(name));
  reject(
    applicationId,
    missing.flatMap((name) => {
      const problem = `topic ${name} does not exist, or this user may not describe it`;
      if (!newOutputs.some((output) => output.name === name)) return problem;
      return settings.createOutputTopics ? [] : `${problem} (the option createOutputTopics creates it)`;
    }),
  );
  const letters = deadLetterTopic ?? names.letters;
  if (topology.subtopologies.some(({ sources }) => sources.some((source) => names.of(source) === letters)))
    reject(applicationId, [`topic ${letters} is a source, so its dead letters would be read again for ever`]);
  const sinks = topology.subtopologies.flatMap((each) =>
    each.sinks.flatMap(({ name, isInternal }) => (isInternal ? [] : name)),
  );
  reject(applicationId, await outputsWithoutTransactions(sinks, topology, settings));

  // An output may be a source too, whose partitions the checks need.
  await createOutputs(newOutputs, settings);
  const own = [...all].filter((name) => name.startsWith(`${applicationId}-`));
  const lookUp = (): Promise<Topics> => describe(client, [...own, ...external]);
  const existing = await (newOutputs.length === 0 ? lookUp() : whenKnown(client, lookUp));
  const internal = internalTopics(topology, names, existing);
  const stores = topology.subtopologies.flatMap((each) =>
    each.stores.map(({ name, layout }) => ({
      name,
      layout,
      sources: each.sources.map((source) => names.of(source)),
      inputs: withFeeders(hopsOf(topology, name))
        .map(({ source }) => names.of(source))
        .sort(),
      changelog: names.changelog(name),
    })),
  );
  const previous = existing.has(names.manifest) ? await readManifest(client, names.manifest) : undefined;
  const offsets = stores.length > 0 ? await client.admin().listGroupOffsets(applicationId) : [];
  const recorded = previous && (await followUndeleted(client, previous.manifest, { topics: existing, offsets }));
  const { stores: before = [], sources: sourcesBefore = [] } = recorded ?? {};
  const kept = before.filter(({ changelog, changelogId }) => existing.get(changelog)?.topicId === changelogId);
  const unused = sourcesBefore.flatMap(({ topic, isInternal }) =>
    isInternal && existing.has(topic) && internal.every(({ name }) => name !== topic) ? topic : [],
  );
  const past = recorded && stores.length > 0 ? { manifest: recorded, topics: existing, offsets } : undefined;
  const empty = past ? await emptyStores(stores, past, settings) : [];
  const added = past ? newInputs(stores, past) : new Set<string>();
  reject(applicationId, [
    ...(await missingTransactions(settings, existing)),
    ...conflictsOf(kept, stores, settings.retiredStores),
    ...(past ? undeclaredStores(empty, past, settings) : []),
    ...internal.flatMap((each) => wrongCount(each, existing)),
    ...(await topicsWithUnprocessedRecords(settings, unused)),
  ]);
  if (past) reject(applicationId, await partedInputs(stores, { ...past, newInputs: added }, settings));

  const letterTopic = await openLetterTopic(settings, names);
  const sinkCodecs = await sinkCodecsOf(topology, settings);
  await createTopics(
    settings,
    internal.filter(({ name }) => !existing.has(name)),
  );
  const copied = [
    ...internal.map(({ name }) => name),
    ...topology.globals.flatMap(({ sources }) => sources.map(({ name }) => name)),
  ];
  const { described, configs } = await whenKnown(client, async () => ({
    described: await describe(client, [...copied, ...external, ...[deadLetterTopic ?? []].flat()]),
    configs: await configsOf(client, copied),
  }));
  reject(
    applicationId,
    internal.flatMap((each) => [...wrongCount(each, described), ...wrongPolicy(each, configs.get(each.name))]),
  );
  for (const { name } of internal.filter(({ isCompacted }) => !isCompacted))
    warnOfRisks(settings, name, configs.get(name)?.entries ?? []);
  const topics = new Map(
    [...described].map(([name, known]) => [name, { ...known, tombstoneMs: configs.get(name)?.tombstoneMs }]),
  );
  const topic = (name: string): KnownTopic => present(topics.get(name), `the topic ${name}`);
  const firstPartitionCount = (name: string): number => {
    const earlier = sourcesBefore.find((each) => each.topic === name);
    return Math.min(earlier?.firstPartitionCount ?? earlier?.partitionCount ?? Infinity, topic(name).partitionCount);
  };
  const startMs = Math.floor(client.ports.clock.wallMs());
  const recreatedAtMs = (name: string): number | undefined => {
    const earlier = sourcesBefore.find((each) => each.topic === name);
    // After a failover, the changelogs have other ids too.
    if (earlier?.topicId === undefined || kept.length === 0) return undefined;
    return earlier.topicId === topic(name).topicId ? earlier.recreatedAtMs : startMs;
  };
  const unread = await unreadCounts(client, stores, { sources: sourcesBefore, topics, offsets });

  const manifest: Manifest = {
    version: MANIFEST_VERSION,
    stores: [
      ...stores.map((store) => ({ ...store, changelogId: topic(store.changelog).topicId })),
      ...kept.filter((old) => stores.every(({ name }) => name !== old.name)).map((old) => ({ ...old, sources: [] })),
    ],
    sources: topology.subtopologies
      .flatMap(({ sources }) => sources)
      .map((ref) => {
        const name = names.of(ref);
        const { partitionCount, topicId } = topic(name);
        const first = firstPartitionCount(name);
        return {
          topic: name,
          partitionCount,
          isInternal: ref.isInternal,
          ...(first < partitionCount && { firstPartitionCount: first }),
          isStream: !ref.needsTombstones,
          ...(topology.time.joined.has(ref.name) && { isJoined: true as const }),
          unreadCount: ref.isInternal ? undefined : unread.get(name),
          ...(added.has(name) && { isNew: true as const }),
          ...(topicId !== name && { topicId, recreatedAtMs: recreatedAtMs(name) }),
        };
      }),
  };
  if (empty.length > 0)
    client.ports.logger.info('streams.stores_start_empty', { applicationId, stores: empty.map(({ name }) => name) });
  const isStored =
    previous !== undefined && empty.length === 0 && JSON.stringify(previous.manifest) === JSON.stringify(manifest);
  const { revision, writtenMs } = isStored ? previous : await writeManifest(client, names.manifest, manifest);
  return {
    topology,
    names,
    topic,
    firstPartitionCount,
    inputsOf: (store) =>
      present(
        stores.find(({ name }) => name === store),
        `the store ${store}`,
      ).inputs,
    isNewInput: (name) => added.has(name),
    recreatedAtMs,
    revision,
    letterTopic,
    // Without ids, a topic's id is its name. A reset or a new changelog then shows only in a new manifest.
    logId: (name) => (topic(name).topicId === name ? `${name}@${writtenMs}` : topic(name).topicId),
    codecs: { sinkCodecs, warnOfFrame: frameWarning(client.ports.logger.child({ applicationId })) },
    layout: topology.subtopologies.map((each) => layoutOf(each, { names, topic })),
  };
}

function reject(applicationId: string, reasons: readonly string[]): void {
  if (reasons.length > 0) throw new TopologyError(`application ${applicationId} cannot start: ${reasons.join('; ')}`);
}

/** Topic ids came years after transactions, so only a cluster without ids is asked. Others fail at the first transaction. */
async function missingTransactions({ client, guarantee }: Settings, topics: Topics): Promise<readonly string[]> {
  if (guarantee !== 'exactly-once' || [...topics].some(([name, { topicId }]) => topicId !== name)) return [];
  if (!(await client.admin().describeCluster()).lacksTransactions) return [];
  return ["the cluster has no transactions: set guarantee: 'at-least-once', with which a failure may repeat results"];
}

function wrongCount({ name, partitionCount }: InternalTopic, topics: Topics): readonly string[] {
  const actual = topics.get(name)?.partitionCount ?? partitionCount;
  if (actual === partitionCount) return [];
  const advice =
    'keys would no longer meet their state, so call repartition() on the stream of a source that has grown, and run "moldau streams reset"';
  return [`topic ${name} has ${actual} partitions, and the topology now needs ${partitionCount}: ${advice}`];
}

function wrongPolicy(
  { name, isCompacted }: InternalTopic,
  found: { readonly policy: string } | undefined,
): readonly string[] {
  const wanted = isCompacted ? 'compact' : 'delete';
  return found?.policy === wanted
    ? []
    : [`topic ${name} would lose records with cleanup.policy=${found?.policy}: set it to ${wanted}`];
}

async function describe(client: Client, names: readonly string[]): Promise<Topics> {
  const found = await client.admin().describeTopics([...new Set(names)]);
  return new Map(found.map(({ name, topicId, partitions }) => [name, { topicId, partitionCount: partitions.length }]));
}

async function configsOf(client: Client, names: readonly string[]) {
  const found = await client.admin().describeConfigs(names.map((name) => ({ type: 'topic', name })));
  return new Map(
    found.map(({ name, entries }) => {
      const value = (setting: string): string | undefined => entries.find((entry) => entry.name === setting)?.value;
      return [
        name,
        { entries, policy: value('cleanup.policy') ?? '', tombstoneMs: Number(value('delete.retention.ms') ?? 0) },
      ];
    }),
  );
}

async function whenKnown<T>(client: Client, lookUp: () => Promise<T>): Promise<T> {
  for (let attempts = 1; ; attempts++) {
    try {
      return await lookUp();
    } catch (error) {
      const isUnknown = error instanceof MoldauError && error.code === 'UNKNOWN_TOPIC_OR_PARTITION';
      if (!isUnknown || attempts === LOOKUP_ATTEMPTS_MAX) throw error;
      await sleep(client.ports.timers, retryMs(attempts));
    }
  }
}

/** Returns undefined for an empty topic. @throws TopologyError, MoldauError */
export async function readManifest(
  client: Client,
  topic: string,
  options: AdminOptions = {},
): Promise<StoredManifest | undefined> {
  const [found] = await whenKnown(client, () =>
    client.admin().listOffsets([{ topic, partition: 0, at: 'latest' }], options),
  );
  const end = found?.offset ?? 0n;
  if (end === 0n) return undefined;
  let last: Message | undefined;
  for (let markers = 0; last === undefined && markers < end && markers <= TRAILING_MARKERS_MAX; markers++) {
    const cursor = { topic, partition: 0, offset: end - 1n - BigInt(markers), end };
    for await (const { messages } of readLogs(client, [cursor], { ...options, until: 'end' }))
      last = messages.at(-1) ?? last;
  }
  return {
    manifest: decodeManifest(topic, last?.value ?? new Uint8Array()),
    revision: Number(last?.offset),
    writtenMs: Number(last?.timestamp),
  };
}

async function writeManifest(client: Client, topic: string, manifest: Manifest): Promise<StoredManifest> {
  await using producer = client.producer({ topicTimeoutMs: 10_000 });
  await producer.send(topic, { key: utf8Encode('manifest'), value: utf8Encode(JSON.stringify(manifest)) });
  // The response to a repeated request may lack the offset.
  return present(await readManifest(client, topic), 'the manifest');
}

/** Names the repartition topics that have records which no task would process any more. */
async function topicsWithUnprocessedRecords(
  { client, applicationId }: Settings,
  topics: readonly string[],
): Promise<readonly string[]> {
  if (topics.length === 0) return [];
  const group = await client
    .admin()
    .describeGroup(applicationId)
    .catch((error: unknown) => {
      if (error instanceof MoldauError && error.code === 'GROUP_ID_NOT_FOUND') return undefined;
      throw error;
    });
  const partitions = [...(await describe(client, topics))].flatMap(([topic, { partitionCount }]) =>
    Array.from({ length: partitionCount }, (_, partition) => ({ topic, partition })),
  );
  const starts = await client.admin().listOffsets(partitions.map((each) => ({ ...each, at: 'earliest' })));
  const ends = await client.admin().listOffsets(
    partitions.map((each) => ({ ...each, at: 'latest' })),
    { isolation: 'read-uncommitted' },
  );
  const cursors = starts.map(({ topic, partition, offset: start }, index) => {
    const committed =
      group?.partitions.find((each) => each.topic === topic && each.partition === partition)?.committedOffset ?? 0n;
    return {
      topic,
      partition,
      offset: BigInt(Math.max(Number(committed), Number(start))),
      end: ends[index]?.offset ?? 0n,
    };
  });
  for await (const { cursor, messages } of readLogs(client, cursors, { until: 'end' })) {
    if (messages.length === 0) continue;
    const advice = 'let the previous topology process them, or delete the topic';
    return [`topic ${cursor.topic} has unprocessed records, and is no longer in the topology: ${advice}`];
  }
  return [];
}
