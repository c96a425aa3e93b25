import type { DeadLetter, DeadLetterList, QueueSummary, ResendResult } from '@moldau/gateway';
import { send } from '../api/request.ts';
import { useLoad } from '../api/use-load.ts';
import { FormDialog } from '../parts/dialog.tsx';
import { Name } from '../parts/name.tsx';
import { Loaded, Note } from '../parts/states.tsx';
import { formatCount, pluralize } from '../text/format.ts';
import { sentence, visible } from '../text/visible.ts';
import { queuePath } from './queue-path.ts';

const READERS_NAMED_MAX = 10;

interface SendBackProps {
  readonly queue: QueueSummary;
  readonly list: DeadLetterList;
  /** The dead letter to send back to its queue; undefined for all dead letters up to the end of the list. */
  readonly letter: DeadLetter | undefined;
  readonly onClose: () => void;
}

/**
 * The dialog that sends dead letters back to the queue's topic. It refuses if other readers would get them too.
 */
export function SendBack({ queue, list, letter, onClose }: SendBackProps) {
  const others = useLoad(`readers beside ${queue.queue_id}`, () => otherReaders(queue, list), 0);
  const resend = async (): Promise<string> => {
    const ranges =
      letter === undefined
        ? list.ranges
        : [{ partition_id: letter.partition_id, start_offset: letter.offset, end_offset: letter.offset + 1 }];
    const { sent_count, is_transactional, error } = await send<ResendResult>(
      'POST',
      queuePath(queue.queue_id, '/dead-letters:resend'),
      {
        ranges,
        expected_topic_id: list.topic_id,
      },
    );
    const sent = `Sent ${pluralize(sent_count, 'job')} back${is_transactional ? '' : ', without a transaction'}.`;
    if (error !== null) throw new Error(`${sent} ${sentence(error.message)} Send again for the rest.`);
    return sent_count === 0 ? 'Nothing was left to send back.' : sent;
  };
  const count = list.count - list.data.filter((each) => !each.has_record).length;
  const what =
    letter === undefined ? `${list.is_count_exact ? '' : 'at least '}${pluralize(count, 'job')}` : 'this job';
  return (
    <FormDialog
      title={`Send ${what} back?`}
      submit="Send back"
      disabled={(others.data ?? others.error) === undefined || (others.data?.names.length ?? 0) > 0}
      onSubmit={resend}
      onClose={onClose}
    >
      {letter?.value && <pre class="code">{visible(String(letter.value.data ?? '(masked)'))}</pre>}
      <p>
        A job that is sent back becomes a new record of <strong>{queue.topics?.join(' or ')}</strong>, and runs again.
        Fix the cause of its failure first.
      </p>
      <Loaded load={others}>
        {({ names, isWhole }) => (
          <Note tone={names.length === 0 && isWhole ? 'plain' : 'warn'}>
            <strong>
              {names.length === 0
                ? 'Only this queue gets it.'
                : 'These groups would get it a second time. Choose where it goes with moldau dead-letter resend --to.'}
            </strong>{' '}
            {!isWhole && 'Not all groups of the topic are known right now.'}
            {names.slice(0, READERS_NAMED_MAX).map((name) => (
              <p key={name}>
                <Name>{name}</Name>
              </p>
            ))}
            {names.length > READERS_NAMED_MAX && <p>and {formatCount(names.length - READERS_NAMED_MAX)} more</p>}
          </Note>
        )}
      </Loaded>
      <p class="muted small">
        A second click sends no job twice. If the sending is interrupted, its last jobs may run twice
        {list.reads_committed
          ? ' only if no transaction can be used.'
          : ', because these workers also take jobs of aborted transactions.'}
      </p>
    </FormDialog>
  );
}

async function otherReaders(queue: QueueSummary, { ranges }: DeadLetterList) {
  const path = queuePath(queue.queue_id, '/dead-letters:resend');
  const { consumer_groups, queues, gaps } = (await send<ResendResult>('POST', path, { ranges, validate_only: true }))
    .other_readers;
  const names = [...consumer_groups.map((name) => `Group ${name}`), ...queues.map((name) => `Queue ${name}`)];
  return { names, isWhole: gaps.length === 0 };
}
