import type { EventData, Problem } from '@moldau/gateway';
import { Name } from '../parts/name.tsx';
import { link } from '../state/address.ts';
import { pluralize } from '../text/format.ts';
import { sentence, visible } from '../text/visible.ts';

const TOPICS_SHOWN = 4;
const PARTITIONS_SHOWN = 4;

/**
 * Shows an event of the timeline: what has happened, why, and links to the group or the partitions that it is about.
 */
export function Finding({ finding }: { readonly finding: EventData }) {
  const { message, cause, count, topics, consumer_group_id: group } = finding;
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
        {count > 1 && <span class="muted"> ({pluralize(count, 'time')})</span>}
      </p>
      {cause !== '' && <p class="muted small">Cause: {visible(cause)}</p>}
      {topics.length > 0 && (
        <div class="subjects small">
          <Partitions finding={finding} />
        </div>
      )}
    </div>
  );
}

/**
 * Links to the first few topics that an event or a problem names. The brokers list users' topics before internal ones.
 */
export function Partitions({ finding }: { readonly finding: EventData | Problem }) {
  const topics = finding.topics.slice(0, TOPICS_SHOWN);
  const others = finding.partitions_count - topics.reduce((sum, { partition_ids }) => sum + partition_ids.length, 0);
  return (
    <>
      {topics.map(({ topic_name, partition_ids: ids }) => (
        <span key={topic_name}>
          <Name href={link`/topics/${topic_name}/partitions`}>{topic_name}</Name>
          <span class="muted">
            {ids.length > PARTITIONS_SHOWN
              ? ` (${pluralize(ids.length, 'partition')})`
              : ids.length > 0 && `/${ids.join(',')}`}
          </span>
        </span>
      ))}
      {others > 0 && <span class="muted">and {pluralize(others, 'other partition')}</span>}
    </>
  );
}
