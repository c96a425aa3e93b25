/**
 * The source's registry may have given out ids that the target never got, and producers and saved records keep them. So the
 * ids of the target jump. A link stores each jump, and a failback hands it to the reversed link: the next jump then clears
 * it, even if nothing was copied in between. All calls throw MoldauError.
 */

import { utf8DecodeLossy, utf8Encode } from '@moldau/base';
import type { Client, Message } from '@moldau/client';
import { partsOf } from '@moldau/client/parts';
import { ReservedSchemaIds } from '@moldau/proto';
import { assignBatch, BatchBuilder, xxhash32 } from '@moldau/records';
import { type Call, failureOf, SOURCE_MS, withDeadline } from '../../cluster/call.ts';
import { appendMirrored, describeMirrored } from '../../cluster/mirror-calls.ts';
import type { ReservingVersion } from '../../cluster/registries.ts';
import { type ConfiguredTopic, configOf, withConfigs } from '../../cluster/topics.ts';
import type { StoredLink } from '../../history/history-entries.ts';
import type { Entry, LinkStore } from '../../link/link-store.ts';

/** The default of Moldau's registry and of Confluent's. */
export const SCHEMAS_TOPIC = '_schemas';
/** Names the registry of an import, whose topic the link does not know. */
export const IMPORTED = '';

/** A jump skips at least this many ids. There is room for over 1,400 jumps. */
const SKIPPED_IDS_MIN = 500_000;
/** The cluster's id chooses up to this many more. Two targets of one source know nothing of each other. */
const SPREAD_IDS = 1_000_000;
/** A registry that has reserved this id refuses new schemas. */
const ID_MAX = 2 ** 31 - 1;
/** See record-format.ts of the registry. */
const RESERVATION_KEY = '{"keytype":"NOOP","subject":":.__GLOBAL:__highest_id","magic":0}';
const REGISTRY_KEY = /"keytype"\s*:\s*"(SCHEMA|CONFIG|MODE|NOOP|CONTEXT|ASSOC|(DELETE|CLEAR)_SUBJECT)"/;
/** Within the text of a schema, quotes are escaped. */
const ID_FIELD = /"(?:id|highestId)"\s*:\s*(\d+)/;
/** Finds the prefix of a subject in a context. */
const CONTEXT_FIELD = /"subject"\s*:\s*"(:\.[^:"\\]+:)/;

/** What a registry's topic has. */
interface Content {
  readonly highestId: number;
  /** The prefixes of the contexts with schemas. That of the default context is empty. */
  readonly contexts: ReadonlySet<string>;
}

interface TargetLink extends StoredLink {
  readonly target: Client;
}

interface Failover extends TargetLink {
  readonly source: Client | undefined;
  readonly isForced: boolean;
  readonly note: (text: string) => void;
}

export function isSchemaTopic(topic: ConfiguredTopic): boolean {
  return topic.name === SCHEMAS_TOPIC || configOf(topic, 'backup.order') === 'schemas';
}

/**
 * Appends a jump to a stopped copy if it is the topic of a registry. So no registry finds the topic writable without it, and
 * none has to run. A planned failover that has closed the original needs no jump.
 */
export async function reserveSchemaIds(link: Failover, copy: ConfiguredTopic, call: Call): Promise<void> {
  if (copy.partitionCount !== 1 || configOf(copy, 'cleanup.policy') !== 'compact') return;
  if (!link.isForced && (await isClosed(link, copy, call))) return;
  const { target } = link;
  const isDeclared = isSchemaTopic(copy);
  const at = { topic: copy.name, topicId: copy.topicId, partition: 0 };
  const content = await contentOf(target, { topic: copy.name, isDeclared }, call).catch((error: unknown) => {
    // A forced failover must not depend on old records, which may be in a bucket that is gone.
    const { message } = failureOf(error, call.signal);
    link.note(
      `topic ${copy.name} cannot be read (${message}). If a schema registry uses it, call PUT /reserved-ids there, or new schemas may get ids of the source`,
    );
    return undefined;
  });
  if (content === undefined) return;
  const known = content.highestId;
  const highestId = await jumpOf(link, { registry: copy.name, known }, call);
  if (highestId <= known) return;
  const { endOffset, logStartOffset } = await describeMirrored(target, at, call);
  const { clock, checksum } = partsOf(target).ports;
  const builder = new BatchBuilder({});
  for (const [key, value] of reservationRecords(highestId, content.contexts))
    builder.append({ key: utf8Encode(key), value: utf8Encode(JSON.stringify(value)), headers: [] }, clock.wallMs());
  const records = builder.finish(checksum);
  assignBatch(records, 0, { baseOffset: endOffset, leaderEpoch: -1 });
  const append = { records, expectedEnd: endOffset, logStartOffset: Math.max(logStartOffset, 0), isStopped: true };
  await appendMirrored(target, at, append, call);
}

