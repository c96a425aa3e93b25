import { encodeChecked, type KnownOptions, numberOrKind, type Offset, warnOfUnknownOptions } from '@moldau/base';
import type { BaseClient } from '../../admin/base-client.ts';
import { type TakeProgress, TopicFollower } from '../../admin/store/topic-follower.ts';
import { CALL_OPTIONS } from '../../core/base/call-options.ts';
import { checkChoice, checkObject, checkPartition } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { backoffMs, delay, LinkedAbortController, throwIfAborted } from '../../core/base/waiting.ts';
import type { KnownTopic } from '../../core/cluster/cluster-metadata.ts';
import type { DeclaredTopic } from '../../core/typed/typed-topic.ts';
import { badField } from '../../core/typed/validation.ts';
import { Deadline } from '../deadline.ts';
import type { KeyAccess } from '../key-access.ts';
import type { StoredRecord } from '../key-types.ts';
import type { KeyCodecs } from '../keyed-topic.ts';
import { checkTableSize, decodeRows, type Row, rowId, rowRecords } from './row-records.ts';
import { TableLoad } from './table-load.ts';
import { TableRows } from './table-rows.ts';
import type { CaughtUpOptions, TableEvent, TableOptions, WatchOptions } from './table-types.ts';
import { TableWatcher } from './table-watcher.ts';
import { type TopicEnds, topicEnds } from './topic-ends.ts';

const TABLE_OPTIONS: KnownOptions<keyof (TableOptions & KeyCodecs)> = {
  names: { ...CALL_OPTIONS.names, bytesMax: true, onBadRecord: true, key: true, value: true },
};
const BYTES_MAX_DEFAULT = 256 * 1024 * 1024;

interface TableSettings {
  readonly bytesMax: number;
  readonly onBadRecord: 'fail' | 'skip';
}

/** One read of the topic from its start. States: loading -> live, and either -> outdated. */
interface Pass {
  readonly number: number;
  state: 'loading' | 'live' | 'outdated';
  /** Undefined until the ends are known. */
  topic?: KnownTopic;
  /** Where the loading ends, by partition. */
  ends?: readonly Offset[];
  /** By partition: all committed records below this offset are taken. */
  readonly positions: Offset[];
}

/**
 * The last value of each key of a topic, in memory. Created by `client.table(...)`. It follows the committed records a
 * moment behind the topic. Records without a key are ignored, and a row stays when retention removes its record.
 *
 * If it may have missed a deletion, or the topic has lost records, was created again or has grown, it reads the topic again,
 * and then replaces all rows at once. After any other failure, and once it is closed, all its methods throw.
 */
export class Table<Key = Uint8Array, Value = Uint8Array, ReadKey = Key> {
  readonly #access: KeyAccess;
  readonly #topic: DeclaredTopic<Key, ReadKey, unknown, Value>;
  readonly #options: TableSettings;
  readonly #rows: TableRows<ReadKey, Value>;
  readonly #follower: TopicFollower;
  readonly #closed: LinkedAbortController;
  readonly #ended: Promise<void>;
  #pass: Pass = { number: 0, state: 'outdated', positions: [] };
  /** The pass from which the rows are. */
  #shown: Pass | undefined;

  /** @internal Programs call `client.table()`. */
  static async open<Key, Value, ReadKey>(
    client: BaseClient,
    access: KeyAccess,
    topic: DeclaredTopic<Key, ReadKey, unknown, Value>,
    options: TableOptions & KeyCodecs<unknown, unknown>,
  ): Promise<Table<Key, Value, ReadKey>> {
    warnOfUnknownOptions(client.ports.logger, 'client.table', options, TABLE_OPTIONS);
    const { bytesMax = BYTES_MAX_DEFAULT, onBadRecord = 'fail', timeoutMs } = options;
    checkChoice('onBadRecord', onBadRecord, ['fail', 'skip']);
    if (typeof bytesMax !== 'number' || !(bytesMax > 0))
      throw new MoldauError('INVALID_ARGUMENT', `bytesMax must be greater than 0, not ${numberOrKind(bytesMax)}`);
    const signal = new LinkedAbortController(access.closed, options.signal);
    let table: Table<Key, Value, ReadKey> | undefined;
    try {
      const deadline = new Deadline(client.ports, { signal, timeoutMs });
      const ends = await topicEnds(access, topic.name, deadline);
      table = new Table(client, access, topic, { bytesMax, onBadRecord, ends });
      await table.#untilLive(() => true, deadline);
      return table;
    } catch (error) {
      await table?.close();
      throw error;
    } finally {
      signal.unlink();
    }
  }

