/** Words that all reports share. */
import type { Results } from '../results.ts';
import type { FigureKind } from '../rows/row.ts';
import type { Point } from '../steadiness.ts';
import type { Curve } from '../warm-up.ts';

export const CURVE_LINES: readonly { readonly key: keyof Point; readonly name: string }[] = [
  { key: 'megabytesPerSecond', name: 'MB/s' },
  { key: 'secondsPerGigabyte', name: 'processor time, s/GB' },
  { key: 'compilerPercent', name: "Java's compilers, %" },
];

export function curveSummary({ points, stillChanging }: Curve): string {
  const seconds = (points.at(-1)?.atSeconds ?? 0).toFixed(0);
  return stillChanging === undefined
    ? `steady after ${seconds} s`
    : `NOT steady at the limit of ${seconds} s: ${stillChanging}`;
}

export function setupText({ machine, versions, startedAt, rounds, seconds }: Results): string {
  const memory = (machine.memoryBytes / 1024 ** 3).toFixed(0);
  const programs = Object.entries({ ...versions, Node: machine.node }).map(([name, version]) => `${name} ${version}`);
  return [
    `Three nodes that store records, replication factor 3, all on one machine: ${machine.cpu}, ${machine.cores} cores, ${memory} GiB.`,
    `Versions: ${programs.join(', ')}.`,
    `${rounds === 1 ? 'One round' : `${rounds} alternating rounds`} of ${seconds} s for each load, ${startedAt.slice(0, 10)}.`,
  ].join(' ');
}

/** Returns a sentence for each reason to trust a figure less. */
export function cautionsOf({ isComplete, warmUps, figures }: Results): string[] {
  const unsteady = warmUps.filter(({ stillChanging }) => stillChanging !== undefined);
  const failures = figures.flatMap(({ row, entries }) =>
    entries.flatMap(({ contestant, missing }) => (missing === undefined ? [] : `${row}, ${contestant}: ${missing}.`)),
  );
  return [
    ...(isComplete ? [] : ['The run is not complete.']),
    ...unsteady.map((warmUp) => `${warmUp.row}, ${warmUp.contestant}: ${curveSummary(warmUp)}.`),
    ...new Set(failures),
  ];
}

export function goalText({ better }: FigureKind, goal: number | undefined): string {
  return goal === undefined ? '' : `${better === 'more' ? '≥' : '≤'} ${goal}x`;
}
