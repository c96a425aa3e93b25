import type { Problem, ProblemList, ProblemSubject } from '@moldau/gateway';
import type { Load } from '../api/use-load.ts';
import type { Tone } from '../parts/badge.tsx';
import { link } from '../state/address.ts';
import { formatWord, pluralize } from '../text/format.ts';

/** Labels for the kinds of problems whose names are jargon, or too long for a row. */
const LABELS: Readonly<Record<string, string>> = {
  'no-active-controller': 'No controller',
  'voter-silent': 'Controller down',
  'voter-stalled': 'Controller sick',
  'voter-unreachable': 'Controller cut off',
  'voter-emptied': 'Controller without its vote',
  'voter-duplicated': 'Controller id used twice',
  'broker-fenced': 'Broker down',
  'broker-demoted': 'Broker sick',
  'coordinator-out-of-service': 'Out of service',
  'catalog-unreadable': 'Manifest unreadable',
  'restore-stopped': 'Restore stopped',
  'catalog-not-saved': 'Manifest not saved',
  'sweep-stopped': 'Garbage collection stopped',
  'scrub-stopped': 'Bucket not checked',
  'backup-behind': 'Backup overdue',
  'backup-partial': 'Topic not backed up',
  'backup-damaged': 'Backup damaged',
  'storage-settings-differ': 'Storage differs',
  'below-min-isr': 'Writes rejected',
  'under-min-zones': 'Writes rejected',
  'under-replicated': 'Copies missing',
  'group-lost-records': 'Records lost',
  'group-at-risk': 'Records at risk',
  'group-stalled': 'Reading stopped',
  'group-behind': 'Reading lags',
  'queue-aging': 'Jobs wait',
  'queue-paused': 'Paused',
  'queue-rate-limited': 'At its rate limit',
  'queue-refusing': 'Jobs refused',
  'schedule-overdue': 'Schedule overdue',
  'queue-holding': 'Queue never read',
  'jobs-failed': 'Failed jobs',
  'dead-letters-waiting': 'Queue blocked',
  'dead-letters-growing': 'Dead letters',
  'transaction-hanging': 'Left open',
  'late-records-dropped': 'Late records',
};

export function labelOf({ kind }: Pick<Problem, 'kind'>): string {
  return LABELS[kind] ?? formatWord(kind);
}

export function toneOf(problem: Problem | undefined): Tone {
  if (problem === undefined) return 'plain';
  return problem.severity === 'ERROR' ? 'bad' : 'warn';
}

export function pageOf({ kind, name }: ProblemSubject): string {
  if (kind === 'transaction' || kind === 'mirror') return `#/${kind}s`;
  if (kind === 'topic') return link`/topics/${name}/partitions`;
  return link`/${kind === 'application' ? 'streams' : `${kind}s`}/${name}`;
}

/**
 * Folds the under-replicated partitions of a broker that is down or demoted into that broker's problem. The API
 * returns both problems.
 */
export function byCause(problems: readonly Problem[]): Problem[] {
  const isOut = (kind: string): boolean => kind === 'broker-fenced' || kind === 'broker-demoted';
  const down = problems.flatMap(({ kind, node_ids }) => (isOut(kind) ? node_ids : []));
  const effects = problems.filter(
    ({ kind, node_ids }) => kind === 'under-replicated' && node_ids.every((id) => down.includes(id)),
  );
  return problems.flatMap((problem) => {
    if (!isOut(problem.kind)) return effects.includes(problem) ? [] : problem;
    // The overview counts such partitions. These problems leave out those with a worse one, and would give another number.
    const hasEffects = effects.some(({ node_ids }) => node_ids.some((id) => problem.node_ids.includes(id)));
    return hasEffects ? { ...problem, message: `${problem.message}, so partitions lack a copy` } : problem;
  });
}

/**
 * Returns the state of the cluster in a few words. It says that all is well only after a complete and current response.
 */
export function statusOf({ data, error, oldAtMs }: Load<ProblemList>): { readonly tone: Tone; readonly text: string } {
  if (error !== undefined || oldAtMs !== undefined) return { tone: 'plain', text: 'State unknown' };
  if (data === undefined) return { tone: 'plain', text: 'Checking…' };
  const [worst] = data.data;
  if (worst !== undefined) return { tone: toneOf(worst), text: pluralize(byCause(data.data).length, 'problem') };
  return data.gaps.length > 0 ? { tone: 'plain', text: 'Partly checked' } : { tone: 'good', text: 'No problem' };
}
