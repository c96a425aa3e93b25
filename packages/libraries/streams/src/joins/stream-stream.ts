// Each side keeps its records in a store, and looks up those of the other side. In a left or outer join, a record
// without a partner also waits in a queue. It leaves the queue when a partner comes, or alone when none can come.
import { type Flow, isPresent, requireCodec } from '../steps/flow.ts';
import { placedLike } from '../steps/placement.ts';
import { keepKeyed, placeKeys } from '../steps/topics.ts';
import { copyOf, NUMBER_BYTES, narrowCodec, pack } from '../stores/layout.ts';
import { StoreAccess } from '../stores/store-access.ts';
import { StoredNumber } from '../stores/stored-number.ts';
import { TimeQueue } from '../stores/time-queue.ts';
import { placedTimeKey, TimeStore } from '../stores/time-store.ts';
import { decoderOf, encoderOf } from '../task/failure.ts';
import { DEFAULT_PARTITIONER } from '../task/partitioner.ts';
import { perTask, type TaskContext } from '../task/task-context.ts';
import { StepTime } from '../time/step-time.ts';
import { type Duration, durationMs } from '../topology/duration.ts';
import { isCarried, leastTime, timeAfterWindows } from '../topology/flow-time.ts';
import { graceOf } from '../windows/windows.ts';
import { arePlacedDifferently, commonKey, guardedJoiners, type Joiners, kindOf } from './joiners.ts';

export interface JoinWindowOptions {
  /** How far apart two records may be; or how much earlier and how much later that of the other stream may be. */
  readonly within: Duration | { readonly before: Duration; readonly after: Duration };
  /** How long a record still waits for its partners after stream time has passed its window. Default 1 minute. */
  readonly grace?: Duration | undefined;
  /** The stores are `NAME-left` and `NAME-right`. Default: derived from the topics or stores before the join. */
  readonly name?: string | undefined;
}

interface Side<K, V, Out> {
  readonly name: string;
  readonly flow: Flow<K | null, V | null>;
  /** How much later than a record of this side its partner may be. */
  readonly aheadMs: number;
  readonly alone: ((value: V) => Out) | undefined;
  readonly encode: (value: V) => Uint8Array;
  readonly decode: (bytes: Uint8Array) => V;
  readonly stateOf: (task: TaskContext) => { store: TimeStore; waiting: TimeQueue; sequence: StoredNumber };
}