  private constructor(
    client: BaseClient,
    access: KeyAccess,
    topic: DeclaredTopic<Key, ReadKey, unknown, Value>,
    { bytesMax, onBadRecord, ends }: TableSettings & { readonly ends: TopicEnds },
  ) {
    this.#access = access;
    this.#topic = topic;
    this.#options = { bytesMax, onBadRecord };
    this.#rows = new TableRows(topic.name, bytesMax);
    this.#follower = new TopicFollower(client, {
      topic: topic.name,
      begin: (isFirst) => this.#begin(isFirst ? ends : undefined),
      readsAgainAfter: ({ code }) => code === 'OFFSET_OUT_OF_RANGE' || code === 'LOG_TRUNCATED',
    });
    this.#closed = new LinkedAbortController(access.closed);
    this.#ended = this.#follow();
  }

  /** Number of rows. @throws MoldauError why the table has stopped */
  get size(): number {
    return this.#current.size;
  }

  /** Returns the row of a key, or null. `keys.append` takes its version. @throws MoldauError BAD_RECORD; why the table has stopped */
  get(key: Key): StoredRecord<Value> | null {
    return this.#current.get(rowId(this.#topic, this.#encode(key)))?.record ?? null;
  }

  /** Returns the keys with their rows, as they are now. @throws MoldauError why the table has stopped */
  entries(): [ReadKey, StoredRecord<Value>][] {
    return Array.from(this.#current.values(), ({ key, record }) => [key, record]);
  }

  /**
   * Returns the changes from this call on, until the loop is left or the table is closed. A watcher that is more than 16 MiB
   * behind gets only the last change of each key. The loop throws if the table fails.
   *
   * @throws MoldauError ABORTED; why the table has stopped
   */
  watch(options: WatchOptions = {}): AsyncIterableIterator<TableEvent<ReadKey, Value>> {
    checkObject('options', options);
    warnOfUnknownOptions(this.#access.context.ports.logger, 'table.watch', options, {
      names: { snapshot: true, signal: true },
    });
    throwIfAborted(options.signal);
    const rows = this.#current;
    return new TableWatcher(this.#rows.watchers, options.snapshot ? [...rows.values()] : undefined, options.signal);
  }

  /**
   * Resolves when the table has all that was acknowledged before the call, or with `to` one such write. It waits for open
   * transactions.
   *
   * @throws MoldauError TIMED_OUT, ABORTED, the broker's rejections, and why the table has stopped
   */
  async caughtUp(options: CaughtUpOptions = {}): Promise<void> {
    const { ports } = this.#access.context;
    checkObject('options', options);
    warnOfUnknownOptions(ports.logger, 'table.caughtUp', options, { names: { ...CALL_OPTIONS.names, to: true } });
    this.#throwIfStopped();
    const pass = this.#pass;
    const signal = new LinkedAbortController(this.#closed, options.signal);
    try {
      const deadline = new Deadline(ports, { signal, timeoutMs: options.timeoutMs });
      const ends = knownEnds(options, pass) ?? (await this.#askEnds(pass, deadline));
      // A later pass has asked for its ends after this call.
      await this.#untilLive(() => this.#pass !== pass || hasReached(pass, ends), deadline);
    } finally {
      signal.unlink();
    }
  }

  /** Stops following the topic, frees the rows, and ends the loops of watchers. Can be called repeatedly. */
  async close(): Promise<void> {
    this.#closed.abort(new MoldauError('CLOSED', `the table of topic ${this.#topic.name} is closed`));
    await Promise.all([this.#follower.close(), this.#ended]);
  }

  /** Calls {@link close} at the end of the block of `await using`. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  get #current(): ReadonlyMap<string, Row<ReadKey, Value>> {
    this.#throwIfStopped();
    return this.#rows.byId;
  }

  #throwIfStopped(): void {
    this.#follower.throwIfStopped();
    throwIfAborted(this.#closed);
  }

  #encode(key: Key): Uint8Array {
    try {
      return encodeChecked(this.#topic.key, key);
    } catch (cause) {
      if (cause instanceof MoldauError) throw cause;
      throw badField({ topic: this.#topic.name, part: 'key' }, 'is rejected by its codec', cause);
    }
  }

  #untilLive(isReached: () => boolean, { timeoutMs, leftMs, signal }: Deadline): Promise<void> {
    const isRead = (): boolean => this.#pass.state === 'live' && isReached();
    return this.#follower.untilRead(isRead, { timeoutMs, leftMs, signal, restarts: true });
  }

  /** The consumer notices lost records only with its next fetch. Until then, their offsets would count as read. */
  async #askEnds(pass: Pass, deadline: Deadline): Promise<readonly Offset[]> {
    const before = pass.ends?.map((end, partition) => Math.max(end, pass.positions[partition] ?? 0)) ?? [];
    const { ends } = await topicEnds(this.#access, this.#topic.name, deadline);
    if (ends.some((end, partition) => end < (before[partition] ?? 0))) this.#giveUp(pass, 'the topic has lost records');
    return ends;
  }

  async #follow(): Promise<void> {
    const { metadata, ports } = this.#access.context;
    const stopListening = metadata.onChange(() => this.#checkTopic());
    try {
      await this.#follower.follow();
      this.#follower.throwIfStopped();
    } catch (err) {
      // Before the first rows, the caller of `open` gets the error.
      if (this.#shown !== undefined && !(err instanceof MoldauError && err.code === 'CLOSED'))
        ports.logger.error('table.failed', { topic: this.#topic.name, err });
      this.#rows.end(err);
    }
    stopListening();
    this.#closed.unlink();
    await this.#follower.close();
  }

  #checkTopic(): void {
    const { topic: read } = this.#pass;
    const now = this.#access.context.metadata.topic(this.#topic.name);
    if (read === undefined || now === undefined) return;
    if (now.topicId !== read.topicId) this.#giveUp(this.#pass, 'the topic has another id');
    else if (now.partitionCount !== read.partitionCount) this.#giveUp(this.#pass, 'partitions were added');
  }

  #giveUp(pass: Pass, reason: string): void {
    if (pass !== this.#pass || pass.state === 'outdated') return;
    pass.state = 'outdated';
    this.#follower.readAgain(reason);
  }

  /** Like its consumer, a table waits for the cluster without a limit. */
  async #endsForAnother({ number }: Pass): Promise<TopicEnds> {
    const { ports, metadata } = this.#access.context;
    const signal = this.#closed;
    const unfinishedCount = number - 1 - (this.#shown?.number ?? 0);
    if (unfinishedCount > 0) await delay(ports.timers, backoffMs(ports.random, unfinishedCount), signal);
    const ask = (): Promise<TopicEnds> => topicEnds(this.#access, this.#topic.name, new Deadline(ports, { signal }));
    return await metadata.patiently(ask, { signal, timeoutMs: Infinity });
  }

  async #begin(known: TopicEnds | undefined): Promise<TakeProgress> {
    const { ports, metadata } = this.#access.context;
    const { name } = this.#topic;
    const pass: Pass = { number: this.#pass.number + 1, state: 'loading', positions: [] };
    this.#pass = pass;
    const { topic, ends, hasIndex } = known ?? (await this.#endsForAnother(pass));
    pass.topic = topic;
    pass.ends = ends;
    this.#checkTopic();
    const decoding = { ...this.#options, logger: ports.logger };
    let load: TableLoad | undefined = new TableLoad(!hasIndex && ends.length > 1);
    return async (progress) => {
      // Nothing else shows added partitions to a busy consumer.
      if (!hasIndex) metadata.refreshIfOld(ports.clock.nowMs());
      const records = rowRecords(this.#topic, progress);
      if (load === undefined) this.#rows.apply(await decodeRows(this.#topic, records, decoding));
      else for (const record of records) load.add(record);
      pass.positions[progress.partition] = Number(progress.nextOffset);
      if (load === undefined) return;
      checkTableSize(name, { ...this.#options, bytes: load.bytes });
      if (!hasReached(pass, ends)) return;
      const rows = await decodeRows(this.#topic, load.records(), decoding);
      if (pass.state === 'outdated') return;
      this.#rows.replace(rows, this.#shown?.topic?.topicId === topic.topicId);
      load = undefined;
      pass.state = 'live';
      this.#shown = pass;
    };
  }
}

function hasReached({ positions }: Pass, ends: readonly Offset[]): boolean {
  return ends.every((end, partition) => (positions[partition] ?? 0) >= end);
}

/** Returns the ends that include a write, unless the pass cannot tell from its place. @throws MoldauError INVALID_ARGUMENT */
function knownEnds({ to }: CaughtUpOptions, { topic }: Pass): readonly Offset[] | undefined {
  if (to === undefined) return undefined;
  checkObject('to', to);
  checkPartition('to.partition', to.partition);
  if (!(to.offset >= 0n) || to.partition >= (topic?.partitionCount ?? 0)) return undefined;
  return Array.from({ length: to.partition + 1 }, (_, each) => (each === to.partition ? Number(to.offset) + 1 : 0));
}
