import type { Codec } from '@moldau/client';
import { type Aggregation, layoutOf } from '../steps/aggregates.ts';
import { ABSENT, extend, type Flow, requireCodec, type TableFlow } from '../steps/flow.ts';
import { placedLike } from '../steps/placement.ts';
import { withRecentRows } from '../steps/recent-rows.ts';
import { NAME_THE_STORE } from '../steps/tables.ts';
import { pack, type Stamped, unstamp } from '../stores/layout.ts';
import { StoreAccess } from '../stores/store-access.ts';
import type { Grace } from '../stores/stored-time.ts';
import {
  parseTimeKey,
  placedTimeKey,
  type TimeKey,
  TimeStore,
  type TimeStoreShape,
  timeEntries,
} from '../stores/time-store.ts';
import { decoderOf, encoderOf } from '../task/failure.ts';
import type { StateEntry, StoreReader } from '../task/task.ts';
import { perTask } from '../task/task-context.ts';
import { StepTime } from '../time/step-time.ts';
import { type FlowTime, isCarried, timeAfterWindows } from '../topology/flow-time.ts';
import type { Receive } from '../topology/graph.ts';
import type { Windowed, WindowedCodec } from './windowed.ts';

type Span = Omit<Windowed<unknown>, 'key'>;

/** How one kind of windows uses its store. */
export interface WindowShape<K> extends TimeStoreShape {
  /** Everything that stored entries depend on. */
  readonly layout: string;
  readonly grace: Grace;
  /** A window has closed when stream time is this far past its end. */
  readonly closeDelayMs: number;
  /** How far the timestamp of a result can be before the end of its window. */
  readonly windowMs: number;
  codec(key: Codec<K>): WindowedCodec<K>;
  placeOf(window: Span): Omit<TimeKey, 'key'>;
  windowAt(place: Omit<TimeKey, 'key'>): Span;
  /** Returns the earliest time in the store of a window that includes this time. */
  earliestAt(timeMs: number): number;
}

/** The state of a windowed aggregation in one task. */
export interface WindowState<K, A> {
  readonly store: TimeStore;
  readonly streamTime: StepTime;
  readonly codecs: { readonly key: Codec<K>; readonly value: Codec<A> };
  readonly encodeKey: (key: K) => Uint8Array;
  /** Returns a stamped value, or undefined for null. */
  readonly stamp: (value: A | null, timestamp: number) => Uint8Array | undefined;
  /** Returns a new object each time. */
  readonly read: (stamped: Uint8Array | undefined) => Stamped<A | null>;
  readonly next: Receive<Windowed<K>, A | null>;
  readonly isOldNeeded: boolean;
  /** Gives up a record that belongs to a closed window. It must then change none, or it would be partly counted. */
  readonly dropLate: () => void;
}

/** What a kind of windows does in one task. Without `lookup`, the store is read. */
export interface WindowStep<K, V, A> {
  readonly receive: Receive<K, V>;
  readonly lookup?: (key: Windowed<K>) => Stamped<A | null>;
}

/** Adds the step of a windowed aggregation. */
export function windowedTable<K, V, A>(
  flow: Flow<K, V>,
  aggregation: Aggregation<K, V, A>,
  shape: WindowShape<K>,
  open: (state: WindowState<K, A>) => WindowStep<K, V, A>,
): TableFlow<Windowed<K>, A> {
  const { kind, store: name, value } = aggregation;
  flow.graph.claim('store', name, NAME_THE_STORE);
  const codecs = { key: requireCodec(flow.key, 'key', name), value };
  const [encodeKey, encode] = [encoderOf(name, codecs.key), encoderOf(name, value)];
  const decode = decoderOf(name, value, 'state');
  const read = (stamped: Uint8Array | undefined): Stamped<A | null> => (stamped ? unstamp(stamped, decode) : ABSENT);
  const spec = {
    name,
    layout: layoutOf(shape.layout, aggregation),
    isOrdered: true,
    closesWindows: true,
    ...placedLike(flow, placedTimeKey(codecs.key)),
    reader: readerOf(shape, codecs),
  };
  let isOldNeeded = false;
  const lookups = perTask((): { find: (key: Windowed<K>) => Stamped<A | null> } => ({ find: () => ABSENT }));
  let isClosing = isCarried(flow.time);
  const timeOf = perTask((task) => new StepTime(task, name, flow.time, shape.grace));
  const step = { kind, stores: [spec], time: isClosing ? flow.time : undefined, graceMs: shape.grace.graceMs };
  const table = extend<K, V, Windowed<K>, A | null>(flow, step, (next, task) => {
    const streamTime = timeOf(task);
    if (isClosing) task.onAdvance(() => streamTime.follow());
    const store = new TimeStore(new StoreAccess(task, name), shape, streamTime);
    const { receive, lookup } = open({
      store,
      streamTime,
      codecs,
      encodeKey,
      stamp: (result, timestamp) => (result === null ? undefined : pack(timestamp, encode(result))),
      read,
      next,
      isOldNeeded,
      dropLate: () => task.drop(name, 'late'),
    });
    lookups(task).find = lookup ?? ((key) => read(store.get({ key: encodeKey(key.key), ...shape.placeOf(key) })));
    return receive;
  });
  const time: FlowTime = {
    // A later step must not pass a window on that this one has not closed.
    ...timeAfterWindows(flow.time, (task) => (isClosing ? timeOf(task).value : Number.POSITIVE_INFINITY)),
    windowMs: shape.windowMs,
    needClosing() {
      isClosing = true;
      flow.time.needClosing();
    },
  };
  const windowed = { key: shape.codec(codecs.key), value };
  const stored: TableFlow<Windowed<K>, A> = {
    ...table,
    ...windowed,
    time,
    anchor: name,
    closeDelayMs: shape.closeDelayMs,
    lookup(task) {
      // A join may be opened before this step.
      const opened = lookups(task);
      return (key) => opened.find(key);
    },
    needOld() {
      isOldNeeded = true;
    },
  };
  return withRecentRows(stored, windowed);
}

function readerOf<K, A>(shape: WindowShape<K>, codecs: WindowState<K, A>['codecs']): StoreReader {
  const entryOf = (place: TimeKey, value: Uint8Array): StateEntry => ({
    key: codecs.key.decode(place.key),
    window: shape.windowAt(place),
    ...unstamp(value, (bytes) => codecs.value.decode(bytes)),
  });
  return {
    keyCodec: codecs.key,
    keyIn: (storeKey) => parseTimeKey(storeKey)?.key,
    read(store, { key, fromMs = 0, toMs = Number.POSITIVE_INFINITY }, countMax) {
      const range = {
        key,
        fromMs: Math.max(0, shape.earliestAt(Math.ceil(fromMs))),
        toMs: Number.MAX_SAFE_INTEGER - 1,
      };
      const found: StateEntry[] = [];
      for (const { value, ...place } of timeEntries(store, shape.segmentMs, range)) {
        if (found.length >= countMax || shape.windowAt(place).startMs > toMs) break;
        found.push(entryOf({ key, ...place }, value));
      }
      return found;
    },
    decode(storeKey, value, { fromMs = 0, toMs = Number.POSITIVE_INFINITY } = {}) {
      const place = parseTimeKey(storeKey);
      const isWithin = place && place.timeMs >= shape.earliestAt(fromMs) && shape.windowAt(place).startMs <= toMs;
      return isWithin ? entryOf(place, value) : undefined;
    },
  };
}
