import {
  Backoff,
  base64Encode,
  type KnownOptions,
  kindOf,
  type OptionName,
  present,
  quoted,
  stringifiable,
  warnOfUnknownOptions,
} from '@moldau/base';
import type { KeyRecord } from '@moldau/proto';
import { IF_VERSION, parseVersion, type RecordData, versionText } from '@moldau/records';
import { CALL_OPTIONS } from '../core/base/call-options.ts';
import { checkObject } from '../core/base/checks.ts';
import { MoldauError, unlessError } from '../core/base/errors.ts';
import { delay, LinkedAbortController } from '../core/base/waiting.ts';
import { readField } from '../core/consumer/typed-fields.ts';
import { type ProducerRecord, withOwnBytes } from '../core/records/record.ts';
import { encodeTypedRecord } from '../core/typed/typed-record.ts';
import type { DeclaredTopic } from '../core/typed/typed-topic.ts';
import { Deadline } from './deadline.ts';
import type { KeyAccess, KeyState } from './key-access.ts';
import type { KeyAnswer } from './key-reader.ts';
import type {
  AppendOptions,
  AppendResult,
  Decide,
  HistoryOptions,
  KeyCallOptions,
  StoredRecord,
  UpdateOptions,
} from './key-types.ts';
import type { Handover } from './turns.ts';

const HISTORY_OPTIONS: KnownOptions<keyof HistoryOptions> = { names: { ...CALL_OPTIONS.names, after: true } };
const UPDATE_OPTIONS: KnownOptions<keyof UpdateOptions> = { names: { ...HISTORY_OPTIONS.names, headers: true } };
const APPEND_OPTIONS: KnownOptions<keyof AppendOptions> = {
  names: { ...CALL_OPTIONS.names, ifVersion: true, headers: true },
};

/** The pauses after conflicts. The first is about one round trip; the last spreads a hundred racers over as many. */
const CONFLICT_BACKOFF = { msMin: 2, msMax: 500 };
/** The most that `update` holds of one history. Each record counts with {@link RECORD_BYTES} besides its value. */
const HISTORY_BYTES_MAX = 256 * 1024 * 1024;
const RECORD_BYTES = 200;

/**
 * Reads and changes single keys of a topic with `keyIndex`. Created by `client.keys(...)`. Each read sees all writes that
 * were acknowledged before it began. Writers give a `Value`, and readers get what its schema makes of it.
 *
 * All calls can fail with INVALID_ARGUMENT, BAD_RECORD, TIMED_OUT, ABORTED, CLOSED, and the broker's rejections:
 * INVALID_REQUEST if the topic lacks the index, and UNSUPPORTED_VERSION if the cluster is too old.
 */
export class Keys<Key = Uint8Array, Value = Uint8Array, ReadValue = Value> {
  readonly #access: KeyAccess;
  readonly #topic: DeclaredTopic<Key, unknown, Value, ReadValue>;

  /** @internal Programs call `client.keys()`. */
  constructor(access: KeyAccess, topic: DeclaredTopic<Key, unknown, Value, ReadValue>) {
    access.checkProtocol(topic.name);
    this.#access = access;
    this.#topic = topic;
  }

  /** Returns the last record of a key; null if the key is new or deleted. @throws MoldauError */
  async get(key: Key, options: KeyCallOptions = {}): Promise<StoredRecord<ReadValue> | null> {
    const deadline = this.#begin('keys.get', options, CALL_OPTIONS);
    const { records, partition } = await this.#read(await this.#encodeKey(key, deadline), undefined, deadline);
    const last = records.at(-1);
    return last === undefined ? null : await this.#decode(last, partition);
  }

