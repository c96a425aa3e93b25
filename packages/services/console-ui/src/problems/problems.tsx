import type { Problem } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { Badge } from '../parts/badge.tsx';
import { Button } from '../parts/button.tsx';
import { Name } from '../parts/name.tsx';
import { link, queryOf } from '../state/address.ts';
import { formatDuration, formatTime } from '../text/format.ts';
import { sentence, visible } from '../text/visible.ts';
import { Partitions } from '../timeline/finding.tsx';
import { byCause, labelOf, pageOf, toneOf } from './problem-words.ts';
import { useProblems } from './use-problems.ts';

const AFFECTED_SHOWN = 4;

interface ProblemsProps {
  readonly problems: readonly Problem[];
  readonly nowMs: number;
  /** The number of problems that are shown at first. */
  readonly shown?: number;
}

/** A list of problems. Each says what is wrong, since when, why, and what to do, and links to its cause. */
export function Problems({ problems: given, nowMs, shown = 2 }: ProblemsProps) {
  const [all, setAll] = useState(false);
  const { oldAtMs } = useProblems();
  const problems = byCause(given);
  if (problems.length === 0) return null;
  return (
    <div class="card problems">
      <ul class="entries" aria-label="What is wrong">
        {problems.slice(0, all ? undefined : shown).map((problem, at) => (
          <ProblemEntry key={`${at} ${problem.kind}`} problem={problem} nowMs={nowMs} />
        ))}
      </ul>
      {oldAtMs !== undefined && <p class="problems-foot muted">Last known at {formatTime(oldAtMs)}.</p>}
      {problems.length > shown && (
        <p class="problems-foot">
          <Button look="quiet" onClick={() => setAll(!all)}>
            {all ? 'Show fewer' : `Show all ${problems.length}`}
          </Button>
        </p>
      )}
    </div>
  );
}

function ProblemEntry({ problem, nowMs }: { readonly problem: Problem; readonly nowMs: number }) {
  const { message, cause, next_step, since_ms, is_since_exact, affected, topics } = problem;
  return (
    <li class={`problem ${toneOf(problem)}`}>
      <p class="problem-title">
        <Badge tone={toneOf(problem)}>{labelOf(problem)}</Badge>
        <strong>{sentence(message)}</strong>
        {since_ms !== null && (
          <time class="muted" title={`Since ${formatTime(since_ms)}`}>
            for {!is_since_exact && 'at least '}
            {formatDuration(Math.max(1000, nowMs - since_ms))}
          </time>
        )}
      </p>
      <dl>
        <dt>Why</dt>
        <dd>{sentence(cause || 'the cause is unknown')}</dd>
        {topics.length + affected.length > 0 && (
          <>
            <dt>Where</dt>
            <dd class="subjects">
              <Partitions finding={problem} />
              {affected.slice(0, AFFECTED_SHOWN).map((each) => (
                <span key={each.kind + each.name}>
                  {each.kind} <Name href={pageOf(each)}>{each.name}</Name>
                </span>
              ))}
              {affected.length > AFFECTED_SHOWN && <span class="muted">and more</span>}
            </dd>
          </>
        )}
        {next_step !== '' && (
          <>
            <dt>Next</dt>
            <dd>
              {next_step
                .split('`')
                .map((part, at) =>
                  at % 2 === 1 ? <code key={part}>{visible(part)}</code> : at === 0 ? sentence(part) : visible(part),
                )}
            </dd>
          </>
        )}
      </dl>
      <div class="row">
        {linksOf(problem).map(
          ([label, href]) =>
            href !== location.hash && (
              <a key={label} class="button" href={href}>
                {label}
              </a>
            ),
        )}
      </div>
    </li>
  );
}

/** Returns the links of a problem. The one that is nearest to the cause comes first. */
function linksOf({ kind, record, subject, topics, node_ids }: Problem): [label: string, href: string][] {
  const links: [string, string][] = [];
  const topic = topics[0]?.topic_name;
  if (record !== null)
    links.push([
      'Show the record',
      link`/topics/${record.topic_name}/messages?record=${record.partition_id}-${record.offset}`,
    ]);
  if (kind === 'disk-filling') {
    if (topic !== undefined) links.push(['Show the retention', link`/topics/${topic}/configs`]);
  } else if (subject === null || node_ids.length > 0)
    links.push(['Timeline', `#/events${queryOf(node_ids.length === 1 ? { node: node_ids[0] } : { topic })}`]);
  else if (kind === 'dead-letters-growing' && subject.kind !== 'queue' && topic !== undefined)
    links.push(['Show the dead letters', link`/topics/${topic}/messages`]);
  if (subject !== null) links.push([`Open the ${subject.kind}`, pageOf(subject)]);
  return links;
}
