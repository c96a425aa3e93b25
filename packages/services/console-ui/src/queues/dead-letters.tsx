import type { DeadLetter, DeadLetterList, QueueSummary } from '@moldau/gateway';
import { send } from '../api/request.ts';
import { onGroup, onTopic, useMay } from '../api/rights.ts';
import { placeText, SEARCH_DEFAULTS, searchLink } from '../api/search-query.ts';
import { topicLink } from '../api/topic-paths.ts';
import { useGet } from '../api/use-load.ts';
import { Badge } from '../parts/badge.tsx';
import { Card } from '../parts/card.tsx';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { ChangeButton } from '../parts/dialog.tsx';
import { Name } from '../parts/name.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { Ago } from '../parts/time.tsx';
import { formatCount } from '../text/format.ts';
import { visible } from '../text/visible.ts';
import { contentText } from './content-text.ts';
import { queuePath } from './queue-path.ts';
import { SendBack } from './send-back.tsx';

/** The pause between polls of the dead letters. Each poll reads the end of the dead-letter topic. */
const LETTERS_POLL_MS = 10_000;

/** The dead letters of a queue: the jobs that have failed for good, and that nobody has sent back. */
export function DeadLetters({ queue }: { readonly queue: QueueSummary }) {
  const load = useGet<DeadLetterList>(queuePath(queue.queue_id, '/dead-letters'), LETTERS_POLL_MS);
  return (
    <Loaded load={load}>
      {(list) =>
        list.topic_name === null ? (
          <Card title="Dead letters">
            <p class="muted">
              This queue does not keep its failed jobs. To keep them, give its workers the option{' '}
              <code>deadLetterTopic</code>.
            </p>
          </Card>
        ) : (
          <LettersTable queue={queue} list={list} topic={list.topic_name} />
        )
      }
    </Loaded>
  );
}

function LettersTable({
  queue,
  list,
  topic,
}: {
  readonly queue: QueueSummary;
  readonly list: DeadLetterList;
  readonly topic: string;
}) {
  const isWhole = list.is_count_exact && list.count === list.data.length;
  const mayMark = useMay(onGroup('READ', list.resent_group_id ?? ''));
  const mayWrite = useMay((queue.topics ?? []).flatMap((name) => onTopic('WRITE', name)));
  const canSend = mayMark && mayWrite;
  const dialog = (letter?: DeadLetter) => (close: () => void) => (
    <SendBack queue={queue} list={list} letter={letter} onClose={close} />
  );
  const needs = onTopic('DELETE', topic);
  const discard = async ({ partition_id, offset }: DeadLetter): Promise<string> => {
    const ranges = [{ partition_id, start_offset: offset, end_offset: offset + 1 }];
    const path = queuePath(queue.queue_id, '/dead-letters:discard');
    const result = await send<{ discarded_count: number }>('POST', path, { ranges, expected_topic_id: list.topic_id });
    return result.discarded_count === 0 ? 'The job was sent back or discarded before.' : 'Discarded the job.';
  };
  return (
    <Table
      title="Dead letters"
      rows={list.data}
      rowKey={placeText}
      tools={
        <>
          <p class="muted small">
            {!isWhole && `of ${list.is_count_exact ? '' : 'at least '}${formatCount(list.count)} `}in{' '}
            <Name href={topicLink(topic)}>{topic}</Name>
          </p>
          {canSend && (!isWhole || list.data.some((letter) => letter.has_record)) && (
            <ChangeButton needs={needs} dialog={dialog()}>
              Send all back
            </ChangeButton>
          )}
        </>
      }
      empty={
        isWhole ? (
          <Empty title="No dead letters">Failed jobs stay here until they are sent back or discarded.</Empty>
        ) : (
          <Empty title="None among the newest records of the topic" />
        )
      }
      columns={[
        {
          title: 'Id',
          value: (letter) => letter.job_id,
          cell: ({ job_id }) => (job_id === null ? <Badge>Not shown</Badge> : <Name>{job_id}</Name>),
        },
        {
          title: 'Reason',
          kind: 'prose',
          value: (letter) => letter.reason,
          cell: ({ reason }) =>
            reason === null ? <Badge>Masked</Badge> : <bdi>{visible(reason) || 'None given'}</bdi>,
        },
        {
          title: 'Job',
          value: jobText,
          cell: (letter) => (
            <span class="mono">
              <Name href={searchLink(topic, SEARCH_DEFAULTS, letter)}>{jobText(letter)}</Name>
            </span>
          ),
        },
        { title: 'Attempts', kind: 'number', value: (letter) => letter.attempts },
        {
          title: 'Failed',
          kind: 'number',
          value: (letter) => letter.timestamp,
          cell: ({ timestamp }) => <Ago timeMs={timestamp} />,
        },
        {
          title: 'Actions',
          kind: 'actions',
          cell: (letter) => (
            <>
              {canSend && letter.has_record && (
                <ChangeButton
                  needs={needs}
                  look="quiet"
                  label={`Send back ${placeText(letter)}`}
                  dialog={dialog(letter)}
                >
                  Send back
                </ChangeButton>
              )}
              {mayMark && (
                <ConfirmButton
                  needs={needs}
                  look="quiet"
                  danger
                  text="Discard"
                  label={`Discard ${placeText(letter)}`}
                  question={`Discard ${letter.job_id === null ? 'this job' : `the job ${letter.job_id}`}?`}
                  onConfirm={() => discard(letter)}
                >
                  Its dead letter is deleted, and it never runs. This cannot be undone.
                </ConfirmButton>
              )}
            </>
          ),
        },
      ]}
    />
  );
}

function jobText(letter: DeadLetter): string {
  return letter.has_record ? contentText(letter) : '(not copied, so it cannot be sent back)';
}