export function reservingVersion(id: number): ReservingVersion {
  const schema = JSON.stringify({ type: 'record', name: `Reserved${id}`, fields: [] });
  return { subject: '__reserved_ids', version: id, id, schema };
}

/**
 * Only Moldau's registry reads the first record, which also holds for later contexts. Confluent's continues after the highest
 * id of a context, also if that version is deleted.
 */
function reservationRecords(highestId: number, contexts: ReadonlySet<string>): [key: string, value: object][] {
  const reserving = reservingVersion(highestId);
  const versions = [...contexts].map((prefix): [string, object] => {
    const subject = prefix + reserving.subject;
    const key = JSON.stringify({ keytype: 'SCHEMA', subject, version: reserving.version, magic: 1 });
    return [key, { ...reserving, subject, deleted: true }];
  });
  return [[RESERVATION_KEY, { highestId }], ...versions];
}

/** Warns after a whole failover if there was no copy that could take the jump. */
export function noteUncopiedSchemas(
  { store, name, note }: Omit<Failover, 'isForced'>,
  points: readonly { readonly topic: string; readonly hasCopy: boolean }[],
): void {
  const point = points.find(({ topic }) => topic === SCHEMAS_TOPIC);
  if (point === undefined ? store.link(name).topics.includes(SCHEMAS_TOPIC) : !point.hasCopy)
    note(
      `topic ${SCHEMAS_TOPIC} has no copy. Call PUT /reserved-ids at the schema registry here, or new schemas may get ids of the source`,
    );
}

/** Returns the id after which a registry continues, given the highest that it knows. A repeated failover gets the same. */
export async function jumpOf(
  { target, store, name }: TargetLink,
  { registry, known }: { readonly registry: string; readonly known: number },
  call: Call,
): Promise<number> {
  await store.refresh(call);
  const last = store.get(entryOf(registry), name);
  if (last?.isOwn) return last.highestId;
  const { clusterId } = await target.admin().describeCluster(call);
  const skipped = SKIPPED_IDS_MIN + ((xxhash32(utf8Encode(clusterId)) >>> 0) % SPREAD_IDS);
  const highestId = Math.min(Math.max(known, last?.highestId ?? 0) + skipped, ID_MAX);
  await store.put(entryOf(registry), name, { highestId, isOwn: true }, call);
  return highestId;
}

/** Hands the jumps of a link to its reversal. */
export async function inheritJumps(
  { store, name }: StoredLink,
  { oldStore, topics }: { readonly oldStore: LinkStore; readonly topics: readonly string[] },
  call: Call,
): Promise<void> {
  for (const entry of [IMPORTED, ...topics].map(entryOf)) {
    const last = oldStore.get(entry, name);
    if (last !== undefined) await store.put(entry, name, { ...last, isOwn: false }, call);
  }
}

/** Whether the original is known to accept no more records. */
async function isClosed({ source, store, name }: Failover, copy: ConfiguredTopic, call: Call): Promise<boolean> {
  if (store.link(name).fencedTopics.includes(copy.name)) return true;
  if (source === undefined) return false;
  const found = await withConfigs(source, [copy], { ...call, timeoutMs: SOURCE_MS }).catch((error: unknown) =>
    failureOf(error, call.signal),
  );
  return !(found instanceof Error) && found.every((original) => configOf(original, 'mirror.state') === 'stopped');
}

function entryOf(registry: string): Entry<ReservedSchemaIds> {
  return { kind: `schema-ids.${registry}`, codec: ReservedSchemaIds };
}

/** Returns undefined for a topic that is not declared as a registry's, and does not begin like one. */
function contentOf(
  target: Client,
  { topic, isDeclared }: { readonly topic: string; readonly isDeclared: boolean },
  call: Call,
): Promise<Content | undefined> {
  return withDeadline(target, call, async (signal) => {
    await using consumer = target.consumer({
      assignments: [{ topic, partition: 0, from: 'earliest' }],
      until: 'end',
      // The source may have committed a transaction that is open here.
      isolation: 'read-uncommitted',
      onBadRecord: 'skip',
      signal,
    });
    let highest = isDeclared ? 0 : undefined;
    const contexts = new Set(['']);
    for await (const message of consumer) {
      const id = idIn(message);
      if (id && message.key) contexts.add(contextIn(utf8DecodeLossy(message.key)));
      if (id !== undefined) highest = Math.max(highest ?? 0, id);
      else if (highest === undefined) break;
    }
    return highest === undefined ? undefined : { highestId: highest, contexts };
  });
}

/** Returns 0 for a registry's record without an id, and undefined for any other record. */
function idIn({ key, value }: Message): number | undefined {
  if (key === null || !REGISTRY_KEY.test(utf8DecodeLossy(key))) return undefined;
  return Number((value && ID_FIELD.exec(utf8DecodeLossy(value))?.[1]) ?? 0);
}

/** The key of a reservation names a context too, which can have no schemas. */
function contextIn(key: string): string {
  return key === RESERVATION_KEY ? '' : (CONTEXT_FIELD.exec(key)?.[1] ?? '');
}
