import { numberOrKind } from '@moldau/base';
import type { Codec, Message, RecordHeader } from '@moldau/client';
import { checkedHeaders } from '@moldau/records';
import { copyOf, pack, unstamp } from '../stores/layout.ts';
import { keyValueSpec } from '../stores/readers.ts';
import { StoreAccess, scan } from '../stores/store-access.ts';
import { decoderOf, encoderOf, guarded } from '../task/failure.ts';
import { perTask, type TaskContext } from '../task/task-context.ts';
import { ProcessorTime } from '../time/processor-time.ts';
import { type Duration, durationMs } from '../topology/duration.ts';
import { heldTime, isCarried } from '../topology/flow-time.ts';
import type { Receive } from '../topology/graph.ts';
import { checkName } from '../topology/topic.ts';
import type { StoreSpec } from '../topology/topology.ts';
import { TopologyError } from '../topology-error.ts';
import { extend, type Flow, isPresent, labelOf } from './flow.ts';
import { checkKeysStay } from './placement.ts';
import { isTimestamp } from './topics.ts';

/** A store for processors. Those that name the same one share it, and run in one task. */
export interface StoreDefinition<K, V> {
  readonly spec: StoreSpec;
  readonly key: Codec<K>;
  readonly value: Codec<V>;
}

/** The part of a store in one task. `get` returns a copy: a change counts only after `put`. */
export interface KeyValueStore<K, V> {
  get(key: K): V | null;
  put(key: K, value: V): void;
  delete(key: K): void;
  /** Reads the keys `[start, end)` in the order of their bytes. The loop may delete them. Needs `isOrdered`. */
  entries(range?: { readonly start?: K; readonly end?: K }): Iterable<[key: K, value: V]>;
}

/** What a processor can see and do in its task. */
export interface ProcessorContext<K, V> {
  readonly partition: number;
  /** Event time of the current record, or the time of the current punctuation. */
  readonly timestamp: number;
  readonly headers: readonly RecordHeader[];
  /** The record that the task has read; missing in a punctuation. */
  readonly input: Message | undefined;
  /** The largest timestamp of the task; after a repartition topic, the least progress of its feeders. -1 at first. */
  readonly streamTimeMs: number;
  wallClockMs(): number;
  store<SK, SV>(definition: StoreDefinition<SK, SV>): KeyValueStore<SK, SV>;
  /** Passes a record to the next steps, by default with the current timestamp and headers. */
  forward(
    key: K,
    value: V,
    options?: { readonly timestamp?: number; readonly headers?: readonly RecordHeader[] },
  ): void;
  /** Calls a function at intervals. Returns a function that cancels that. */
  schedule(interval: Duration, by: 'stream-time' | 'wall-clock', punctuate: (nowMs: number) => void): () => void;
  onClose(close: () => void): void;
}

/** Creates the function that gets the records of a task. It is called once for each task. */
export type Processor<K, V, K2, V2> = (context: ProcessorContext<K2, V2>) => (value: V, key: K) => void;

export interface ProcessorOptions {
  readonly stores?: readonly StoreDefinition<unknown, unknown>[] | undefined;
  /** Promises that each forwarded key belongs to the partition of the task, so later steps need no repartition. */
  readonly keepsKeys?: boolean | undefined;
}

/** Defines a store. `isOrdered` allows `entries`, and makes new keys more expensive. @throws TopologyError */
export function keyValueStore<K, V>(
  name: string,
  key: Codec<K>,
  value: Codec<V>,
  { isOrdered = false }: { readonly isOrdered?: boolean } = {},
): StoreDefinition<K, V> {
  checkName(name);
  const layout = isOrdered ? 'key-value:ordered' : 'key-value';
  return { spec: keyValueSpec(name, { key, value }, { layout, isOrdered }), key, value };
}

/** Adds a processor of the user. */
export function processWith<K, V, K2, V2>(
  flow: Flow<K, V>,
  processor: Processor<K, V, K2, V2>,
  { stores = [], keepsKeys = false }: ProcessorOptions,
): Flow<K2, V2> {
  const { graph } = flow;
  const specs = stores.map(({ spec }) => spec);
  for (const spec of new Set(specs)) {
    const isShared = graph.steps.some((step) => step.stores?.includes(spec));
    if (!isShared) graph.claim('store', spec.name, 'rename one, or pass the same keyValueStore() to both processors');
  }
  const name = labelOf(flow, 'process');
  if (specs.length > 0) checkKeysStay(flow, name);
  const timeOf = perTask((task) => new ProcessorTime(task, flow.time));
  const step = { kind: 'process', stores: specs, time: isCarried(flow.time) ? flow.time : undefined };
  const output = extend<K, V, K2, V2>(flow, step, (next, task) =>
    openProcessor(processor, { name, specs, task, time: timeOf(task), next }),
  );
  const time = heldTime(flow.time, (task) => timeOf(task).outputMs);
  return { ...output, time, placement: keepsKeys ? flow.placement : undefined };
}

