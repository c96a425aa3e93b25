/**
 * The manifest describes the topology that last started. It is the last record of the topic `<applicationId>-topology`,
 * as JSON. The next topology is compared with it, so that an edit cannot lose or misread state unnoticed.
 */
import { utf8Decode } from '@moldau/base';
import { HISTORY_LAYOUT } from '../stores/table-history.ts';
import { TopologyError } from '../topology-error.ts';

/** Version of the format. */
export const MANIFEST_VERSION = 1;

export interface StoredStore {
  readonly name: string;
  readonly layout: string;
  readonly changelog: string;
  /** The entry no longer applies when the topic has another id, because the state is gone. */
  readonly changelogId: string;
  /** Topics from which its subtopology reads. Empty for a retired store. */
  readonly sources: readonly string[];
  /** Topics whose records reach it, also through repartition topics. Missing in a manifest of 0.3.0. */
  readonly inputs?: readonly string[];
}

export interface Manifest {
  readonly version: number;
  readonly stores: readonly StoredStore[];
  readonly sources: readonly {
    readonly topic: string;
    readonly partitionCount: number;
    readonly isInternal: boolean;
    /** Its partitions when the application began to read it. Missing if it has not grown since. */
    readonly firstPartitionCount?: number;
    /** Whether its steps act on each record, and not on the last of each key. Missing in a manifest of 0.3.0. */
    readonly isStream?: boolean;
    /** Set if a stream joins a table that is made from it, so that its replaced records matter too. */
    readonly isJoined?: true;
    /** The sum of its log starts when the application first had it as the input of a store. Missing if 0 or unknown. */
    readonly unreadCount?: number | undefined;
    /** Set for an input of a store that was added or created again, until a start finds all of its offsets. */
    readonly isNew?: true;
    /** Only in a cluster with topic ids. 0.3.0 has stored it only for the source of a table. */
    readonly topicId?: string;
    /** Unix time at which an instance found that this id had changed, while the stores had stayed. */
    readonly recreatedAtMs?: number | undefined;
  }[];
}

/** @throws TopologyError */
export function decodeManifest(topic: string, bytes: Uint8Array): Manifest {
  try {
    const data = JSON.parse(utf8Decode(bytes));
    if (data?.version === MANIFEST_VERSION && Array.isArray(data.stores) && Array.isArray(data.sources)) return data;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw new TopologyError(
    `the last record of topic ${topic} is no manifest of version ${MANIFEST_VERSION}: ` +
      'a newer @moldau/streams or another program has written it; upgrade, or choose another applicationId',
  );
}

/**
 * Returns why a topology cannot take over the state of earlier ones; nothing if it can.
 *
 * @param kept stores of the manifest whose changelogs still exist
 */
export function conflictsOf(
  kept: readonly StoredStore[],
  stores: readonly Pick<StoredStore, 'name' | 'layout' | 'sources'>[],
  retired: readonly string[],
): readonly string[] {
  return kept.flatMap(({ name, layout, sources, changelog }) => {
    const next = stores.find((store) => store.name === name);
    const advice = `give the store a new name and add "${name}" to retiredStores, or delete the topic ${changelog}`;
    if (next === undefined) {
      if (sources.length === 0 || layout === HISTORY_LAYOUT || retired.includes(name)) return [];
      return `store ${name} has state, but is no longer in the topology: give its step this name again, or add "${name}" to retiredStores`;
    }
    if (sources.length === 0) return `store ${name} was retired, so its state lacks the records since then: ${advice}`;
    if (next.layout !== layout) return `store ${name} was written as ${layout}, and is now ${next.layout}: ${advice}`;
    if (next.sources.some((source) => sources.includes(source))) return [];
    return `store ${name} was computed from ${sources.join(', ')}, and now from ${next.sources.join(', ')}: ${advice}`;
  });
}
