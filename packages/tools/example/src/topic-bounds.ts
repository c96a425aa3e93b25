/** Keeps the example's topics small, because it may run for weeks. Streams, Connect and earlier versions create them larger. */
import type { Client, ConfigAlteration, ConfigDescription } from '@moldau/client';

const MIB = 1024 * 1024;

/** Each bound, and the values that it replaces. Any other value of a topic is the choice of the user, and stays. */
interface Bound {
  readonly setting: string;
  readonly value: string;
  readonly replaces: readonly string[];
}

/** Only closed segments are deleted or compacted. */
const SEGMENTS: Bound = {
  setting: 'segment.bytes',
  value: String(MIB / 4),
  replaces: [String(8 * MIB)],
};
/** By age, because the cluster knows an internal topic by its `segment.bytes`. */
const INTERNAL_SEGMENTS: Bound = { setting: 'segment.ms', value: '300000', replaces: ['86400000'] };
const SIZE: Bound = { setting: 'retention.bytes', value: String(MIB), replaces: [String(64 * MIB)] };
/** Backups would keep each record in the bucket for a week after its deletion. */
const NO_BACKUP: Bound = { setting: 'remote.log.copy.disable', value: 'true', replaces: [] };

const OF_RECORDS = [SEGMENTS, SIZE];

/** The configs of a new topic whose oldest records may be deleted. */
export const RECORD_CONFIGS: Readonly<Record<string, string>> = Object.fromEntries(
  OF_RECORDS.map(({ setting, value }) => [setting, value]),
);

/** Bounds those that an example has created. A user's own topic `orders` has other configs, and must lose no records. */
export async function boundRecordTopics(client: Client, names: readonly string[]): Promise<void> {
  const isOfExample = ({ entries }: ConfigDescription): boolean =>
    OF_RECORDS.every(({ setting, value, replaces }) =>
      entries.some((entry) => entry.name === setting && [value, ...replaces].includes(entry.value)),
    );
  await bound(client, (await describe(client, names)).filter(isOfExample), OF_RECORDS);
}

/** Bounds the topics of a streams application or a worker. They are compacted, or trimmed by their reader. */
export async function boundInternalTopics(client: Client, id: string): Promise<void> {
  const own = RegExp(`^${id}-(.+-changelog|.+-repartition|offsets)$`);
  const names = (await client.admin().listTopics()).filter((name) => own.test(name));
  await bound(client, await describe(client, names), [INTERNAL_SEGMENTS]);
}

function describe(client: Client, names: readonly string[]): Promise<readonly ConfigDescription[]> {
  return client.admin().describeConfigs(names.map((name) => ({ type: 'topic', name })));
}

async function bound(client: Client, topics: readonly ConfigDescription[], bounds: readonly Bound[]): Promise<void> {
  const changes = topics.flatMap((topic) => changesOf(topic, bounds));
  if (changes.length > 0) await client.admin().alterConfigs(changes);
}

function changesOf({ name, entries }: ConfigDescription, bounds: readonly Bound[]): ConfigAlteration[] {
  const own = new Map(entries.filter(({ source }) => source === 'topic').map((entry) => [entry.name, entry.value]));
  const isTiered = own.get('remote.storage.enable') === 'true';
  return [...bounds, ...(isTiered ? [NO_BACKUP] : [])].flatMap(({ setting, value, replaces }) => {
    const present = own.get(setting);
    return present === undefined || replaces.includes(present) ? [{ type: 'topic', name, setting, value }] : [];
  });
}
