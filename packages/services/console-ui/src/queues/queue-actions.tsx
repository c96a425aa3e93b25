import type { QueueDeletion, QueuePurge, QueueSummary } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { send } from '../api/request.ts';
import { onGroup, useMay } from '../api/rights.ts';
import { useLoad } from '../api/use-load.ts';
import { Button } from '../parts/button.tsx';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { FormDialog } from '../parts/dialog.tsx';
import { ErrorNote, Loading } from '../parts/states.tsx';
import { navigate } from '../state/navigation.ts';
import { visible } from '../text/visible.ts';
import { queuePath } from './queue-path.ts';

type Removal = 'Purge' | 'Delete';

/**
 * The buttons that pause, resume, purge and delete a queue. Without a `queue` they are hidden, but an open dialog stays, because a
 * deletion can fail after the queue is gone.
 */
export function QueueActions({ name, queue }: { readonly name: string; readonly queue: QueueSummary | undefined }) {
  const [removal, setRemoval] = useState<Removal>();
  const [mayPurge, mayDelete] = [useMay(onGroup('READ', name)), useMay(onGroup('DELETE', name))];
  const canChange = queue !== undefined && queue.is_paused !== null;
  return (
    <>
      {canChange && <PauseButton queue={queue} />}
      {canChange && mayPurge && (
        <Button danger onClick={() => setRemoval('Purge')}>
          Purge
        </Button>
      )}
      {canChange && mayDelete && (
        <Button danger onClick={() => setRemoval('Delete')}>
          Delete
        </Button>
      )}
      {removal && <RemovalDialog verb={removal} name={name} onClose={() => setRemoval(undefined)} />}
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
    <ConfirmButton
      needs={onGroup('ALTER_CONFIGS', name)}
      text={verb}
      question={`${verb} the queue ${name}?`}
      onConfirm={change}
    >
      {is_paused
        ? 'Its workers get the jobs that are due.'
        : 'No job starts until it is resumed. Running jobs finish, and senders and schedules still add jobs.'}
    </ConfirmButton>
  );
}

/** Shows what a purge or a deletion would do, and then does it. */
function RemovalDialog({
  verb,
  name,
  onClose,
}: {
  readonly verb: Removal;
  readonly name: string;
  readonly onClose: () => void;
}) {
  const path = queuePath(name, `/${verb.toLowerCase()}`);
  const ask = (body: object) => send<QueueDeletion | QueuePurge>('POST', path, body);
  const plan = useLoad(path, () => ask({ validate_only: true }), 0);
  const remove = async (): Promise<string> => {
    const result = await ask({ expected_state: plan.data?.state });
    if ('error' in result && result.error !== null) throw new Error(result.error.message);
    if (verb === 'Delete') navigate('#/queues');
    return `${verb}d the queue ${name}.`;
  };
  return (
    <FormDialog
      title={`${verb} the queue ${name}?`}
      submit={verb}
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
