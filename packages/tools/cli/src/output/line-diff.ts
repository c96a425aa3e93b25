/** The lines that two texts do not share, by Myers' algorithm ("An O(ND) Difference Algorithm and Its Variations"). */

/** With more changed lines, all between the common start and the common end is shown as replaced. */
const CHANGES_MAX = 2_000;
const CONTEXT_LINES = 3;

export interface DiffLine {
  readonly change: 'keep' | 'remove' | 'add';
  readonly text: string;
}

/** Returns all lines of both texts in order. */
export function lineDiff({
  from,
  to,
}: {
  readonly from: readonly string[];
  readonly to: readonly string[];
}): DiffLine[] {
  const shorter = Math.min(from.length, to.length);
  let start = 0;
  while (start < shorter && from[start] === to[start]) start++;
  let end = 0;
  while (start + end < shorter && from.at(-1 - end) === to.at(-1 - end)) end++;
  const [left, right] = [from.slice(start, from.length - end), to.slice(start, to.length - end)];
  const middle = shortestEdit(left, right) ?? [...marked('remove', left), ...marked('add', right)];
  return [...marked('keep', from.slice(0, start)), ...middle, ...marked('keep', from.slice(from.length - end))];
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

/** A path through both texts. It has passed `x` lines of the left one. */
interface Path {
  readonly x: number;
  readonly previous: Path | undefined;
  readonly change: 'remove' | 'add' | undefined;
}

function shortestEdit(left: readonly string[], right: readonly string[]): DiffLine[] | undefined {
  // The furthest path on each diagonal, which is its lines of the left text minus those of the right one.
  const furthest = new Map<number, Path>();
  for (let changes = 0; changes <= CHANGES_MAX; changes++) {
    for (let diagonal = -changes; diagonal <= changes; diagonal += 2) {
      const [above, beside] = [furthest.get(diagonal + 1), furthest.get(diagonal - 1)];
      const removes = beside !== undefined && (above === undefined || beside.x >= above.x);
      const previous = removes ? beside : above;
      let x = (previous?.x ?? 0) + Number(removes);
      while (x < left.length && left[x] === right[x - diagonal]) x++;
      const path: Path = { x, previous, change: previous && (removes ? 'remove' : 'add') };
      if (x >= left.length && x - diagonal >= right.length) return linesOf(path, left, right);
      furthest.set(diagonal, path);
    }
  }
  return undefined;
}

function linesOf(last: Path, left: readonly string[], right: readonly string[]): DiffLine[] {
  const steps: Path[] = [];
  for (let step: Path | undefined = last; step !== undefined; step = step.previous) steps.push(step);
  let [x, y] = [0, 0];
  return steps.reverse().flatMap((step) => {
    const changed =
      step.change === 'remove'
        ? marked('remove', left.slice(x, ++x))
        : step.change
          ? marked('add', right.slice(y, ++y))
          : [];
    const kept = marked('keep', left.slice(x, step.x));
    x += kept.length;
    y += kept.length;
    return [...changed, ...kept];
  });
}

function marked(change: DiffLine['change'], lines: readonly string[]): DiffLine[] {
  return lines.map((text) => ({ change, text }));
}
