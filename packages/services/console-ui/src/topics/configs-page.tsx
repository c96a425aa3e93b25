import { ConfigsTable } from '../configs/configs-table.tsx';
import type { PageProps } from '../shell/routes.ts';
import { TopicFrame } from './topic-frame.tsx';
import { topicPath } from './topic-paths.ts';

/** The configs of a topic. */
export function ConfigsPage({ name }: PageProps) {
  return (
    <TopicFrame topic={name} tab="Configs">
      <ConfigsTable path={`${topicPath(name)}/configs`} owner={`topic ${name}`} ownSource="DYNAMIC_TOPIC_CONFIG" />
    </TopicFrame>
  );
}
