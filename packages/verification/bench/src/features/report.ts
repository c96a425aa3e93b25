/** Turns the figures of all rounds into the table. */

import { summarize } from '../against/statistics.ts';
import { FACTOR, type Figure, type Figures, type Row } from '../features-run/row.ts';
import { rangeText } from '../figure-table.ts';
import type { Table } from '../table.ts';

/** One load of a row: a way of the measured checkout or of the one before it, or a peer. */
export interface Side {
  readonly role: 'now' | 'before' | 'peer';
  readonly name: string;
  readonly rounds: { readonly small: Figures; readonly large: Figures }[];
  failure?: string;
}

export interface MeasuredRow {
  readonly group: string;
  readonly row: Row;
  readonly sides: readonly Side[];
}

/** A figure of a side in each round, for the small and for the large input. */
type Series = readonly [small: readonly number[], large: readonly number[]];

/** Above these values a cell is bold. Growth up to its limit is within the noise of the small input. */
const RATIO_MAX = 2;
const GROWTH_MAX = 1.5;
const NONE: Series = [[], []];

export function featureTable(measured: readonly MeasuredRow[]): Table {
  const hasBefore = measured.some(({ sides }) => sides.some(({ role }) => role === 'before'));
  const head = ['', 'input', 'Moldau', 'growth', 'peer or floor', 'its figure', 'ratio'];
  if (hasBefore) head.push('Moldau before', 'growth before', 'ratio to before');
  const failed = (isBefore: boolean): string[] =>
    measured.flatMap(({ group, row, sides }) =>
      sides
        .filter(({ role, failure }) => failure !== undefined && (role === 'before') === isBefore)
        .map(({ name, failure }) => `${titleOf({ group, row }, name)} failed${isBefore ? ' before' : ''}: ${failure}`),
    );
  const lines = measured.flatMap((each) => each.row.figures.flatMap((figure) => linesOf(each, figure)));
  return {
    head,
    rows: lines.map((line) => head.map((_, column) => line[column] ?? '')),
    failures: failed(false),
    notes: failed(true),
  };
}

/** Returns a line for each of Moldau's ways beside the peer that is best for the large input, and one for each other peer. */
function linesOf(measured: MeasuredRow, figure: Figure): string[][] {
  const { row, sides } = measured;
  const seriesOf = (side: Side | undefined): Series =>
    side === undefined || side.failure !== undefined
      ? NONE
      : [
          side.rounds.map(({ small }) => small[figure] ?? Number.NaN),
          side.rounds.map(({ large }) => large[figure] ?? Number.NaN),
        ];
  const largeOf = (side: Side): number => medianOf(seriesOf(side)[1]) ?? Number.MAX_VALUE;
  const [best, ...others] = sides.filter(({ role }) => role === 'peer').sort((a, b) => largeOf(a) - largeOf(b));
  const begin = ({ name }: Side): string[] => [
    `${titleOf(measured, name)}: ${meaningOf(figure, row)}`,
    `${row.size.toLocaleString('en-US')} / ${(FACTOR * row.size).toLocaleString('en-US')} ${row.input}`,
  ];
  const ways = sides
    .filter(({ role }) => role === 'now')
    .map((side) => {
      const [own, peer] = [seriesOf(side), seriesOf(best)];
      const before = seriesOf(sides.find(({ role, name }) => role === 'before' && name === side.name));
      return [
        ...begin(side),
        ...[cellOf(own), growthOf(own)],
        ...[best?.name ?? '', cellOf(peer), cellOf(ratios(own, peer), RATIO_MAX)],
        ...[cellOf(before), growthOf(before), cellOf(ratios(own, before))],
      ];
    });
  return [...ways, ...others.map((side) => [...begin(side), '', '', side.name, cellOf(seriesOf(side))])];
}

function titleOf({ group, row }: Omit<MeasuredRow, 'sides'>, side: string): string {
  return `${group}.${row.name}${side === '' ? '' : `, ${side}`}`;
}

function meaningOf(figure: Figure, { unit, counts }: Row): string {
  return {
    processor: `processor µs of ${counts} per ${unit}`,
    elapsed: `elapsed µs per ${unit}`,
    p50: `p50 ms per ${unit}`,
    p99: `p99 ms per ${unit}`,
    memory: 'resident MB',
  }[figure];
}

function growthOf([small, large]: Series): string {
  return cellOf([divided(large, small)], GROWTH_MAX);
}

function ratios(own: Series, other: Series): Series {
  return [divided(own[0], other[0]), divided(own[1], other[1])];
}

/** Each round has its own ratio, which a drift of the machine's speed does not change. */
function divided(values: readonly number[], by: readonly number[]): number[] {
  return by.length === 0 ? [] : values.map((value, round) => value / (by[round] ?? Number.NaN));
}

function cellOf(series: readonly (readonly number[])[], boldAbove = Infinity): string {
  const medians = series.flatMap((values) => medianOf(values) ?? []);
  return medians.map((median) => (median > boldAbove ? `**${rangeText([median])}**` : rangeText([median]))).join(' / ');
}

function medianOf(values: readonly number[]): number | undefined {
  return summarize(values)?.median;
}
