import { diffArrays } from 'diff';

/** Changed lines that are searched for. With more, all between the common start and the common end counts as replaced. */
const CHANGES_MAX = 2_000;

/** Neighbouring lines with the same change. */
export interface DiffRun {
  readonly change: 'keep' | 'remove' | 'add';
  readonly lines: readonly string[];
}

/** Returns the lines of two versions of a schema in order, with as few as possible removed or added. */
export function lineDiff({
  from,
  to,
}: {
  readonly from: readonly string[];
  readonly to: readonly string[];
}): DiffRun[] {
  const shorter = Math.min(from.length, to.length);
  let [start, end] = [0, 0];
  while (start < shorter && from[start] === to[start]) start++;
  while (start + end < shorter && from.at(-1 - end) === to.at(-1 - end)) end++;
  const [left, right] = [from.slice(start, from.length - end), to.slice(start, to.length - end)];
  const middle = diffArrays(left, right, { maxEditLength: CHANGES_MAX })?.map(
    ({ added, removed, value }): DiffRun => ({ change: added ? 'add' : removed ? 'remove' : 'keep', lines: value }),
  ) ?? [
    { change: 'remove', lines: left },
    { change: 'add', lines: right },
  ];
  const runs: DiffRun[] = [
    { change: 'keep', lines: from.slice(0, start) },
    ...middle,
    { change: 'keep', lines: from.slice(from.length - end) },
  ];
  return runs.filter(({ lines }) => lines.length > 0);
}
