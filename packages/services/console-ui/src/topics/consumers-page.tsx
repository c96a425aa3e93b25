import { GroupsTable } from '../groups/groups-table.tsx';
import type { PageProps } from '../state/page-props.ts';
import { TopicFrame } from './topic-frame.tsx';

/** The groups that read a topic. */
export function ConsumersPage({ name }: PageProps) {
  return (
    <TopicFrame topic={name} tab="Consumers">
      <GroupsTable topic={name} />
    </TopicFrame>
  );
}
