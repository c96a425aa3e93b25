import { type AbortSignalLike, bytesEqual, MalformedBytesError, utf8Decode } from '@moldau/base';
import {
  bytes,
  type Client,
  CopyHistory,
  createInternalTopics,
  headerText,
  type Message,
  MissedDeletionsError,
  MoldauError,
  type ProducerRecord,
  string,
} from '@moldau/client';
import { EARLIEST, LATEST, listOffsets, partsOf } from '@moldau/client/parts';
import { MIRRORS_TOPIC } from '@moldau/metadata';
import { type MessageCodec, MirrorLink, MirrorProgress } from '@moldau/proto';
import { type Call, hasCode, mapConcurrently, withDeadline } from '../cluster/call.ts';
import { checkGuard, overtakenError } from './mirror-control.ts';
import { type Condition, StoreContent } from './store-content.ts';

/** The partition with the links into a cluster. Its values are in proto/moldau/mirror/v1/records.proto. */
const AT = { topic: MIRRORS_TOPIC, partition: 0 };
const READ_OFFSET_HEADER = 'read.offset';
const REPLACED_OFFSET_HEADER = 'replaced.offset';
const READ_BYTES = 1024 * 1024;
/** Each further write means that another process has written the link at the same moment. */
const LINK_WRITES_MAX = 8;
const TOPIC_CONFIGS = {
  'cleanup.policy': 'compact',
  'compression.type': 'uncompressed',
  // Every command reads the whole topic, and only closed segments are compacted.
  'segment.bytes': String(1024 * 1024),
  'max.message.bytes': String(8 * 1024 * 1024),
};

/** A kind of record that each link may have, under the key `KIND/NAME`. */
export interface Entry<T> {
  readonly kind: string;
  readonly codec: MessageCodec<T>;
}

export type EntryKind = Pick<Entry<unknown>, 'kind'>;

/** The records of a link under the keys `KIND/SCOPE/ID/NAME`. Each has its own key, so writers do not undo each other. */
export interface EntrySet<T> extends Entry<T> {
  /** Begins with the id of a topic of this cluster, which a dot may follow. */
  readonly scope: string;
  readonly name: string;
  readonly idOf: (value: T) => string | number;
}

/** The links into one cluster, as of the last {@link refresh}. */
export class LinkStore {
  readonly #client: Client;
  #content = new StoreContent();
  /** Gets the records. It is another one only while the topic is read again. */
  #next = this.#content;
  #history: CopyHistory;
  /** The numbers of the last read that has begun, and of the last one that has succeeded. */
  readonly #reads = { begun: 0, ended: 0 };
  #read = { topicId: '', endOffset: 0, leaderEpoch: -1 };
  #refreshed: Promise<unknown> = Promise.resolve();
  #producer: ReturnType<typeof producerOf> | undefined;

  constructor(client: Client) {
    this.#client = client;
    this.#history = new CopyHistory(client, AT);
  }

  /** @throws MoldauError */
  static async open(client: Client, call: Call): Promise<LinkStore> {
    const store = new LinkStore(client);
    await store.refresh(call);
    return store;
  }

