import { counter, gauge, getOrCreate, type Logger, type MetricSample, present, utf8Decode } from '@moldau/base';
import { type Client, type Isolation, type Message, MoldauError } from '@moldau/client';
import { TopicStore } from '@moldau/client/parts';
import { type Change, type ConfigRules, RegistryState } from '../core/registry-state.ts';
import { Rejection } from '../core/rejection.ts';
import type { MetadataCipher } from './metadata-cipher.ts';
import { decodeChange, keyOf } from './record-format.ts';
import { checkTopic, isMirrored, type WriteLimits } from './schemas-topic.ts';

/** For one call to the cluster, and for a wait without progress. It outlasts the election of a new leader. */
const CALL_MS_MAX = 15_000;

/** Applies the committed records of the topic to the state, from the moment that the topic exists. */
export class TopicReader {
  readonly state: RegistryState;
  readonly cipher: MetadataCipher | undefined;
  /** Called with the offset of each committed record. */
  onRecord: ((offset: bigint) => void) | undefined;
  /** Known once the topic exists. */
  writeLimits: WriteLimits | undefined;
  readonly #client: Client;
  readonly #topic: string;
  readonly #logger: Logger;
  readonly #failed = Promise.withResolvers<unknown>();
  readonly #otherKeys = new Map<string, Set<string>>();
  #store: TopicStore | undefined;
  #running: Promise<unknown> = Promise.resolve();
  #next: Promise<void> | undefined;
  #skippedCount = 0;
  #isStale = false;

  constructor(client: Client, topic: string, logger: Logger, rules: ConfigRules, cipher: MetadataCipher | undefined) {
    this.cipher = cipher;
    this.state = new RegistryState(rules);
    this.#client = client;
    this.#topic = topic;
    this.#logger = logger;
  }

  /** Resolves with the reason if the topic cannot be followed any longer, for example because it was deleted. */
  get failed(): Promise<unknown> {
    return this.#failed.promise;
  }

  /** Whether the state has records that a failback has removed. Their ids may belong to other schemas by now. */
  get isStale(): boolean {
    return this.#isStale;
  }

  get hasTopic(): boolean {
    return this.#store !== undefined;
  }

  /**
   * Resolves when the state has every change that any instance has acknowledged before the call. Callers that arrive
   * during one request to the cluster share the next one. @throws MoldauError
   */
  catchUp(): Promise<void> {
    if (this.#next === undefined) {
      this.#next = this.#running.then(() => {
        this.#next = undefined;
        return this.#readToEnd();
      });
      this.#running = Promise.allSettled([this.#next]);
    }
    return this.#next;
  }

  /** With `read-committed`, the end is before the first open transaction. The topic must exist. @throws MoldauError */
  endOffset(isolation: Isolation): Promise<bigint> {
    return present(this.#store, 'the store of the topic').endOffset(isolation);
  }

  /** Resolves when the state has the committed records below `end`. The topic must exist. @throws MoldauError */
  async readUpTo(end: bigint): Promise<void> {
    try {
      await present(this.#store, 'the store of the topic').readTo(end);
    } catch (error) {
      throw this.#withAdvice(error);
    }
  }

  /** Returns the other spellings of a key that the topic has. Registries differ in them, and compaction compares bytes. */
  otherKeys(key: string): Iterable<string> {
    return this.#otherKeys.get(key) ?? [];
  }

  *samples(): Iterable<MetricSample> {
    const { subjects, versions } = this.state.counts;
    yield gauge('moldau_registry_subjects', 'Subjects, with the soft-deleted ones.', subjects);
    yield gauge('moldau_registry_versions', 'Versions of all subjects, with the soft-deleted ones.', versions);
    yield counter('moldau_registry_records_skipped_total', 'Malformed records of the topic.', this.#skippedCount);
  }

  async #readToEnd(): Promise<void> {
    if (this.#store === undefined) {
      this.writeLimits = await checkTopic(this.#client.admin(), this.#topic, { timeoutMs: CALL_MS_MAX }, this.#logger);
      if (this.writeLimits === undefined) return;
      // Only a cluster without topics is restored, so this does not change any more.
      const { restoreId } = await this.#client.admin().describeCluster({ timeoutMs: CALL_MS_MAX });
      if (restoreId !== undefined) this.state.noteRestore(restoreId);
      this.#store = this.#follow();
    }
    await this.readUpTo(await this.endOffset('read-committed'));
  }

  #follow(): TopicStore {
    const store = new TopicStore(this.#client, {
      topic: this.#topic,
      apply: (message) => this.#take(message),
      reset: () => this.#clear(),
      replacesState: this.#isStale,
      timeoutMs: CALL_MS_MAX,
      progressRestartsTimeout: true,
    });
    store
      .follow()
      .catch((error: unknown) => this.#readAgain(store, error))
      .catch((error: unknown) => this.#failed.resolve(this.#withAdvice(error)));
    return store;
  }

  /**
   * Starts over if a failback has removed the tail of the topic. Any other loss of records ends the registry, because it
   * would give their ids to other schemas. @throws the error
   */
  async #readAgain(stopped: TopicStore, error: unknown): Promise<void> {
    const isCut = error instanceof MoldauError && ['LOG_TRUNCATED', 'OFFSET_OUT_OF_RANGE'].includes(error.code);
    if (!isCut || !(await isMirrored(this.#client.admin(), this.#topic, { timeoutMs: CALL_MS_MAX }))) throw error;
    this.#logger.warn('registry.reloading', { topic: this.#topic, reason: 'a failback has removed its last records' });
    this.#isStale = true;
    this.#store = this.#follow();
    await stopped.close();
  }

  #clear(): void {
    this.#isStale = false;
    this.state.clear();
    this.#otherKeys.clear();
  }

  #withAdvice(cause: unknown): unknown {
    if (!(cause instanceof MoldauError && cause.code === 'UNKNOWN_TOPIC_OR_PARTITION')) return cause;
    const message = `the topic ${this.#topic} was deleted: restore it before the registry starts again, or its ids are given to other schemas`;
    return new MoldauError(cause.code, message, { cause });
  }

  #take({ key, value, offset, timestamp }: Message): void {
    this.onRecord?.(offset);
    const record = { key: key ? utf8Decode(key) : '', value: value && utf8Decode(value) };
    let change: Change | undefined;
    try {
      change = decodeChange(record, timestamp, this.cipher);
    } catch (error) {
      if (!(error instanceof SyntaxError || error instanceof Rejection)) throw error;
      this.#skippedCount++;
      this.#logger.warn('registry.record_skipped', { offset: Number(offset), reason: error.message });
    }
    if (change === undefined) return;
    if (change.kind === 'plugin-version') {
      const { subject, version, value: id } = change;
      this.#logger.warn('registry.schema_unreadable', {
        subject,
        version,
        id,
        reason: 'Its type is that of a plugin.',
      });
    }
    this.state.apply(change);
    const ownKey = keyOf(change);
    if (ownKey === record.key) return;
    if (value === null) this.#otherKeys.get(ownKey)?.delete(record.key);
    else getOrCreate(this.#otherKeys, ownKey, () => new Set()).add(record.key);
  }
}
