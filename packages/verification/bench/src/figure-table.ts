import { getOrCreate } from '@moldau/base';
import { summarize } from './against/statistics.ts';

/** Width of the longest name of a figure, with a space after it. */
const FIGURE_WIDTH = 36;

/** The values of several rounds, by figure and contestant. */
export class FigureTable {
  readonly #values = new Map<string, Map<string, number[]>>();

  add(contestant: string, figures: Readonly<Record<string, number>>): void {
    for (const [name, value] of Object.entries(figures)) {
      const ofFigure = getOrCreate(this.#values, name, () => new Map<string, number[]>());
      getOrCreate(ofFigure, contestant, (): number[] => []).push(value);
    }
  }

  /** Returns lines with the median, the lowest and highest value, and the ratio of the median to that of the baseline. */
  text(baseline: string): string {
    const lines: string[] = [];
    for (const [figure, contestants] of this.#values) {
      const base = summarize(contestants.get(baseline) ?? [])?.median ?? Number.NaN;
      for (const [contestant, values] of contestants) {
        const { median, lowest, highest } = summarize(values) ?? { median: NaN, lowest: NaN, highest: NaN };
        const digits = figure.endsWith('/s') ? 0 : 2;
        const [middle, low, high] = [median, lowest, highest].map((value) => value.toFixed(digits));
        const range = `(${low} to ${high})`.padEnd(24);
        lines.push(
          `${figure.padEnd(FIGURE_WIDTH)}${contestant.padEnd(22)}${middle?.padStart(10)} ${range}${(median / base).toFixed(2)}`,
        );
      }
    }
    return `${lines.join('\n')}\n`;
  }
}
