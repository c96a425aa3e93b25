import { onTopic } from '../api/rights.ts';
import { topicPath } from '../api/topic-paths.ts';
import { ConfigsTable } from '../configs/configs-table.tsx';
import type { PageProps } from '../state/page-props.ts';
import { TopicFrame } from './topic-frame.tsx';

/** The configs of a topic. */
export function ConfigsPage({ name }: PageProps) {
  return (
    <TopicFrame topic={name} tab="Configs">
      <ConfigsTable
        path={`${topicPath(name)}/configs`}
        owner={`topic ${name}`}
        needs={onTopic('ALTER_CONFIGS', name)}
        ownSource="DYNAMIC_TOPIC_CONFIG"
      />
    </TopicFrame>
  );
}
