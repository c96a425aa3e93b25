import { getOrCreate } from '@moldau/base';
import { summarize } from './against/statistics.ts';
import type { Table } from './table.ts';

const THREE_DIGITS = new Intl.NumberFormat('en-US', { maximumSignificantDigits: 3 });

interface Comparison {
  /** The contestant to which the ratios refer. */
  readonly baseline?: string | undefined;
  /** Whether each round has its own ratio, which a drift of the machine's speed does not change. Default: one of the medians. */
  readonly isPaired?: boolean;
}

/** The values of several rounds, by figure and contestant. */
export class FigureTable {
  readonly #values = new Map<string, Map<string, number[]>>();

  add(contestant: string, figures: Readonly<Record<string, number>>): void {
    for (const [name, value] of Object.entries(figures)) {
      const ofFigure = getOrCreate(this.#values, name, () => new Map<string, number[]>());
      getOrCreate(ofFigure, contestant, (): number[] => []).push(value);
    }
  }

  /** Returns a row for each figure, and a column for each contestant, followed by its ratio to the baseline. */
  table({ baseline, isPaired = false }: Comparison = {}): Table {
    const figures = [...this.#values];
    const contestants = [...new Set(figures.flatMap(([, values]) => [...values.keys()]))];
    const hasRatio = (name: string): boolean => baseline !== undefined && name !== baseline;
    const compared = (values: number[]): number[] => (isPaired ? values : [summarize(values)?.median ?? Number.NaN]);
    const cells = (values: ReadonlyMap<string, number[]>, name: string): string[] => {
      const own = values.get(name) ?? [];
      const base = compared(values.get(baseline ?? '') ?? []);
      const ratios = compared(own).map((value, round) => value / (base[round] ?? 0));
      return [rangeText(own), ...(hasRatio(name) ? [rangeText(ratios.filter(Number.isFinite))] : [])];
    };
    return {
      head: ['', ...contestants.flatMap((name) => (hasRatio(name) ? [name, `ratio to ${baseline}`] : name))],
      rows: figures.map(([figure, values]) => [figure, ...contestants.flatMap((name) => cells(values, name))]),
      failures: figures
        .filter(([, values]) => ![...values.values()].flat().every(Number.isFinite))
        .map(([figure]) => `A round has no value for "${figure}".`),
    };
  }
}

/** Puts a common beginning before the names of figures. */
export function prefixed(prefix: string, figures: Readonly<Record<string, number>>): Record<string, number> {
  return Object.fromEntries(Object.entries(figures).map(([name, value]) => [`${prefix}: ${name}`, value]));
}

/** Returns the median, and the range if there is one: `63 (58 to 65)`. Empty without values. */
export function rangeText(values: readonly number[]): string {
  const summary = summarize(values);
  if (summary === undefined) return '';
  const [median, lowest, highest] = [summary.median, summary.lowest, summary.highest].map((value) =>
    THREE_DIGITS.format(value),
  );
  return `${median}${lowest === highest ? '' : ` (${lowest} to ${highest})`}`;
}
