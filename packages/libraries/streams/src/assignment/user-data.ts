/**
 * What the instances of an application tell one another through their group: JSON in UTF-8, with the field `version`.
 * A later version may add fields under the same number. It needs a new number to change or remove one.
 */
import { utf8Decode, utf8Encode } from '@moldau/base';

const VERSION = 1;

/** A subtopology, as far as the assignment depends on it. */
export interface TaskLayout {
  readonly name: string;
  readonly sources: readonly { readonly topic: string; readonly partitionCount: number }[];
  readonly stores: readonly string[];
  /** Whether it still works when a source gets more partitions. */
  readonly mayGrow: boolean;
}

/** From each instance to the leader. */
export interface Report {
  readonly instanceId: string;
  readonly queryAddress?: string | undefined;
  /** Offset of its topology in the topic of manifests. The instance that was deployed last has the highest. */
  readonly revision: number;
  readonly layout: readonly TaskLayout[];
  readonly caughtUp: readonly string[];
  readonly offsets: readonly (readonly [task: string, offset: number])[];
  /** Missing in 0.3.0, which would process again what a sorting task has done beyond its committed offset. */
  readonly canSort?: boolean | undefined;
}

/** The tasks of an instance that answers queries. */
interface Host {
  readonly queryAddress: string;
  readonly active: readonly string[];
  readonly standbys: readonly string[];
}

/** From the leader to each instance. Its active tasks follow from its partitions. */
export interface Orders {
  readonly standbys: readonly string[];
  readonly warmUps: readonly string[];
  readonly hosts: readonly Host[];
  /** Whether all members can sort. */
  readonly maySort?: boolean | undefined;
  /** Whether it gets no tasks because another instance has a newer topology. */
  readonly isOutdated?: boolean | undefined;
  /** Why it must stop. */
  readonly refusal?: string | undefined;
}

/** Returns the name of a task. */
export function taskId(subtopology: string, partition: number): string {
  return `${subtopology}-${partition}`;
}

/** Encodes a message with the current version. */
export function encodeUserData(data: Report | Orders): Uint8Array {
  return utf8Encode(JSON.stringify({ version: VERSION, ...data }));
}

/** Returns undefined for another version or format. */
export function decodeReport(bytes: Uint8Array | null): Report | undefined {
  return decode<Report>(bytes, ['layout', 'caughtUp', 'offsets']);
}

/** Returns undefined for another version or format. */
export function decodeOrders(bytes: Uint8Array | null): Orders | undefined {
  return decode<Orders>(bytes, ['standbys', 'warmUps', 'hosts']);
}

function decode<T>(bytes: Uint8Array | null, lists: readonly (keyof T)[]): T | undefined {
  try {
    const data = bytes && JSON.parse(utf8Decode(bytes));
    return data?.version === VERSION && lists.every((name) => Array.isArray(data[name])) ? data : undefined;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}
