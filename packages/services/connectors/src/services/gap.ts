/** A source stops where the other system has lost data that was not read, until an operator accepts that one gap. */

import { hash } from 'node:crypto';
import { type ConfigField, field, type TaskContext } from '@moldau/connect';

/** Gaps that one error describes, and that it names. The status of a task has limited room. */
const DESCRIBED_MAX = 5;
const NAMED_MAX = 400;

export interface Gap {
  readonly id: string;
  /** Sentences. */
  readonly what: string;
}

export const ACCEPTED_GAPS: ConfigField<readonly string[]> = field.list({
  default: [],
  importance: 'low',
  doc: 'Ids of the gaps that the task may pass. It fails with such an id when the other system has lost data before it was read.',
});

/** Returns a gap. `place` must be the same after a restart, also if the gap has grown, and differ for each later gap. */
export function gapAt(place: readonly unknown[], what: string): Gap {
  return { id: hash('sha256', JSON.stringify(place)).slice(0, 10), what };
}

/** Throws unless all these gaps are accepted. */
export function stopAtGaps(
  context: TaskContext<{ readonly 'accepted.gaps': readonly string[] }>,
  gaps: readonly Gap[],
): void {
  const open = gaps.filter(({ id }) => !context.config['accepted.gaps'].includes(id)).slice(0, NAMED_MAX);
  if (open.length > 0) {
    const described = open.slice(0, DESCRIBED_MAX).map(({ what }) => what);
    if (open.length > DESCRIBED_MAX) described.push(`There are ${open.length - DESCRIBED_MAX} more gaps.`);
    throw new Error(
      `${described.join(' ')} To go on without that data, add ${open.map(({ id }) => id)} to accepted.gaps.`,
    );
  }
  for (const { id, what } of gaps) {
    // The log has every gap, and the status the last one.
    context.logger.warn('source.gap', { id, reason: what });
    context.warn('gap', what);
  }
}
