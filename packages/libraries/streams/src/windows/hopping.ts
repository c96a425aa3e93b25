import type { Aggregation } from '../steps/aggregates.ts';
import { ABSENT, type Flow, type TableFlow } from '../steps/flow.ts';
import { byKey } from '../steps/topics.ts';
import { ObjectCache } from '../stores/object-cache.ts';
import { type Windowed, windowed } from './windowed.ts';
import { type WindowShape, windowedTable } from './windowed-table.ts';
import type { HoppingWindows } from './windows.ts';

/** Aggregates in tumbling or hopping windows. The time of an entry in the store is the start of its window. */
export function aggregateHopping<K, V, A>(
  flow: Flow<K | null, V>,
  windows: HoppingWindows,
  aggregation: Aggregation<K, V, A>,
): TableFlow<Windowed<K>, A> {
  const { sizeMs, advanceMs, graceMs, keepMs } = windows;
  const shape: WindowShape<K> = {
    layout: sizeMs === advanceMs ? `window:tumbling:${sizeMs}` : `window:hopping:${sizeMs}:${advanceMs}`,
    segmentMs: advanceMs,
    retentionMs: sizeMs + graceMs,
    keepMs,
    grace: windows,
    closeDelayMs: graceMs,
    windowMs: sizeMs,
    codec: (key) => windowed(key, sizeMs),
    placeOf: ({ startMs }) => ({ timeMs: startMs, detail: 0 }),
    windowAt: ({ timeMs }) => ({ startMs: timeMs, endMs: timeMs + sizeMs }),
    earliestAt: (timeMs) => timeMs - sizeMs + 1,
  };
  return windowedTable(byKey(flow, aggregation.store), aggregation, shape, (state) => {
    const { store, streamTime, next, isOldNeeded } = state;
    const cache = new ObjectCache(store.access, state.codecs, (key, timeMs) =>
      store.storeKey({ key, timeMs, detail: 0 }),
    );
    return {
      lookup: ({ key, startMs }) => (startMs < store.oldestMs ? ABSENT : cache.entry(key, startMs)),
      receive(key, value, timestamp) {
        streamTime.note(timestamp);
        const firstMs = Math.floor(Math.max(0, timestamp - sizeMs + advanceMs) / advanceMs) * advanceMs;
        if (firstMs + sizeMs + graceMs <= streamTime.recordMs) return state.dropLate();
        for (let startMs = firstMs; startMs <= timestamp; startMs += advanceMs) {
          const endMs = startMs + sizeMs;
          const row = cache.entry(key, startMs);
          const old = isOldNeeded ? cache.copy(row) : null;
          const resultTimestamp = row.value === null ? timestamp : Math.max(timestamp, row.timestamp);
          const result = aggregation.add(row.value, value, key);
          if (row.value === null) store.noteWrite(startMs);
          cache.set(row, result, resultTimestamp);
          next({ key, startMs, endMs }, result, resultTimestamp, old);
        }
      },
    };
  });
}