  /** Reads all that was written before this call. @throws MoldauError */
  refresh(call: Call): Promise<void> {
    const { begun } = this.#reads;
    const read = async (): Promise<void> => {
      // The copiers of all partitions may wait here, and one read serves them all.
      if (this.#reads.ended > begun) return;
      const number = ++this.#reads.begun;
      await withDeadline(this.#client, call, (signal) => this.#readOn(call, signal));
      this.#content = this.#next;
      this.#reads.ended = number;
    };
    const refreshed = this.#refreshed.then(read);
    // Its caller gets the failure.
    this.#refreshed = Promise.allSettled([refreshed]);
    return refreshed;
  }

  /** Returns the links from one source. */
  linksFrom(clusterId: string): MirrorLink[] {
    return this.names()
      .map((name) => this.link(name))
      .filter(({ sourceClusterId }) => sourceClusterId === clusterId);
  }

  names(): string[] {
    return [...this.#content.values.keys()]
      .flatMap((key) => (key.startsWith('link/') ? key.slice('link/'.length) : []))
      .sort();
  }

  find(name: string): MirrorLink | undefined {
    return this.#decoded(`link/${name}`, MirrorLink);
  }

  /** @throws MoldauError RESOURCE_NOT_FOUND */
  link(name: string): MirrorLink {
    const link = this.find(name);
    if (link !== undefined) return link;
    const message = `this cluster has no mirror ${name}: a mirror belongs to the cluster that has the copies`;
    throw new MoldauError('RESOURCE_NOT_FOUND', message);
  }

  progress(name: string): MirrorProgress | undefined {
    return this.#decoded(`progress/${name}`, MirrorProgress);
  }

  get<T>({ kind, codec }: Entry<T>, name: string): T | undefined {
    return this.#decoded(`${kind}/${name}`, codec);
  }

  /** Returns the offset of the entry's last write that counts, or -1. */
  version({ kind }: EntryKind, name: string): number {
    return this.#content.version(`${kind}/${name}`);
  }

  members<T>({ kind, scope, name, codec }: EntrySet<T>): T[] {
    return [...(this.#content.sets.get(`${kind}/${scope}/${name}`) ?? [])].flatMap(
      (key) => this.#decoded(key, codec) ?? [],
    );
  }

  /** Adds or replaces members of a set, then removes others, and reads the result. @throws MoldauError */
  async changeMembers<T>(
    { kind, scope, name, codec, idOf }: EntrySet<T>,
    { added = [], removed = [] }: { readonly added?: readonly T[]; readonly removed?: readonly T[] },
    call: Call,
  ): Promise<void> {
    if (added.length + removed.length === 0) return;
    const keyOf = (value: T): string => `${kind}/${scope}/${idOf(value)}/${name}`;
    await mapConcurrently(added, (value) => this.#put(keyOf(value), codec.encode(value), call));
    await mapConcurrently(removed, (value) => this.#put(keyOf(value), null, call));
    await this.refresh(call);
  }

  /** Returns the keys of the link's sets, by the id of their topic. */
  memberKeys(name: string): Map<string, string[]> {
    const keys = [...this.#content.sets].flatMap(([set, own]) => (set.endsWith(`/${name}`) ? [...own] : []));
    return Map.groupBy(keys, (key) => key.split(/[/.]/)[1] ?? '');
  }

  async removeKeys(keys: readonly string[], call: Call): Promise<void> {
    await checkGuard(this.#client, call);
    await mapConcurrently(keys, (key) => this.#put(key, null, call));
  }

  /** Whether this is the stored version of the link. */
  isCurrent(link: MirrorLink): boolean {
    const stored = this.find(link.name);
    return stored !== undefined && bytesEqual(MirrorLink.encode(stored), MirrorLink.encode(link));
  }

  /** Creates the topic unless it exists. @throws MoldauError */
  async create(call: Call): Promise<void> {
    const topic = { name: MIRRORS_TOPIC, partitions: 1, configs: TOPIC_CONFIGS };
    await createInternalTopics(this.#client, [topic], call);
  }

  async putLink(link: MirrorLink, call: Call): Promise<void> {
    await checkGuard(this.#client, call);
    await this.#put(`link/${link.name}`, MirrorLink.encode(link), call);
  }

  putProgress(name: string, progress: MirrorProgress, call: Call): Promise<void> {
    return this.#put(`progress/${name}`, MirrorProgress.encode(progress), call);
  }

  put<T>({ kind, codec }: Entry<T>, name: string, value: T, call: Call): Promise<void> {
    return this.#put(`${kind}/${name}`, codec.encode(value), call);
  }

  /**
   * Stores an entry unless somebody has written it since the last refresh, and reads the result. Returns the {@link version}
   * that the entry has if this write counts.
   *
   * @throws MoldauError
   */
  putUnlessChanged<T>({ kind, codec }: Entry<T>, name: string, value: T, call: Call): Promise<number> {
    return this.#putUnlessChanged(`${kind}/${name}`, codec.encode(value), call);
  }

  /** Writes the values again whose last record does not count, so that compaction keeps them. @throws MoldauError */
  async secure(call: Call): Promise<void> {
    for (const key of [...this.#content.endangered])
      if (this.#content.endangered.has(key))
        await this.#putUnlessChanged(key, this.#content.values.get(key) ?? null, call);
  }

  /** Changes fields of the latest version of a link. However late it arrives, it undoes no other change. @throws MoldauError */
  async updateLink(name: string, change: (link: MirrorLink) => Partial<MirrorLink>, call: Call): Promise<MirrorLink> {
    const key = `link/${name}`;
    for (let writes = 0; writes < LINK_WRITES_MAX; writes++) {
      await this.refresh(call);
      const link = this.link(name);
      await checkGuard(this.#client, call);
      // Another task may have refreshed the store meanwhile.
      if (!this.isCurrent(link)) continue;
      const written = { ...link, ...change(link) };
      if ((await this.#putUnlessChanged(key, MirrorLink.encode(written), call)) === this.#content.version(key))
        return written;
      await this.secure(call);
    }
    throw overtakenError(name);
  }

  /** Removes all records of a link, the link itself last. @throws MoldauError */
  async remove(name: string, call: Call): Promise<void> {
    await this.clear(name, call);
    await this.#put(`link/${name}`, null, call);
  }

  /**
   * Removes all records of a link but the link itself, without which its copiers would end.
   *
   * @param keeps further kinds of records that stay
   * @throws MoldauError
   */
  async clear(name: string, call: Call, keeps: readonly string[] = []): Promise<void> {
    await this.refresh(call);
    const keys = [...this.#content.values.keys()].filter(
      (key) => key.endsWith(`/${name}`) && !['link', ...keeps].some((kind) => key.startsWith(`${kind}/`)),
    );
    await this.removeKeys(keys, call);
  }

  /** Ends the writes that still wait. */
  async close(): Promise<void> {
    await this.#producer?.close({ drain: false });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #put(key: string, value: Uint8Array | null, call: Call): Promise<void> {
    await this.#send({ key, value }, call);
  }

  async #putUnlessChanged(key: string, value: Uint8Array | null, call: Call): Promise<number> {
    const { readOffset, replacedOffset } = this.#content.conditionFor(key);
    const headers = { [READ_OFFSET_HEADER]: String(readOffset), [REPLACED_OFFSET_HEADER]: String(replacedOffset) };
    const offset = await this.#send({ key, value, headers }, call);
    await this.refresh(call);
    return offset;
  }

  /** Returns the offset of the record. */
  async #send(record: ProducerRecord<string>, call: Call): Promise<number> {
    this.#producer ??= producerOf(this.#client);
    const producer = this.#producer;
    try {
      const sent = await withDeadline(this.#client, call, () =>
        producer.send(MIRRORS_TOPIC, { ...record, partition: 0 }),
      );
      return Number(sent.offset);
    } catch (error) {
      // It would go on sending, and its record could overwrite a later decision.
      if (this.#producer === producer) this.#producer = undefined;
      await producer.close({ drain: false });
      throw error;
    }
  }

  async #readOn(call: Call, signal: AbortSignalLike): Promise<void> {
    const { timeoutMs } = call;
    const parts = partsOf(this.#client);
    try {
      const queries = [EARLIEST, LATEST].map((timestamp) => ({ ...AT, timestamp }));
      const [start = 0, end = 0] = (await listOffsets(parts, queries, { timeoutMs, signal })).map(
        ({ offset }) => offset,
      );
      const topicId = parts.metadata.topic(MIRRORS_TOPIC)?.topicId ?? '';
      if (topicId !== this.#read.topicId || end < this.#read.endOffset) this.#startOver(topicId);
      const offset = Math.max(start, this.#read.endOffset);
      if (offset >= end) return;
      await using consumer = this.#client.consumer({
        assignments: [
          { ...AT, from: BigInt(offset), leaderEpoch: offset === this.#read.endOffset ? this.#read.leaderEpoch : -1 },
        ],
        until: [{ ...AT, offset: BigInt(end) }],
        prefetchBytes: READ_BYTES,
        history: () => this.#history,
        signal,
      });
      for await (const { messages, nextOffset, leaderEpoch = -1 } of consumer.progress()) {
        for (const message of messages) this.#apply(message);
        this.#read = { topicId, endOffset: Number(nextOffset), leaderEpoch };
      }
      if (this.#read.endOffset < end) throw new MoldauError('CLOSED', 'the client is closed');
    } catch (error) {
      if (hasCode(error, 'LOG_TRUNCATED') || error instanceof MissedDeletionsError) {
        this.#startOver('');
        return await this.#readOn(call, signal);
      }
      if (!hasCode(error, 'UNKNOWN_TOPIC_OR_PARTITION')) throw unreadableError(MIRRORS_TOPIC, error);
      this.#startOver('');
    }
  }

  #startOver(topicId: string): void {
    this.#next = new StoreContent();
    this.#history = new CopyHistory(this.#client, AT);
    this.#read = { topicId, endOffset: 0, leaderEpoch: -1 };
  }

  #apply(message: Message): void {
    if (message.key === null) return;
    const [key, value] = [utf8Decode(message.key), message.value && Uint8Array.from(message.value)];
    this.#next.apply({ key, value, offset: Number(message.offset), condition: conditionOf(message) });
  }

  #decoded<T>(key: string, codec: MessageCodec<T>): T | undefined {
    const value = this.#content.values.get(key);
    try {
      return value && codec.decode(value);
    } catch (error) {
      throw unreadableError(`the record ${key} of ${MIRRORS_TOPIC}`, error);
    }
  }
}

function conditionOf(message: Message): Condition | undefined {
  const [read, replaced] = [headerText(message, READ_OFFSET_HEADER), headerText(message, REPLACED_OFFSET_HEADER)];
  if (read === undefined || replaced === undefined) return undefined;
  return { readOffset: Number(read), replacedOffset: Number(replaced) };
}

function producerOf(client: Client) {
  return client.producer({ key: string(), value: bytes() });
}

function unreadableError(what: string, error: unknown): unknown {
  const cause = hasCode(error, 'CORRUPT_MESSAGE') ? error.cause : error;
  if (!(cause instanceof MalformedBytesError)) return error;
  return new MoldauError(
    'INVALID_RECORD',
    `${what} cannot be read (${cause.message}): only moldau mirror may write to it`,
  );
}