  /**
   * Yields the records of a key since its last tombstone, oldest first. It needs `keyIndex: 'history'`, and reads page by
   * page.
   *
   * @throws MoldauError CONFLICT if `after` is not in the history, or if a tombstone erases it between two pages
   */
  async *history(key: Key, options: HistoryOptions = {}): AsyncGenerator<StoredRecord<ReadValue>, void> {
    const first = this.#begin('keys.history', options, HISTORY_OPTIONS);
    const after = checkedVersion('after', options.after ?? null);
    const deadline = (): Deadline => new Deadline(this.#access.context.ports, options);
    for await (const { records, partition } of this.#pages(await this.#encodeKey(key, first), after, deadline))
      for (const record of records) yield await this.#decode(record, partition);
  }

  /**
   * Appends values to a key if it has the version `ifVersion`. All are written, or none. A null value is a tombstone, which
   * deletes the key.
   *
   * @throws MoldauError OUTCOME_UNKNOWN if they may have been written. After any other code they were not, such as CONFLICT
   * or MESSAGE_TOO_LARGE
   */
  async append(key: Key, values: readonly (Value | null)[], options: AppendOptions): Promise<AppendResult> {
    const deadline = this.#begin('keys.append', options, APPEND_OPTIONS);
    const ifVersion = checkedVersion('ifVersion', options.ifVersion);
    if (!Array.isArray(values) || values.length === 0)
      throw this.#invalid('values must be a list with at least one value: write append(key, [value], { ifVersion })');
    // All are encoded before the call returns, because the caller may reuse its buffers.
    const encoded = this.#encode([{ key, value: null }, ...recordsOf(values, options)], deadline);
    const [first, ...records] = encoded instanceof Promise ? await encoded : encoded;
    const bytes = this.#keyOf(first, key);
    return await this.#access.append({ topic: this.#topic.name, key: bytes, records, ifVersion }, deadline);
  }

  /**
   * Reads a key, and appends what the function returns unless the key has changed. If it has, it begins again. The function
   * gets the key's history, or a list with its last value; for a new or deleted key, an empty list. If it returns no value,
   * nothing is written, and the result is null. The updates of one client for one key take turns.
   *
   * @throws the error of the function; MoldauError CONFLICT only if `after` is not in the history; INVALID_CONFIG if the
   * topic has another `keyIndex` than its declaration; OUTCOME_UNKNOWN if the last values may have been written. The
   * function does not run again then
   */
  async update(key: Key, decide: Decide<Value, ReadValue>, options: UpdateOptions = {}): Promise<AppendResult | null> {
    this.#begin('keys.update', options, UPDATE_OPTIONS);
    checkedVersion('after', options.after ?? null);
    if (typeof decide !== 'function') throw this.#invalid(`update needs a function, not ${kindOf(decide)}`);
    const { context, closed, turns } = this.#access;
    const signal = new LinkedAbortController(closed, options.signal);
    try {
      const deadline = new Deadline(context.ports, { signal, timeoutMs: options.timeoutMs });
      const bytes = await this.#encodeKey(key, deadline);
      const name = `${this.#topic.name} ${base64Encode(bytes)}`;
      return await turns.run(name, deadline, (handover) =>
        this.#update(bytes, decide, options, { deadline, handover }),
      );
    } finally {
      signal.unlink();
    }
  }

  async #update(
    key: Uint8Array,
    decide: Decide<Value, ReadValue>,
    options: UpdateOptions,
    { deadline, handover }: { readonly deadline: Deadline; readonly handover: Handover<KeyState> },
  ): Promise<AppendResult | null> {
    const { timers, random } = this.#access.context.ports;
    const topic = this.#topic.name;
    const backoff = new Backoff(random, CONFLICT_BACKOFF);
    const after = options.after ?? null;
    for (let attempts = 1; ; attempts++) {
      const known = handover.left?.after === after ? handover.left : undefined;
      const state = await this.#readState(key, known, after, deadline);
      handover.left = state;
      if (state !== undefined) {
        const values = await deadline.wait(this.#decide(decide, state), 'the function of update has not ended');
        if (values.length === 0) return null;
        const records = await this.#encode(recordsOf(values, options), deadline);
        const appended = this.#access.append({ topic, key, records, ifVersion: state.version }, deadline);
        const result = await unlessError('CONFLICT', appended);
        if (result !== undefined) return result;
      }
      const waitMs = backoff.next();
      if (waitMs >= deadline.leftMs)
        throw deadline.late(
          `others have changed the key in topic ${topic} during all ${attempts} attempts to update it`,
        );
      await delay(timers, waitMs, deadline.signal);
    }
  }

  /** Values are decoded for each attempt, because the function may change them. */
  async #decide(decide: Decide<Value, ReadValue>, state: KeyState): Promise<readonly (Value | null)[]> {
    const current: ReadValue[] = [];
    for (const record of state.records) current.push((await this.#decode(record, state.partition)).value);
    const values = await decide(current, { version: state.version });
    if (Array.isArray(values)) return values;
    throw this.#invalid(`the function of update must return a list of values, not ${kindOf(values)}`);
  }

  /** Reads only what `known` lacks of a history. Returns undefined if a tombstone has erased what was read. */
  async #readState(
    key: Uint8Array,
    known: KeyState | undefined,
    after: string | null,
    deadline: Deadline,
  ): Promise<KeyState | undefined> {
    const { name: topic, configs } = this.#topic;
    const index = await this.#access.indexOf(topic, key, deadline);
    if ((configs?.['key.index'] ?? index) !== index) {
      const message = `topic ${topic} has key.index=${index}, so update would get other values than its declaration says: correct keyIndex, or use a new topic`;
      throw new MoldauError('INVALID_CONFIG', message, { topic });
    }
    if (after === null && index === 'last') {
      const { records, partition } = await this.#read(key, undefined, deadline);
      return { after, records, partition, version: lastVersion(records) ?? null };
    }
    const reading = this.#readHistory(key, known ?? { after, records: [], partition: -1, version: after }, deadline);
    return await (after === null ? unlessError('CONFLICT', reading) : reading);
  }

  async #readHistory(key: Uint8Array, known: KeyState, deadline: Deadline): Promise<KeyState> {
    let { records, partition } = known;
    for await (const page of this.#pages(key, known.version, () => deadline)) {
      records = records.concat(page.records);
      partition = page.partition;
      if (records.reduce((sum, { value }) => sum + RECORD_BYTES + value.length, 0) > HISTORY_BYTES_MAX)
        throw this.#invalid(
          `the history takes over ${HISTORY_BYTES_MAX} bytes: keep a snapshot, and give its version as after`,
        );
    }
    return { after: known.after, records, partition, version: lastVersion(records) ?? known.version };
  }

