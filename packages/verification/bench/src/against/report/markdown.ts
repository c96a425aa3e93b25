import { baselineOf, type Comparison, compare, type FigureResult, type Results } from '../results.ts';
import { numberText, ratioText } from './numbers.ts';
import { cautionsOf, goalText, setupText } from './wording.ts';

/** Returns the main figures as one table for the performance page, followed by all that limits them. */
export function markdownText(results: Results): string {
  const figures = results.figures.filter(({ isDetail }) => !isDetail);
  const contestants = [...new Set(figures.flatMap(({ entries }) => entries.map(({ contestant }) => contestant)))];
  const baseline = figures[0] && baselineOf(figures[0]);
  const ratioHeads = baseline ? [`${contestants[0]} to ${baseline.contestant}`, 'goal'] : [];
  const heads = ['median (range)', ...contestants, ...ratioHeads];
  const rows = figures.map((figure) => {
    const entries = compare(figure);
    const cells = contestants.map((name) => entries.find(({ contestant }) => contestant === name));
    return [
      `${figure.title}, ${figure.unit}`,
      ...cells.map((entry) => (entry ? cellOf(entry, results.rounds) : '')),
      ...(baseline && entries[0] ? ratioCells(figure, entries[0]) : []),
    ];
  });
  const table = [lineOf(heads), `|${'---|'.repeat(heads.length)}\n`, ...rows.map(lineOf)].join('');
  const cautions = cautionsOf(results).map((caution) => `- ${caution}\n`);
  return `${setupText(results)}\n\n${table}${cautions.length > 0 ? '\n' : ''}${cautions.join('')}`;
}

function cellOf({ summary, values }: Comparison, rounds: number): string {
  if (!summary) return 'not measured';
  const notes = [
    ...(values.length > 1 ? [`${numberText(summary.lowest)} to ${numberText(summary.highest)}`] : []),
    ...(values.length < rounds ? [`${values.length} of ${rounds} rounds`] : []),
  ];
  return `${numberText(summary.median)}${notes.length > 0 ? ` (${notes.join(', ')})` : ''}`;
}

function ratioCells(figure: FigureResult, { ratio, goal, floorRatio }: Comparison): string[] {
  const own = [ratioText(ratio), goal === undefined ? '' : goalText(figure, figure.goal)];
  if (figure.floorGoal === undefined || floorRatio === undefined) return own;
  const toFloor = [ratioText(floorRatio), goalText(figure, figure.floorGoal)];
  return own.map((text, index) => `${text}${text && '; '}${toFloor[index]} the floor`);
}

function lineOf(cells: readonly string[]): string {
  return `| ${cells.join(' | ')} |\n`;
}