/** Joins each record with those of the other stream that have its key and are near in time. */
export function joinStreams<K, L, R, Out>(
  leftFlow: Flow<K | null, L | null>,
  rightFlow: Flow<K | null, R | null>,
  unguarded: Joiners<L, R, Out>,
  { within, grace: given, name = `${leftFlow.anchor}-${rightFlow.anchor}-join` }: JoinWindowOptions,
): Flow<K | null, Out> {
  const { graph } = leftFlow;
  const { before, after } = typeof within === 'object' ? within : { before: within, after: within };
  const [beforeMs, afterMs] = [durationMs('within', before), durationMs('within', after)];
  const grace = graceOf(given);
  const { graceMs } = grace;
  const spanMs = Math.max(1, beforeMs + afterMs);
  const shape = { segmentMs: spanMs, retentionMs: spanMs + graceMs + 1, keepMs: 0 };
  // Sides that are placed differently meet in the partitions of the default.
  const movable = <V>(flow: Flow<K | null, V>): Flow<K | null, V> =>
    arePlacedDifferently(leftFlow, rightFlow) && flow.placement?.partitioner !== DEFAULT_PARTITIONER
      ? { ...flow, placement: undefined }
      : flow;
  const keys = requireCodec(commonKey(name, movable(leftFlow), movable(rightFlow)), 'key', name);
  const [encodeKey, decodeKey] = [encoderOf(name, keys), decoderOf(name, keys, 'state')];
  const joiners = guardedJoiners(name, unguarded);

  const sideOf = <V>(
    store: string,
    from: Flow<K | null, V | null>,
    aheadMs: number,
    alone?: (value: V) => Out,
  ): Side<K, V, Out> => {
    graph.claim('store', store, "give one of the joins a 'name'");
    const all: Flow<K | null, V | null> = { ...movable(from), key: keys };
    const usable: Flow<K | null, V | null> = alone ? all : keepKeyed(all, name);
    const codec = requireCodec(narrowCodec<V | null, V>(usable.value), 'value', store);
    return {
      name: store,
      flow: placeKeys(usable, store),
      aheadMs,
      alone,
      encode: encoderOf(store, codec),
      decode: decoderOf(store, codec, 'state'),
      stateOf: perTask((task) => {
        const access = new StoreAccess(task, store);
        return {
          store: new TimeStore(access, shape, streamTimeOf(task)),
          waiting: new TimeQueue(access),
          sequence: new StoredNumber(access, 'sequence'),
        };
      }),
    };
  };
  const { left: leftAlone, right: rightAlone } = joiners;
  const left = sideOf(`${name}-left`, leftFlow, afterMs, leftAlone && ((value: L) => leftAlone(value, null)));
  const right = sideOf(`${name}-right`, rightFlow, beforeMs, rightAlone && ((value: R) => rightAlone(null, value)));
  const origins = [...left.flow.origins, ...right.flow.origins];
  graph.copartition(origins);
  const kind = kindOf(joiners);
  const inputTime = leastTime(left.flow.time, right.flow.time);
  const isFollowing = leftAlone !== undefined || isCarried(inputTime);
  const outlet = graph.add<K | null, Out>({
    graceMs,
    kind,
    inputs: [left.flow.outlet.step, right.flow.outlet.step],
    stores: [left, right].map((side) => ({
      name: side.name,
      layout: `${kind}:${spanMs}`,
      isOrdered: true,
      closesWindows: true,
      ...placedLike(side.flow, placedTimeKey(keys)),
    })),
    time: isFollowing ? inputTime : undefined,
  });
  const streamTimeOf: (task: TaskContext) => StepTime = perTask(
    (task) => new StepTime(task, left.name, inputTime, grace),
  );

  /** Returns the first record of a side that can get no partner any more. */
  const firstLonely = <V>(task: TaskContext, side: Side<K, V, Out>, nowMs: number): Lonely | undefined => {
    const { alone } = side;
    const { waiting } = side.stateOf(task);
    const due = alone && waiting.due(nowMs - side.aheadMs - graceMs - 1);
    if (alone === undefined || due === undefined) return undefined;
    const release = (): void => {
      waiting.set(due.timeMs, due.id, undefined);
      const [key, value] = [decodeKey(due.id.slice(0, -NUMBER_BYTES)), side.decode(due.value)];
      task.attempt(undefined, () => outlet.open(task)(key, alone(value), due.timeMs));
    };
    return { timeMs: due.timeMs, release };
  };
  const releaseNext = (task: TaskContext, nowMs: number): boolean => {
    const [fromLeft, fromRight] = [firstLonely(task, left, nowMs), firstLonely(task, right, nowMs)];
    const first = fromLeft && (fromRight === undefined || fromLeft.timeMs < fromRight.timeMs) ? fromLeft : fromRight;
    first?.release();
    return first !== undefined;
  };
  const openTime = perTask((task) => {
    const streamTime = streamTimeOf(task);
    const advance = (): void => {
      streamTime.follow();
      task.releaseSome(() => releaseNext(task, streamTime.value));
    };
    if (isFollowing) task.onAdvance(advance);
    return streamTime;
  });

  const attach = <V, W>(own: Side<K, V, Out>, other: Side<K, W, Out>, join: (own: V, other: W) => Out): void =>
    own.flow.outlet.attach((task) => {
      const [next, streamTime] = [outlet.open(task), openTime(task)];
      const [{ store, waiting, sequence }, partners] = [own.stateOf(task), other.stateOf(task)];
      return (key, value, timestamp) => {
        const nowMs = streamTime.note(timestamp);
        // As in Kafka Streams, a tombstone joins nothing, but its time closes windows.
        if (!isPresent(value)) return task.ignore(name, 'no-value');
        if (key === null) return own.alone && next(key, own.alone(value), timestamp);
        const range = { key: encodeKey(key), fromMs: timestamp - other.aheadMs, toMs: timestamp + own.aheadMs };
        const openFromMs = streamTime.recordMs - graceMs;
        if (range.toMs < openFromMs) return task.drop(name, 'late');
        if (other.alone && timestamp < openFromMs) {
          // A partner whose window has closed may have been passed on alone, which a pair cannot take back.
          const [first] = partners.store.entries(range);
          if (first !== undefined && first.timeMs + other.aheadMs < openFromMs) return task.drop(name, 'late');
        }
        const place = { key: range.key, timeMs: timestamp, detail: sequence.raise(sequence.value + 1) };
        const encoded = copyOf(own.encode(value));
        store.replace(place, { previous: undefined, next: encoded });
        if (leftAlone && timestamp >= nowMs) while (releaseNext(task, nowMs));
        let hasPartner = false;
        for (const partner of partners.store.entries(range)) {
          hasPartner = true;
          if (other.alone) partners.waiting.set(partner.timeMs, pack(place.key, partner.detail), undefined);
          next(key, join(value, other.decode(partner.value)), Math.max(timestamp, partner.timeMs));
        }
        if (!hasPartner && own.alone) waiting.set(timestamp, pack(place.key, place.detail), encoded);
      };
    });
  attach(left, right, joiners.both);
  attach(right, left, (own, other) => joiners.both(other, own));
  const waitingSides = [left, right].filter(({ alone }) => alone !== undefined);
  const time = timeAfterWindows(inputTime, (task) =>
    Math.min(...waitingSides.map((side) => side.stateOf(task).waiting.earliestMs)),
  );
  return { graph, outlet, key: keys, value: undefined, origins, time, placement: left.flow.placement, anchor: name };
}

interface Lonely {
  readonly timeMs: number;
  release(): void;
}
