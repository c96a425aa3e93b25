/**
 * The source's registry may have given out ids that the target never got, and producers and saved records keep them. So the
 * ids of the target jump. A link stores each jump, and a failback hands it to the reversed link: the next jump then clears
 * it, even if nothing was copied in between. All calls throw MoldauError.
 */

import { utf8DecodeLossy, utf8Encode } from '@moldau/base';
import type { Client, Message } from '@moldau/client';
import { partsOf } from '@moldau/client/parts';
import { ReservedSchemaIds } from '@moldau/proto';
import { assignBatch, BatchBuilder } from '@moldau/records';
import { type Call, failureOf, SOURCE_MS, withDeadline } from '../../cluster/call.ts';
import { appendMirrored, describeMirrored } from '../../cluster/mirror-calls.ts';
import { type ConfiguredTopic, configOf, withConfigs } from '../../cluster/topics.ts';
import type { StoredLink } from '../../history/history-entries.ts';
import type { Entry, LinkStore } from '../../link/link-store.ts';

/** The default of Moldau's registry and of Confluent's. */
export const SCHEMAS_TOPIC = '_schemas';
/** Names the registry of an import, whose topic the link does not know. */
export const IMPORTED = '';

/** Ids continue after a multiple of this, and skip at least half as many. There is room for 2,000 jumps. */
const JUMP_IDS = 1_000_000;
/** A registry that has reserved this id refuses new schemas. */
const ID_MAX = 2 ** 31 - 1;
/** See record-format.ts of the registry. */
const RESERVATION_KEY = '{"keytype":"NOOP","subject":":.__GLOBAL:__highest_id","magic":0}';
const REGISTRY_KEY = /"keytype"\s*:\s*"(SCHEMA|CONFIG|MODE|NOOP|CONTEXT|ASSOC|(DELETE|CLEAR)_SUBJECT)"/;
/** Within the text of a schema, quotes are escaped. */
const ID_FIELD = /"(?:id|highestId)"\s*:\s*(\d+)/;

interface Failover extends StoredLink {
  readonly target: Client;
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
  const known = await highestIdIn(target, { topic: copy.name, isDeclared }, call).catch((error: unknown) => {
    // A forced failover must not depend on old records, which may be in a bucket that is gone.
    const { message } = failureOf(error, call.signal);
    link.note(
      `topic ${copy.name} cannot be read (${message}). If a schema registry uses it, call PUT /reserved-ids there, or new schemas may get ids of the source`,
    );
    return undefined;
  });
  if (known === undefined) return;
  const highestId = await jumpOf(link, { registry: copy.name, known }, call);
  if (highestId <= known) return;
  const { endOffset, logStartOffset } = await describeMirrored(target, at, call);
  const { clock, checksum } = partsOf(target).ports;
  const builder = new BatchBuilder({});
  const value = utf8Encode(JSON.stringify({ highestId }));
  builder.append({ key: utf8Encode(RESERVATION_KEY), value, headers: [] }, clock.wallMs());
  const records = builder.finish(checksum);
  assignBatch(records, 0, { baseOffset: endOffset, leaderEpoch: -1 });
  const append = { records, expectedEnd: endOffset, logStartOffset: Math.max(logStartOffset, 0), isStopped: true };
  await appendMirrored(target, at, append, call);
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
  { store, name }: StoredLink,
  { registry, known }: { readonly registry: string; readonly known: number },
  call: Call,
): Promise<number> {
  await store.refresh(call);
  const last = store.get(entryOf(registry), name);
  if (last?.isOwn) return last.highestId;
  const highestId = Math.min((Math.round(Math.max(known, last?.highestId ?? 0) / JUMP_IDS) + 1) * JUMP_IDS, ID_MAX);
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
function highestIdIn(
  target: Client,
  { topic, isDeclared }: { readonly topic: string; readonly isDeclared: boolean },
  call: Call,
): Promise<number | undefined> {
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
    for await (const message of consumer) {
      const id = idIn(message);
      if (id !== undefined) highest = Math.max(highest ?? 0, id);
      else if (highest === undefined) break;
    }
    return highest;
  });
}

/** Returns 0 for a registry's record without an id, and undefined for any other record. */
function idIn({ key, value }: Message): number | undefined {
  if (key === null || !REGISTRY_KEY.test(utf8DecodeLossy(key))) return undefined;
  return Number((value && ID_FIELD.exec(utf8DecodeLossy(value))?.[1]) ?? 0);
}
