// The checks of a start that compare stores with the offsets of their inputs. A task without a store cannot know that its
// records are counted behind a repartition topic, so these checks come before any task runs.
import { STREAMS_OFFSET_PREFIX } from '@moldau/base';
import { type Client, type CommittedOffset, MoldauError, type PartitionName, partitionKey } from '@moldau/client';
import { HISTORY_LAYOUT } from '../stores/table-history.ts';
import type { Manifest } from './manifest.ts';
import type { Settings } from './options.ts';
import type { KnownTopic } from './plan.ts';
import { faultOf, type PartedOffset, partedText } from './positions.ts';
import { readLogs } from './read-logs.ts';

/** A store of the topology that starts. */
export interface PlannedStore {
  readonly name: string;
  readonly layout: string;
  readonly changelog: string;
  readonly sources: readonly string[];
  readonly inputs: readonly string[];
}

/** What the cluster has of an application that has started before. */
export interface Past {
  readonly manifest: Manifest;
  readonly topics: ReadonlyMap<string, KnownTopic>;
  readonly offsets: readonly CommittedOffset[];
}

/** Returns the inputs that have no offsets from the application yet: they were added, or created again. */
export function newInputs(stores: readonly PlannedStore[], past: Past): ReadonlySet<string> {
  const isNew = (topic: string): boolean => {
    const earlier = past.manifest.sources.find((each) => each.topic === topic);
    const topicId = past.topics.get(topic)?.topicId;
    if (earlier === undefined || topicId === undefined) return true;
    if ((earlier.topicId ?? topicId) !== topicId && isSameCluster(past)) return true;
    return earlier.isNew === true && faultsIn(topic, past).length > 0;
  };
  return new Set(stores.flatMap(({ inputs }) => inputs).filter(isNew));
}

/** Returns the stores that have no state, although the application has started before. */
export async function emptyStores(
  stores: readonly PlannedStore[],
  past: Past,
  settings: Settings,
): Promise<readonly PlannedStore[]> {
  const empty: PlannedStore[] = [];
  for (const store of stores) {
    const earlier = past.manifest.stores.find(({ name }) => name === store.name);
    const topicId = past.topics.get(store.changelog)?.topicId;
    const isLost = earlier === undefined || topicId === undefined;
    const isReplaced = !isLost && topicId !== earlier.changelogId && isSameCluster(past);
    // An undeleted changelog has another id too.
    if (isLost || (isReplaced && (await withRecords(settings, partitionsOf(store.changelog, past))).size === 0))
      empty.push(store);
  }
  return empty;
}

/** Returns a reason for each empty store that would lack the records before the committed offsets. */
export function undeclaredStores(empty: readonly PlannedStore[], past: Past, settings: Settings): readonly string[] {
  return empty.flatMap(({ name, layout, inputs }) => {
    const read = past.offsets.find(({ topic, offset = 0n }) => offset > 0n && inputs.includes(topic));
    if (read === undefined || layout === HISTORY_LAYOUT || settings.emptyStores.includes(name)) return [];
    const advice = `run "moldau streams reset ${settings.applicationId}", or add "${name}" to emptyStores`;
    return `store ${name} is new or has lost its changelog, so it would lack the records of ${read.topic} that are already processed: ${advice}`;
  });
}

/** Returns a reason if a store has state, and the offsets of its inputs are not those of that state. */
export async function partedInputs(
  stores: readonly PlannedStore[],
  past: Past & { readonly newInputs: ReadonlySet<string> },
  settings: Settings,
): Promise<readonly string[]> {
  const suspects = stores.flatMap(({ changelog, sources, inputs }) => {
    const all = partitionsOf(changelog, past);
    return inputs.flatMap((topic) => {
      const faults = past.newInputs.has(topic) ? [] : faultsIn(topic, past);
      if (sources.includes(topic))
        return faults.map((parted) => ({
          parted,
          state: all.filter(({ partition }) => partition === parted.partition),
        }));
      // Behind a repartition topic, state does not show which tasks have committed. A partition may be new.
      const isBegun = faults.filter(({ fault }) => fault === 'is missing').length < partitionsOf(topic, past).length;
      return faults.flatMap((parted) => (isBegun && parted.fault === 'is missing' ? [] : { parted, state: all }));
    });
  });
  // No tool can change the offsets of a group with members, and their first commits may be under way.
  if (suspects.length === 0 || (await hasMembers(settings))) return [];
  const filled = await withRecords(settings, [...new Map(suspects.flatMap(({ state }) => state.map(keyed))).values()]);
  const parted = suspects.filter(({ state }) => state.some((each) => filled.has(keyed(each)[0])));
  const distinct = [...new Map(parted.map((each) => keyed(each.parted))).values()];
  return distinct.length === 0 ? [] : [partedText(settings.applicationId, distinct)];
}

