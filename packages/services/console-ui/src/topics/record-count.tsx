import type { TopicSummary } from '@moldau/gateway';
import { formatRecordCount } from '../text/format.ts';

type Counted = Pick<TopicSummary, 'records_count' | 'is_records_count_exact'>;

export function recordCountText({ records_count, is_records_count_exact }: Counted): string {
  return formatRecordCount(records_count, { isExact: is_records_count_exact !== false });
}

/** A footnote that explains the words "at most" in counts of records, if a row of the table has them. */
export function UpperBounds({ rows }: { readonly rows: readonly Counted[] }) {
  if (!rows.some((row) => row.is_records_count_exact === false)) return null;
  return (
    <p class="muted small">
      A count with “at most” may include markers of transactions, aborted records, and records that compaction has
      removed.
    </p>
  );
}