function openProcessor<K, V, K2, V2>(
  processor: Processor<K, V, K2, V2>,
  step: { name: string; specs: readonly StoreSpec[]; task: TaskContext; time: ProcessorTime; next: Receive<K2, V2> },
): Receive<K, V> {
  const { name, specs, task, time, next } = step;
  const { host } = task;
  let currentMs = -1;
  const context: ProcessorContext<K2, V2> = {
    partition: host.partition,
    get timestamp() {
      return currentMs;
    },
    get headers() {
      return task.headers;
    },
    get input() {
      return task.input;
    },
    get streamTimeMs() {
      return time.streamTimeMs;
    },
    wallClockMs: () => host.wallClockMs(),
    store(definition) {
      if (specs.includes(definition.spec)) return openStore(task, definition, () => Math.max(0, currentMs));
      throw new TopologyError(`${name} uses the store ${definition.spec.name}: add it to the option 'stores'`);
    },
    forward(key, value, { timestamp = currentMs, headers = task.headers } = {}) {
      checkTurn(task, 'forward');
      if (!isTimestamp(timestamp))
        throw new RangeError(`${numberOrKind(timestamp)} is no timestamp: use whole ms since 1970`);
      const { headers: outer, feederTimeMs } = task;
      const checked = headers === outer ? outer : checkedHeaders(headers);
      if (typeof checked === 'string') throw new TypeError(checked);
      time.noteForward(timestamp, { currentMs });
      task.headers = checked;
      try {
        next(key, value, timestamp);
      } finally {
        task.headers = outer;
        task.feederTimeMs = feederTimeMs;
      }
    },
    schedule(interval, by, punctuate) {
      const intervalMs = durationMs('the interval of a punctuation', interval, 1);
      time.intervalMs = Math.max(time.intervalMs, intervalMs);
      const call = guarded(name, punctuate);
      const run = (nowMs: number): void => {
        currentMs = nowMs;
        task.attempt(undefined, () => call(nowMs));
      };
      // Stream time is due at once, and then at the multiples of the interval. A restarted task has had its turn.
      const dueMs = task.isAttempting ? 0 : (Math.floor(time.streamTimeMs / intervalMs) + 1) * intervalMs;
      const cancel =
        by === 'wall-clock'
          ? task.wallSchedules.add({ dueMs: host.wallClockMs() + intervalMs, intervalMs, run })
          : time.schedules.add({
              dueMs,
              intervalMs,
              run,
            });
      task.onUndo(cancel);
      return cancel;
    },
    onClose: (close) => void task.onClose.push(close),
  };
  const handle = guarded(name, processor(context));
  return (key, value, timestamp) => {
    currentMs = timestamp;
    time.hasReceived = true;
    handle(value, key);
  };
}

function openStore<K, V>(
  task: TaskContext,
  definition: StoreDefinition<K, V>,
  nowMs: () => number,
): KeyValueStore<K, V> {
  const { name, isOrdered } = definition.spec;
  const access = new StoreAccess(task, name);
  const [encodeKey, decodeKey] = [encoderOf(name, definition.key), decoderOf(name, definition.key, 'state')];
  const [encode, decode] = [encoderOf(name, definition.value), decoderOf(name, definition.value, 'state')];
  const write = (key: K, value: V | null): void => {
    checkTurn(task, 'write to a store');
    const storeKey = copyOf(encodeKey(key));
    const next = isPresent(value) ? pack(nowMs(), encode(value)) : undefined;
    access.replace(storeKey, { previous: access.get(storeKey), next });
  };
  return {
    get(key) {
      const stored = access.get(encodeKey(key));
      return stored === undefined ? null : unstamp(stored, decode).value;
    },
    put: write,
    delete: (key) => write(key, null),
    *entries({ start, end } = {}) {
      if (!isOrdered) throw new TopologyError(`entries() needs the option 'isOrdered' for the store ${name}`);
      const range = {
        start: isPresent(start) ? encodeKey(start) : undefined,
        end: isPresent(end) ? encodeKey(end) : undefined,
      };
      for (const [key, stored] of scan(access, range)) yield [decodeKey(key), unstamp(stored, decode).value];
    },
  };
}

/** At any other time the effect would belong to no transaction. */
function checkTurn(task: TaskContext, action: string): void {
  if (!task.isAttempting) throw new TopologyError(`a processor can ${action} only for a record or in a punctuation`);
}
