// The set of records within `size` changes when a record enters and when it leaves. So each record has two windows
// (KIP-450): its left one ends with it, and its right one begins 1 ms after it and exists once it has a record. No
// window begins before 0: the records before `size` share [0, size] as their left window.
//
// The timestamp of a window is that of its latest record. Updates are sent in the order that Kafka Streams has.
import type { Aggregation } from '../steps/aggregates.ts';
import type { Flow, TableFlow } from '../steps/flow.ts';
import { byKey, keepValued } from '../steps/topics.ts';
import { numberAt } from '../stores/layout.ts';
import type { TimeEntry } from '../stores/time-store.ts';
import { type Windowed, windowed } from './windowed.ts';
import { type WindowShape, type WindowState, windowedTable } from './windowed-table.ts';
import type { SlidingWindows } from './windows.ts';

/** Aggregates in sliding windows. The time of an entry in the store is the start of its window. */
export function aggregateSliding<K, V, A>(
  flow: Flow<K | null, V>,
  windows: SlidingWindows,
  aggregation: Aggregation<K, V, A>,
): TableFlow<Windowed<K>, A> {
  const { sizeMs, graceMs, keepMs } = windows;
  const shape: WindowShape<K> = {
    layout: `window:sliding:${sizeMs}`,
    segmentMs: 2 * sizeMs,
    retentionMs: 2 * sizeMs + graceMs + 1,
    keepMs,
    grace: windows,
    closeDelayMs: graceMs + 1,
    windowMs: sizeMs,
    codec: (key) => windowed(key, sizeMs),
    placeOf: ({ startMs }) => ({ timeMs: startMs, detail: 0 }),
    windowAt: ({ timeMs }) => ({ startMs: timeMs, endMs: timeMs + sizeMs }),
    earliestAt: (timeMs) => timeMs - sizeMs,
  };
  const input = byKey(keepValued<K | null, V>(flow, aggregation.store), aggregation.store);
  return windowedTable(input, aggregation, shape, (state) => ({
    receive(key, value, timestamp) {
      state.streamTime.note(timestamp);
      if (Math.max(timestamp, sizeMs) + graceMs < state.streamTime.recordMs) return state.dropLate();
      const add = (aggregate: A | null): A | null => aggregation.add(aggregate, value, key);
      slide(state, { key, timestamp, add }, sizeMs);
    },
  }));
}

function slide<K, A>(
  state: WindowState<K, A>,
  record: { readonly key: K; readonly timestamp: number; readonly add: (aggregate: A | null) => A | null },
  sizeMs: number,
): void {
  const { timestamp } = record;
  const key = state.encodeKey(record.key);
  const write = (startMs: number, value: A | null, latestMs: number, previous?: Uint8Array): void => {
    state.store.replace({ key, timeMs: startMs, detail: 0 }, { previous, next: state.stamp(value, latestMs) });
    const old = state.isOldNeeded ? state.read(previous).value : null;
    state.next({ key: record.key, startMs, endMs: startMs + sizeMs }, value, latestMs, old);
  };
  /** Writes a window with the records of `base` and the new one. */
  const addTo = (startMs: number, base?: TimeEntry): void => {
    const before = state.read(base?.value);
    const previous = base?.timeMs === startMs ? base.value : undefined;
    write(startMs, record.add(before.value), Math.max(timestamp, before.timestamp), previous);
  };

  // The windows that begin 1 ms after the record or include it, latest first, and then the last one before them.
  const leftStartMs = Math.max(0, timestamp - sizeMs);
  const near: TimeEntry[] = [];
  for (const window of state.store.entries({
    key,
    fromMs: timestamp - 2 * sizeMs,
    toMs: timestamp + 1,
    isReversed: true,
  })) {
    near.push(window);
    if (window.timeMs < leftStartMs) break;
  }
  const inner = near.filter(({ timeMs }) => timeMs > leftStartMs && timeMs <= timestamp);
  const left = near.find(({ timeMs }) => timeMs === leftStartMs);
  const earlier = near.find(({ timeMs }) => timeMs < leftStartMs);
  const previousMs = [earlier, left].flatMap((it) => (it ? [latestOf(it)] : [])).find((time) => time < timestamp);
  const exists = (startMs: number): boolean => near.some(({ timeMs }) => timeMs === startMs);

  const openPreviousRight = (): void => {
    if (previousMs === undefined || previousMs + 1 + sizeMs < timestamp || exists(previousMs + 1)) return;
    addTo(previousMs + 1);
  };
  const openRight = (base: TimeEntry | undefined): void => {
    if (base === undefined || latestOf(base) <= timestamp || exists(timestamp + 1)) return;
    write(timestamp + 1, state.read(base.value).value, latestOf(base));
  };
  if (timestamp < sizeMs) {
    for (const window of inner.toReversed()) addTo(window.timeMs, window);
    openRight(inner[0] ?? left);
    openPreviousRight();
    addTo(0, left);
    return;
  }
  for (const window of inner) addTo(window.timeMs, window);
  if (left !== undefined) addTo(leftStartMs, left);
  // An earlier record with this timestamp has already opened the other windows.
  if (left !== undefined && latestOf(left) >= timestamp) return;
  openPreviousRight();
  if (left === undefined)
    addTo(leftStartMs, previousMs !== undefined && previousMs >= leftStartMs ? earlier : undefined);
  openRight(inner[0]);
}

function latestOf(window: TimeEntry): number {
  return numberAt(window.value, 0);
}