  async *#pages(key: Uint8Array, first: string | null, deadline: () => Deadline): AsyncGenerator<KeyAnswer, void> {
    const topic = this.#topic.name;
    for (let after = first; ; ) {
      const page = await this.#read(key, after, deadline());
      if (page.isUnknownVersion) {
        const message = `version ${after} is not in the history of the key in topic ${topic}, which may have been deleted since: read it from its start`;
        throw new MoldauError('CONFLICT', message, { topic, partition: page.partition });
      }
      yield page;
      if (!page.hasMore) return;
      after = present(lastVersion(page.records), 'the last record of a page');
    }
  }

  #read(key: Uint8Array, historyAfter: string | null | undefined, deadline: Deadline): Promise<KeyAnswer> {
    return this.#access.reader.read({ topic: this.#topic.name, at: key, key, historyAfter }, deadline);
  }

  #begin<Options extends KeyCallOptions>(
    call: string,
    options: Options,
    known: KnownOptions<OptionName<Options>>,
  ): Deadline {
    const { ports } = this.#access.context;
    checkObject(`the options of ${call}`, options);
    warnOfUnknownOptions(ports.logger, call, options, known);
    return new Deadline(ports, options);
  }

  async #encodeKey(key: Key, deadline: Deadline): Promise<Uint8Array> {
    const [encoded] = await this.#encode([{ key, value: null }], deadline);
    return this.#keyOf(encoded, key);
  }

  #keyOf(encoded: RecordData | undefined, given: Key): Uint8Array {
    if (encoded?.key) return encoded.key;
    throw this.#invalid(`the key must not be ${kindOf(given)}`);
  }

  /** Returns a promise only if a schema or the registry needs time. */
  #encode(records: readonly ProducerRecord<Key, Value>[], deadline: Deadline): RecordData[] | Promise<RecordData[]> {
    const of = { registrations: this.#access.context.registrations, nowMs: 0 };
    const encoded = records.map((record) => withOwnBytes(encodeTypedRecord(this.#topic, record, of)));
    if (encoded.some(({ data }) => data.headers.some(({ name }) => name === IF_VERSION)))
      throw this.#invalid(`the client sets the header ${IF_VERSION} itself: leave it out`);
    if (encoded.every(({ pending }) => pending === undefined)) return encoded.map(({ data }) => data);
    const completed = encoded.map(async ({ data, pending }) => {
      const fields = await pending;
      if (fields instanceof MoldauError) throw fields;
      return { ...data, ...fields };
    });
    return deadline.wait(Promise.all(completed), 'the schema or the registry has not answered');
  }

  async #decode(record: KeyRecord, partition: number): Promise<StoredRecord<ReadValue>> {
    const { offset, timestampMs: timestamp } = record;
    const field = { topic: this.#topic.name, partition, offset, part: 'value' } as const;
    const read = await readField(this.#topic.value, record.value, field);
    if (read instanceof MoldauError) throw read;
    const headers = record.headers.map(({ name, value }) => ({ name, value: value ?? null }));
    const value = read.output as ReadValue;
    return stringifiable({
      value,
      version: versionText(record),
      partition,
      offset: BigInt(offset),
      timestamp,
      headers,
    });
  }

  #invalid(problem: string): MoldauError {
    const topic = this.#topic.name;
    return new MoldauError('INVALID_ARGUMENT', `topic ${topic}: ${problem}`, { topic });
  }
}

function recordsOf<Value>(
  values: readonly (Value | null)[],
  { headers }: UpdateOptions,
): ProducerRecord<never, Value>[] {
  // Unlike `map`, a spread turns the holes of a list into values, which are then refused.
  return [...values].map((value) => ({ value, headers }));
}

function lastVersion(records: readonly KeyRecord[]): string | undefined {
  const last = records.at(-1);
  return last && versionText(last);
}

/** @throws MoldauError INVALID_ARGUMENT */
function checkedVersion(name: string, given: string | null): string | null {
  if (given === null || (typeof given === 'string' && parseVersion(given) !== undefined)) return given;
  const shown = typeof given === 'string' ? quoted(given) : kindOf(given);
  const message = `${name} must be the version of a record, or null for a key without one, not ${shown}`;
  throw new MoldauError('INVALID_ARGUMENT', message);
}
