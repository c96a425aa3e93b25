import type { JobFate } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { SEARCH_DEFAULTS, searchLink } from '../api/search-query.ts';
import { useGet } from '../api/use-load.ts';
import { Badge } from '../parts/badge.tsx';
import { Button } from '../parts/button.tsx';
import { Dialog } from '../parts/dialog.tsx';
import { TextField } from '../parts/fields.tsx';
import { Loaded } from '../parts/states.tsx';
import { Due } from '../parts/time.tsx';
import { formatWord, pluralize } from '../text/format.ts';
import { visible } from '../text/visible.ts';
import { queuePath } from './queue-path.ts';

const STATES = {
  waiting: ['plain', 'It waits for a worker, or for an earlier job of its key.'],
  delayed: ['plain', 'It waits for its time or for a retry.'],
  running: ['good', 'A worker has it.'],
  done: ['good', 'A worker has completed it.'],
  failed: ['bad', 'It was given up.'],
  cancelled: ['plain', 'It will not run.'],
  expired: ['plain', 'Its timeout passed before it was done. It will not run.'],
  finished: ['plain', 'It has ended, and the queue no longer knows how.'],
  unknown: ['warn', 'The queue has no such job, or has forgotten it.'],
} as const;

interface Place {
  readonly queue: string;
  readonly topic: string;
}

/** A field that looks up a job by its id, also a finished one. */
export function FindJob(place: Place) {
  const [typed, setTyped] = useState('');
  const [id, setId] = useState<string>();
  return (
    <>
      <form
        class="row"
        onSubmit={(event) => {
          event.preventDefault();
          setId(typed);
        }}
      >
        <TextField label="Job id" value={typed} onChange={setTyped} />
        <Button disabled={typed === ''}>Find</Button>
      </form>
      {id !== undefined && <FateDialog {...place} id={id} onClose={() => setId(undefined)} />}
    </>
  );
}

function FateDialog({ queue, topic, id, onClose }: Place & { readonly id: string; readonly onClose: () => void }) {
  // It is not polled, because the search for an id can read much of the log.
  const load = useGet<JobFate>(queuePath(queue, '/job', { topic_name: topic, job_id: id }), 0);
  return (
    <Dialog title={`The job ${id}`} onClose={onClose}>
      <Loaded load={load}>{(fate) => <Fate {...fate} />}</Loaded>
      <div class="row end">
        <Button onClick={onClose}>Close</Button>
      </div>
    </Dialog>
  );
}

function Fate({ state, topic_name, partition_id, offset, attempts, due_ms, reason }: JobFate) {
  const [tone, meaning] = STATES[state];
  return (
    <>
      <p>
        <Badge tone={tone}>{formatWord(state)}</Badge> {meaning}
        {attempts ? ` It has had ${pluralize(attempts, 'attempt')}.` : ''}
      </p>
      {state === 'delayed' && due_ms !== null && (
        <p>
          Due <Due timeMs={due_ms} />
        </p>
      )}
      {reason !== null && <pre class="code">{visible(reason)}</pre>}
      {partition_id !== null && offset !== null && (
        <a href={searchLink(topic_name, SEARCH_DEFAULTS, { partition_id, offset })}>Show its record</a>
      )}
    </>
  );
}
