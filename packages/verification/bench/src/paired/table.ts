import { mean, meanRatio } from './ratio.ts';
import type { Round } from './round.ts';

/** Returns the lines of the result: a heading, then each figure with its means and its ratio. The main one is first. */
export function tableOf(rounds: readonly Round[]): string[] {
  const rows = [...(rounds[0]?.a.keys() ?? [])].map((name) => {
    const pairs = rounds.map(({ a, b }) => ({ a: a.get(name) ?? Number.NaN, b: b.get(name) ?? Number.NaN }));
    const { estimate, interval } = meanRatio(pairs.map(({ a, b }) => b / a)) ?? {};
    const means = [mean(pairs.map(({ a }) => a)), mean(pairs.map(({ b }) => b))];
    return line(
      name,
      [...means.map((value) => value.toFixed(2)), estimate?.toFixed(3) ?? '-'],
      interval ? `${interval.low.toFixed(3)} to ${interval.high.toFixed(3)}` : '',
    );
  });
  return [line('for each batch, all nodes', ['A', 'B', 'B to A'], rounds.length > 1 ? '95 % interval' : ''), ...rows];
}

function line(name: string, cells: readonly string[], interval: string): string {
  return `${name.padEnd(34)}${cells.map((cell) => cell.padStart(10)).join('')}   ${interval}`.trimEnd();
}
