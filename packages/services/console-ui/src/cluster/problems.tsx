import type { Problem } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { Badge } from '../parts/badge.tsx';
import { Button } from '../parts/button.tsx';
import { Note } from '../parts/states.tsx';
import { queryOf } from '../state/address.ts';
import { formatDuration, formatTime, formatWord, pluralize } from '../text/format.ts';
import { Finding } from '../timeline/finding.tsx';

const PROBLEMS_SHOWN = 4;

/** What is wrong, since when, and the way to its cause. Screen readers hear when the number changes. */
export function Problems({ problems, nowMs }: { readonly problems: readonly Problem[]; readonly nowMs: number }) {
  const [all, setAll] = useState(false);
  return (
    <div>
      <p class="unseen" role="status">
        {pluralize(problems.length, 'problem')}
      </p>
      {problems.length === 0 ? (
        <Note tone="good">
          <strong>No problem found.</strong> Every partition has a leader, and all replicas are in sync.
        </Note>
      ) : (
        <section class="card">
          <div class="card-head">
            <h2>What is wrong</h2>
            {problems.length > PROBLEMS_SHOWN && (
              <Button look="quiet" onClick={() => setAll(!all)}>
                {all ? 'Show fewer' : `Show all ${problems.length}`}
              </Button>
            )}
          </div>
          <ul class="entries">
            {problems.slice(0, all ? undefined : PROBLEMS_SHOWN).map((problem) => (
              <ProblemEntry
                key={[problem.kind, problem.message, problem.since_ms, problem.cause].join()}
                problem={problem}
                nowMs={nowMs}
              />
            ))}
          </ul>
        </section>
      )}
    </div>
  );
}

function ProblemEntry({ problem, nowMs }: { readonly problem: Problem; readonly nowMs: number }) {
  const { kind, severity, since_ms, is_since_exact, node_ids, topics } = problem;
  const about = node_ids.length === 1 ? { node: node_ids[0] } : { topic: topics[0]?.topic_name };
  return (
    <li class="entry problem">
      <span>
        <Badge tone={severity === 'ERROR' ? 'bad' : 'warn'}>
          {formatWord(kind).replace('Under replicated', 'Under-replicated')}
        </Badge>
      </span>
      <Finding finding={problem} />
      <span class="row nowrap">
        {since_ms !== null && (
          <time class="muted" title={`Since ${formatTime(since_ms)}`}>
            for {!is_since_exact && 'at least '}
            {formatDuration(Math.max(1000, nowMs - since_ms))}
          </time>
        )}
        <a href={`#/events${queryOf(about)}`}>Timeline</a>
      </span>
    </li>
  );
}
