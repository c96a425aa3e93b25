import { classOf, kindOf, parseIsoTime } from '@moldau/base';
import type { Codec, DeclaredTopic, Message } from '@moldau/client';
import { isValidTimestamp } from '@moldau/records';
import { narrowCodec } from '../stores/layout.ts';
import { decoderOf, encoderOf, Failure, guarded } from '../task/failure.ts';
import { DEFAULT_PARTITIONER, PARTITIONERS, type Partitioner } from '../task/partitioner.ts';
import type { TaskContext } from '../task/task-context.ts';
import { Feed, takeFeederTime } from '../time/feed.ts';
import { timeOfSource } from '../topology/flow-time.ts';
import type { Graph, OwnOutlet, Receive, SourceReader } from '../topology/graph.ts';
import { hasSchema, refOf, type SinkTopic, type Source, type Topic, topic } from '../topology/topic.ts';
import { TopologyError } from '../topology-error.ts';
import { extend, extendWithinStep, type Flow, isPresent, labelOf, PRESENCE, requireCodec } from './flow.ts';
import { checkPlacement } from './placement.ts';
import { sinkEncoder } from './sink-encoder.ts';

export interface SourceOptions<K, V> {
  /** Returns the event time as Unix time in whole ms. Default, and for tombstones: the timestamp of the record. */
  readonly timestamp?: ((value: V, key: K | null, message: Message) => number) | undefined;
  /** How the producers choose the partition of a key. Default `murmur2`. Steps that rely on it check each key. */
  readonly partitioner?: Partitioner | undefined;
}

/** Adds a step that reads a topic. */
export function readTopic<K, V>(
  graph: Graph,
  from: Source<K, V>,
  options: Pick<SourceOptions<K, V>, 'timestamp'> & { readonly kind: string; readonly isGlobal?: boolean },
): Flow<K | null, V | null> {
  const advice = from.isInternal ? "give one of them a 'name'" : 'read it once, and use that stream or table twice';
  graph.claim('source', from.name, advice);
  const { kind, isGlobal = false } = options;
  const { partitioner = DEFAULT_PARTITIONER } = from;
  if (!Object.hasOwn(PARTITIONERS, partitioner)) {
    const names = Object.keys(PARTITIONERS).join(', ');
    throw new TopologyError(`the partitioner of ${from.name} must be one of ${names}, not ${String(partitioner)}`);
  }
  const given = isGlobal ? anyTime : options.timestamp;
  const extract = given && timeExtractor(labelOf({ anchor: from.name }, 'timestamp'), given);
  const outlet: OwnOutlet<K | null, V | null> = graph.add({
    kind,
    inputs: [],
    source: { topic: from, isGlobal, open: (task) => sourceReader(task, from, extract, outlet.open(task)) },
  });
  // The bytes of a key with a schema depend on the schema id and on the spelling of the input, and so does its partition.
  const placement = hasSchema((from.declared ?? from).key) ? undefined : { partitioner, isChecked: from.isInternal };
  const { key, value, name: anchor } = from;
  return { graph, outlet, key, value, origins: [from], time: timeOfSource(from), placement, anchor };
}

/** No step needs the time of a global row, so one without a time is kept too. */
function anyTime(_value: unknown, _key: unknown, { timestamp }: Message): number {
  return isTimestamp(timestamp) ? timestamp : 0;
}

/** A record without a valid time is dropped. A time of another type is an error instead, or all records would be. */
function timeExtractor<K, V>(step: string, given: NonNullable<SourceOptions<K, V>['timestamp']>): typeof given {
  const extract = guarded(step, given);
  return (value, key, message) => {
    const time = extract(value, key, message);
    if (typeof time === 'number' || !isOtherTime(time)) return time;
    const problem = `timestamp must return Unix time in ms, not ${kindOf(time)}: convert it with Number() or Date.parse()`;
    throw new Failure('processing', step, new TypeError(problem));
  };
}

function isOtherTime(time: unknown): boolean {
  if (typeof time === 'string') return parseIsoTime(time) !== undefined;
  return typeof time === 'bigint' || classOf(Object(time)) === 'Date';
}

function sourceReader<K, V>(
  task: TaskContext,
  from: Source<K, V>,
  extract: SourceOptions<K, V>['timestamp'],
  next: Receive<K | null, V | null>,
): SourceReader {
  const decodeKey = sourceDecoder(task, from, 'key', (from.declared ?? from).key);
  const decodeValue = sourceDecoder(task, from, 'value', (from.declared ?? from).value);
  // Feeders race in a repartition topic, so only marks tell its time.
  const own = from.isInternal ? undefined : task.sourceTimes.get(from.name);
  const isFarAhead = task.farAhead.has(from.name);
  // The runtime asks for the time of a record before it passes it. The record is decoded once for both.
  let decoded: Message | undefined;
  let key: K | null = null;
  let value: V | null = null;
  let timestamp = -1;
  const decode = (message: Message): void => {
    if (decoded === message) return;
    decoded = undefined;
    key = message.key === null ? null : (decodeKey(message.key) ?? null);
    value = message.value === null ? null : (decodeValue(message.value) ?? null);
    timestamp = extract === undefined || value === null ? message.timestamp : extract(value, key, message);
    decoded = message;
  };
  return {
    timeOf(message) {
      if (extract === undefined) return message.timestamp;
      try {
        decode(message);
        return isTimestamp(timestamp) ? timestamp : -1;
      } catch (error) {
        // `process` meets the failure again, and reports it.
        if (error instanceof Failure) return -1;
        throw error;
      }
    },
    process(message) {
      decode(message);
      decoded = undefined;
      if (!isTimestamp(timestamp)) return task.drop(from.name, 'no-timestamp');
      own?.note(timestamp, message.timestamp);
      if (timestamp > task.largestMs) task.largestMs = timestamp;
      if (message.headers.length > 0) takeFeederTime(task, from);
      const before = task.streamTimeMs;
      if (timestamp > before && !isFarAhead) {
        task.streamTimeMs = own ? Math.max(before, Math.min(timestamp, own.timeMs)) : timestamp;
        task.onUndo(() => {
          task.streamTimeMs = before;
        });
      }
      next(key, value, timestamp);
    },
  };
}

