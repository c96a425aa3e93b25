import type { ComponentChildren } from 'preact';
import { ApiError } from '../api/request.ts';
import { onTopic, useMay } from '../api/rights.ts';
import { topicPath } from '../api/topic-paths.ts';
import { useGet } from '../api/use-load.ts';
import { KeptTopicNote } from '../backups/deleted-topics.tsx';
import { ForkTopic } from '../backups/fork-topic.tsx';
import { MadeTopicWarnings } from '../backups/made-topic.tsx';
import { FlowLink } from '../flow/flow-link.tsx';
import { ChangeButton } from '../parts/dialog.tsx';
import { Page } from '../parts/page.tsx';
import { Tabs } from '../parts/tabs.tsx';
import { ProblemsOf } from '../problems/problems-of.tsx';
import { link } from '../state/address.ts';
import { useSession } from '../state/session.ts';
import { DeleteTopic } from './delete-topic.tsx';

interface TopicFrameProps {
  readonly topic: string;
  readonly tab: 'Messages' | 'Produce' | 'Traffic' | 'Partitions' | 'Consumers' | 'Configs';
  readonly children: ComponentChildren;
}

/** The heading and the tabs that all pages of a topic share. */
export function TopicFrame({ topic, tab, children }: TopicFrameProps) {
  const { protocol } = useSession();
  const mayProduce = useMay(onTopic('WRITE', topic));
  const { error } = useGet<unknown>(topicPath(topic));
  const isMissing = error instanceof ApiError && error.status === 404;
  const tabs = {
    Messages: link`/topics/${topic}/messages`,
    ...(mayProduce && { Produce: link`/topics/${topic}/produce` }),
    Traffic: link`/topics/${topic}/traffic`,
    Partitions: link`/topics/${topic}/partitions`,
    Consumers: link`/topics/${topic}/consumers`,
    Configs: link`/topics/${topic}/configs`,
  };
  return (
    <Page
      title={topic}
      parent={{ label: 'Topics', href: '#/topics' }}
      actions={
        !isMissing && (
          <>
            <FlowLink kind="topic" name={topic} />
            {protocol === 'grpc' && (
              <ChangeButton needs={onTopic('CREATE')} dialog={(close) => <ForkTopic topic={topic} onClose={close} />}>
                Fork topic
              </ChangeButton>
            )}
            <ChangeButton
              needs={onTopic('DELETE', topic)}
              danger
              dialog={(close) => <DeleteTopic topic={topic} onClose={close} />}
            >
              Delete topic
            </ChangeButton>
          </>
        )
      }
    >
      <ProblemsOf kind="topic" name={topic} />
      {isMissing && <KeptTopicNote name={topic} />}
      <MadeTopicWarnings topic={topic} />
      <Tabs label="Topic" tabs={tabs} current={tab} />
      {children}
    </Page>
  );
}
