import type { EventData, Problem } from '@moldau/gateway';
import { Name } from '../parts/name.tsx';
import { link } from '../state/address.ts';
import { pluralize } from '../text/format.ts';
import { sentence, visible } from '../text/visible.ts';

const TOPICS_SHOWN = 4;
const PARTITIONS_SHOWN = 4;

/** An event or a problem: what, why, and links to the group or the partitions that it is about. */
export function Finding({ finding }: { readonly finding: EventData | Problem }) {
  const { message, cause, partitions_count } = finding;
  const group = 'consumer_group_id' in finding ? finding.consumer_group_id : null;
  // Internal topics come first by their names, but users look for their own.
  const isInternal = ({ topic_name }: { readonly topic_name: string }): number => Number(topic_name.startsWith('_'));
  const topics = finding.topics.toSorted((a, b) => isInternal(a) - isInternal(b)).slice(0, TOPICS_SHOWN);
  const others = partitions_count - topics.reduce((sum, { partition_ids }) => sum + partition_ids.length, 0);
  return (
    <div class="finding">
      <p>
        {sentence(message)}
        {group !== null && (
          <>
            {' '}
            in <Name href={link`/groups/${group}`}>{group}</Name>
          </>
        )}
        {'count' in finding && finding.count > 1 && <span class="muted"> ({pluralize(finding.count, 'time')})</span>}
      </p>
      {cause !== '' && <p class="muted small">Cause: {visible(cause)}</p>}
      {topics.length > 0 && (
        <div class="subjects small">
          {topics.map(({ topic_name, partition_ids: ids }) => (
            <span key={topic_name}>
              <Name href={link`/topics/${topic_name}/partitions`}>{topic_name}</Name>
              <span class="muted">
                {ids.length > PARTITIONS_SHOWN ? ` (${pluralize(ids.length, 'partition')})` : `/${ids.join(',')}`}
              </span>
            </span>
          ))}
          {others > 0 && <span class="muted">and {pluralize(others, 'other partition')}</span>}
        </div>
      )}
    </div>
  );
}
