/** Keeps the example's topics small, because it may run for weeks. Streams and Connect create them larger. */
import type { Client, ConfigAlteration, ConfigDescription } from '@moldau/client';

const MIB = 1024 * 1024;

/** Each bound, and the values that it replaces. Any other value of a topic is the choice of the user, and stays. */
interface Bound {
  readonly setting: string;
  readonly value: string;
  readonly replaces: readonly string[];
}

/** By age, because the cluster knows an internal topic by its `segment.bytes`. */
const INTERNAL_SEGMENTS: Bound = { setting: 'segment.ms', value: '300000', replaces: ['86400000'] };
/** Backups would keep each record in the bucket for a week after its deletion. */
const NO_BACKUP: Bound = { setting: 'remote.log.copy.disable', value: 'true', replaces: [] };

/** The configs of a new topic whose oldest records may be deleted. Only closed segments are deleted. */
export const RECORD_CONFIGS: Readonly<Record<string, string>> = {
  'retention.bytes': String(MIB),
  'segment.bytes': String(MIB / 4),
};

/** The example writes few orders, and many programs of the manual write theirs to the same topic. */
export const ORDER_CONFIGS: Readonly<Record<string, string>> = {
  'retention.bytes': String(64 * MIB),
  'segment.bytes': String(8 * MIB),
};

/** Only if it has {@link RECORD_CONFIGS}. Any other topic may have records of the user, and stays as it is. */
export async function excludeFromBackups(client: Client, name: string): Promise<void> {
  const isSmall = ({ entries }: ConfigDescription): boolean =>
    Object.entries(RECORD_CONFIGS).every(([setting, value]) =>
      entries.some((entry) => entry.name === setting && entry.value === value),
    );
  await bound(client, (await describe(client, [name])).filter(isSmall), []);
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
