import type { ScanEvent } from '@moldau/gateway';
import { expect, test } from 'vitest';
import { afterEvent, continueSearch, firstState } from '../src/messages/search-state.ts';

function found(offset: number, dropped: number): ScanEvent {
  const record = { topic_name: 't', partition_id: 0, offset, timestamp: 0, key: null, value: null, headers: [] };
  const counts = { scanned_records: 1 + dropped, matched_records: 1 + dropped, dropped_records: dropped };
  const rest = { cursor: '', scanned_bytes: 0, filter_errors: 0, share_done: 0, elapsed_ms: 0 };
  return { event: 'records', data: { ...counts, ...rest, records: [record], errors: [] } };
}

test('a search that is continued lists no record behind those that were only counted', () => {
  const events = [found(0, 0), found(1, 5), found(7, 0)];
  const { rows, unseen, counts } = events.reduce(
    (state, each) => afterEvent(continueSearch(state), each),
    firstState(false),
  );
  expect(rows.map(({ offset }) => offset)).toEqual([0, 1]);
  expect(rows.length + unseen + counts.dropped_records).toBe(counts.matched_records);
});
