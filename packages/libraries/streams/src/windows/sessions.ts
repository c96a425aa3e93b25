import type { Aggregation } from '../steps/aggregates.ts';
import type { Flow, TableFlow } from '../steps/flow.ts';
import { byKey } from '../steps/topics.ts';
import type { TimeEntry } from '../stores/time-store.ts';
import { TopologyError } from '../topology-error.ts';
import { sessionWindowed, type Windowed } from './windowed.ts';
import { type WindowShape, windowedTable } from './windowed-table.ts';
import type { SessionWindows } from './windows.ts';

/** A record looks into each segment from its time on, because its session may end in any. So there must be few. */
const SEGMENT_MS_MIN = 60_000;

/** Aggregates in sessions. The time of an entry in the store is the end of its session, the detail its start. */
export function aggregateSessions<K, V, A>(
  flow: Flow<K | null, V>,
  windows: SessionWindows,
  aggregation: Aggregation<K, V, A>,
): TableFlow<Windowed<K>, A> {
  const { gapMs, graceMs, keepMs } = windows;
  const { merge, store: name } = aggregation;
  if (merge === undefined) throw new TopologyError(`${name} needs the option 'merge', which combines two sessions`);
  const shape: WindowShape<K> = {
    layout: `window:session:${gapMs}`,
    segmentMs: Math.max(2 * gapMs, SEGMENT_MS_MIN),
    // A closed session stays for one more gap, so that a record which belongs to it is known to be late.
    retentionMs: 2 * gapMs + graceMs + 1,
    keepMs,
    grace: windows,
    closeDelayMs: gapMs + graceMs + 1,
    windowMs: 0,
    codec: sessionWindowed,
    placeOf: ({ startMs, endMs }) => ({ timeMs: endMs, detail: startMs }),
    windowAt: ({ timeMs, detail }) => ({ startMs: detail, endMs: timeMs }),
    earliestAt: (timeMs) => timeMs,
  };
  return windowedTable(byKey(flow, name), aggregation, shape, (state) => ({
    receive(key, value, timestamp) {
      const { store, read, next } = state;
      state.streamTime.note(timestamp);
      const keyBytes = state.encodeKey(key);
      const fromMs = timestamp - gapMs;
      const near: TimeEntry[] = [];
      for (const session of store.entries({ key: keyBytes, fromMs, toMs: Number.POSITIVE_INFINITY })) {
        if (session.detail > timestamp + gapMs) break;
        near.push(session);
      }
      const [first] = near;
      const firstEndMs = first !== undefined && first.detail <= timestamp ? first.timeMs : timestamp;
      if (firstEndMs + shape.closeDelayMs <= state.streamTime.recordMs) return state.dropLate();
      const startMs = Math.min(timestamp, first?.detail ?? timestamp);
      const endMs = Math.max(timestamp, near.at(-1)?.timeMs ?? timestamp);

      let aggregate: A | null = null;
      let old: A | null = null;
      for (const { timeMs, detail, value: previous } of near) {
        const merged = read(previous).value;
        if (merged !== null) aggregate = merge(aggregate, merged, key);
        store.replace({ key: keyBytes, timeMs, detail }, { previous, next: undefined });
        const removed = state.isOldNeeded ? read(previous).value : null;
        // Kafka Streams sends a tombstone also for a session that keeps its bounds, unless it is a single instant.
        if (startMs === endMs) old = removed;
        else next({ key, startMs: detail, endMs: timeMs }, null, timeMs, removed);
      }
      const result = aggregation.add(aggregate, value, key);
      const place = { key: keyBytes, timeMs: endMs, detail: startMs };
      store.replace(place, { previous: undefined, next: state.stamp(result, endMs) });
      next({ key, startMs, endMs }, result, endMs, old);
    },
  }));
}