function sourceDecoder<T>(
  { host: { warnOfFrame } }: TaskContext,
  { name, isInternal }: Topic<unknown, unknown>,
  part: 'key' | 'value',
  codec: { readonly decode: (bytes: Uint8Array) => T },
): (bytes: Uint8Array) => T {
  const decode = decoderOf(name, codec, 'deserialization');
  if (isInternal || warnOfFrame === undefined) return decode;
  return (bytes) => {
    const decoded = decode(bytes);
    warnOfFrame(name, part, bytes, decoded);
    return decoded;
  };
}

export function isTimestamp(value: number): boolean {
  return isValidTimestamp(value) && value >= 0;
}

/** Adds a step that writes to a topic. */
export function writeTopic<K, V>(flow: Flow<K, V>, to: SinkTopic<K, V>): void {
  const sink = refOf(to);
  const { partitionKey } = to.key;
  // Nothing decodes with the codecs of a sink.
  const output = sink.isInternal ? undefined : (to as DeclaredTopic);
  extend(flow, { kind: 'to', sink, output, time: flow.time }, (_next, task) => {
    const codecs = (output && task.host.sinkCodecs?.get(output)) ?? to;
    const encodeKey = encoderOf<NonNullable<K>>(to.name, codecs.key);
    const encodeValue = encoderOf<NonNullable<V>>(to.name, sinkEncoder(codecs.value));
    const feed = sink.isInternal && task.followed.has(to.name) ? new Feed(task, to.name, flow.time) : undefined;
    const keepsValues = Object.is(to.value, PRESENCE);
    return (key, value, timestamp) => {
      const keyBytes = isPresent(key) ? encodeKey(key) : null;
      const valueBytes = isPresent(value) ? encodeValue(value) : null;
      const headers = feed === undefined ? task.headers : feed.send(timestamp);
      // A record that gets a header may be late. A count ignores its value, but its dead letter shows it.
      const isKept = keepsValues && headers !== task.headers && valueBytes !== null;
      task.send(sink, {
        key: keyBytes,
        value: isKept ? (task.input?.value ?? valueBytes) : valueBytes,
        timestamp,
        headers,
        partitionKey: keyBytes === null ? undefined : partitionKey?.(keyBytes),
      });
    };
  });
}

type Spread = Pick<Topic<unknown, unknown>, 'partitions' | 'partitioner'>;

/** Returns a topic that the application creates. */
export function internalTopic<K, V>(
  name: string,
  key: Codec<K>,
  value: Codec<V>,
  { partitions, partitioner }: Spread,
): Topic<K, V> {
  return { ...topic(name, key, value, { partitions }), isInternal: true, partitioner };
}

/** Sends the records through the topic `NAME-repartition`, to the partitions of their keys. */
export function repartition<K, V>(flow: Flow<K, V>, name: string, spread: Spread = {}): Flow<K, V> {
  const { graph, key, value } = flow;
  const through = internalTopic(
    `${name}-repartition`,
    requireCodec(key, 'key', name),
    requireCodec(value, 'value', name),
    spread,
  );
  writeTopic(flow, through);
  // The topic has null keys and values only if K and V include null.
  return { ...(readTopic(graph, through, { kind: 'repartition' }) as Flow<K, V>), anchor: name };
}

/** Leaves out the records that lack a key. They match nothing in a join, but other results would miss them. */
export function keepKeyed<K, V>(
  flow: Flow<K | null, V>,
  step: string,
  otherwise: 'ignore' | 'drop' = 'ignore',
): Flow<K, V> {
  const keyed = extendWithinStep<K | null, V, K, V>(flow, (next, task) => (key, value, timestamp) => {
    if (isPresent(key)) next(key, value, timestamp);
    else task[otherwise](step, 'no-key');
  });
  return { ...keyed, key: narrowCodec(flow.key), value: flow.value };
}

/** Drops and counts tombstones. */
export function keepValued<K, V>(flow: Flow<K, V | null>, step: string): Flow<K, NonNullable<V>> {
  const valued = extendWithinStep<K, V | null, K, NonNullable<V>>(flow, (next, task) => (key, value, timestamp) => {
    if (isPresent(value)) next(key, value, timestamp);
    else task.ignore(step, 'no-value');
  });
  return { ...valued, key: flow.key, value: narrowCodec(flow.value) };
}

/** Returns a flow in which each key is in one partition, and no record lacks a key. */
export function byKey<K, V>(flow: Flow<K | null, V>, name: string): Flow<K, V> {
  const keyed = placeKeys(keepKeyed(flow, name, 'drop'), name);
  flow.graph.copartition(keyed.origins);
  return keyed;
}

/** Checks that the keys are where they should be, or sends them there if their placement is unknown. */
export function placeKeys<K, V>(flow: Flow<K, V>, name: string): Flow<K, V> {
  return flow.placement === undefined ? repartition(flow, name) : checkPlacement(flow, name);
}
