import type { DiffRun } from '@moldau/schemas/line-diff';

const CONTEXT_LINES = 3;

export interface DiffLine {
  readonly change: DiffRun['change'];
  readonly text: string;
}

/** Returns each line with its change. */
export function diffLines(runs: readonly DiffRun[]): DiffLine[] {
  return runs.flatMap(({ change, lines }) => lines.map((text) => ({ change, text })));
}

/** Returns the changed lines with their surroundings, and `...` where lines are left out. */
export function diffText(lines: readonly DiffLine[]): string[] {
  const isShown = (index: number): boolean =>
    lines.slice(Math.max(index - CONTEXT_LINES, 0), index + CONTEXT_LINES + 1).some(({ change }) => change !== 'keep');
  const signs = { keep: ' ', remove: '-', add: '+' };
  return lines.flatMap(({ change, text }, index) => {
    if (isShown(index)) return [signs[change] + text];
    return index === 0 || isShown(index - 1) ? ['...'] : [];
  });
}