/** Returns the `unreadCount` of the manifest for the inputs that have one. */
export async function unreadCounts(
  client: Client,
  stores: readonly PlannedStore[],
  { sources, ...past }: Omit<Past, 'manifest'> & Pick<Manifest, 'sources'>,
): Promise<ReadonlyMap<string, number>> {
  const counts = new Map(sources.flatMap(({ topic, unreadCount }) => (unreadCount ? [[topic, unreadCount]] : [])));
  // A source that was removed from the topology for a time still has the offsets of its tasks.
  const isBegun = (topic: string): boolean =>
    sources.some((each) => each.topic === topic) ||
    past.offsets.some((each) => each.topic === topic && each.metadata.startsWith(STREAMS_OFFSET_PREFIX));
  const places = [...new Set(stores.flatMap(({ inputs }) => inputs))].flatMap((topic) =>
    isBegun(topic) ? [] : partitionsOf(topic, past),
  );
  if (places.length === 0) return counts;
  for (const { topic, offset } of await client.admin().listOffsets(places.map((each) => ({ ...each, at: 'earliest' }))))
    if (offset > 0n) counts.set(topic, (counts.get(topic) ?? 0) + Number(offset));
  return counts;
}

/** After a failover, all topics have other ids. */
function isSameCluster({ manifest, topics }: Past): boolean {
  return (
    manifest.stores.some(({ changelog, changelogId }) => topics.get(changelog)?.topicId === changelogId) ||
    manifest.sources.some(({ topic, topicId }) => topicId !== undefined && topics.get(topic)?.topicId === topicId)
  );
}

function faultsIn(topic: string, past: Past): PartedOffset[] {
  const own = new Map(past.offsets.filter((each) => each.topic === topic).map((each) => [each.partition, each]));
  return partitionsOf(topic, past).flatMap((place) => {
    const fault = faultOf(own.get(place.partition), past.topics.get(topic)?.topicId ?? '');
    return fault === undefined ? [] : { ...place, fault };
  });
}

function partitionsOf(topic: string, { topics }: Pick<Past, 'topics'>): PartitionName[] {
  return Array.from({ length: topics.get(topic)?.partitionCount ?? 0 }, (_, partition) => ({ topic, partition }));
}

function keyed<T extends PartitionName>(place: T): [string, T] {
  return [partitionKey(place), place];
}

async function hasMembers({ client, applicationId }: Settings): Promise<boolean> {
  try {
    return (await client.admin().describeGroup(applicationId)).members.length > 0;
  } catch (error) {
    if (error instanceof MoldauError && error.code === 'GROUP_ID_NOT_FOUND') return false;
    throw error;
  }
}

/** Returns the keys of the partitions with a committed record. An aborted first commit leaves others behind. */
async function withRecords({ client }: Settings, places: readonly PartitionName[]): Promise<ReadonlySet<string>> {
  if (places.length === 0) return new Set();
  const offsetsAt = (at: 'earliest' | 'latest') => client.admin().listOffsets(places.map((each) => ({ ...each, at })));
  const [starts, ends] = await Promise.all([offsetsAt('earliest'), offsetsAt('latest')]);
  const cursors = places.map((place, index) => ({
    ...place,
    offset: starts[index]?.offset ?? 0n,
    end: ends[index]?.offset ?? 0n,
  }));
  const found = new Set<string>();
  for await (const { cursor, messages, offset } of readLogs(client, cursors, { until: 'end' })) {
    if (messages.length === 0) continue;
    found.add(partitionKey(cursor));
    cursor.end = offset;
  }
  return found;
}
