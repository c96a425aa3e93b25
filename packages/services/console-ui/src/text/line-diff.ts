/** Size of the table of the longest common subsequence. Beyond it, the lines between the equal ends count as replaced. */
const CELLS_MAX = 4_000_000;

/** Neighbouring lines of one kind. */
export interface Run {
  readonly kind: 'same' | 'removed' | 'added';
  readonly lines: string[];
}

/** Returns the lines of both texts in order, with as few as possible marked as removed or added. */
export function diffLines(texts: { readonly before: string; readonly after: string }): Run[] {
  const [before, after] = [texts.before.split('\n'), texts.after.split('\n')];
  const shorter = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < shorter && before[head] === after[head]) head++;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  const [a, b] = [before.slice(head, before.length - tail), after.slice(head, after.length - tail)];
  const runs: Run[] = [];
  const add = (kind: Run['kind'], line = ''): void => {
    const last = runs.at(-1);
    if (last?.kind === kind) last.lines.push(line);
    else runs.push({ kind, lines: [line] });
  };
  for (const line of before.slice(0, head)) add('same', line);
  const common = commonLengths(a, b);
  for (let [i, j] = [0, 0]; i < a.length || j < b.length; ) {
    if (a[i] === b[j]) {
      add('same', a[i++]);
      j++;
    } else if (j === b.length || (i < a.length && common(i + 1, j) >= common(i, j + 1))) add('removed', a[i++]);
    else add('added', b[j++]);
  }
  for (const line of before.slice(before.length - tail)) add('same', line);
  return runs;
}

/** Returns the length of the longest common subsequence of `a` from `i` and `b` from `j`. */
function commonLengths(a: readonly string[], b: readonly string[]): (i: number, j: number) => number {
  const width = b.length + 1;
  if ((a.length + 1) * width > CELLS_MAX) return () => 0;
  const table = new Uint16Array((a.length + 1) * width);
  const at = (i: number, j: number): number => table[i * width + j] ?? 0;
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) {
      table[i * width + j] = a[i] === b[j] ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1));
    }
  }
  return at;
}
