import type { QueueDeletion, QueueSummary } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { send } from '../api/request.ts';
import { useLoad } from '../api/use-load.ts';
import { Button } from '../parts/button.tsx';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { FormDialog } from '../parts/dialog.tsx';
import { ErrorNote, Loading } from '../parts/states.tsx';
import { navigate } from '../state/navigation.ts';
import { useSession } from '../state/session.ts';
import { visible } from '../text/visible.ts';
import { queuePath } from './queue-path.ts';

/**
 * The buttons that pause, resume and delete a queue. Without a `queue` they are hidden, but an open dialog stays, because a
 * deletion can fail after the queue is gone.
 */
export function QueueActions({ name, queue }: { readonly name: string; readonly queue: QueueSummary | undefined }) {
  const [isDeleting, setDeleting] = useState(false);
  const canChange = !useSession().is_read_only && queue !== undefined && queue.is_paused !== null;
  return (
    <>
      {canChange && <PauseButton queue={queue} />}
      {canChange && (
        <Button danger onClick={() => setDeleting(true)}>
          Delete
        </Button>
      )}
      {isDeleting && <DeleteQueue name={name} onClose={() => setDeleting(false)} />}
    </>
  );
}

function PauseButton({ queue: { queue_id: name, is_paused } }: { readonly queue: QueueSummary }) {
  const verb = is_paused ? 'Resume' : 'Pause';
  const change = async (): Promise<string> => {
    await send('POST', queuePath(name, is_paused ? '/resume' : '/pause'));
    return `${verb}d the queue ${name}.`;
  };
  return (
    <ConfirmButton text={verb} question={`${verb} the queue ${name}?`} onConfirm={change}>
      {is_paused
        ? 'Its workers get the jobs that are due.'
        : 'No job starts until it is resumed. Running jobs finish, and senders and schedules still add jobs.'}
    </ConfirmButton>
  );
}

function DeleteQueue({ name, onClose }: { readonly name: string; readonly onClose: () => void }) {
  const ask = (validate_only: boolean) => send<QueueDeletion>('POST', queuePath(name, '/delete'), { validate_only });
  const plan = useLoad(`deletion of ${name}`, () => ask(true), 0);
  const remove = async (): Promise<string> => {
    const { error } = await ask(false);
    if (error !== null) throw new Error(error.message);
    navigate('#/queues');
    return `Deleted the queue ${name}.`;
  };
  return (
    <FormDialog
      title={`Delete the queue ${name}?`}
      submit="Delete"
      danger
      confirmName={name}
      disabled={plan.data === undefined}
      onSubmit={remove}
      onClose={onClose}
    >
      {(plan.data ?? plan.error) === undefined && <Loading />}
      {plan.data?.effects.map((effect) => (
        <p key={effect}>{visible(effect)}</p>
      ))}
      <ErrorNote error={plan.error} />
      <p>This cannot be undone.</p>
    </FormDialog>
  );
}
