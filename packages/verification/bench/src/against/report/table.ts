import { baselineOf, type Comparison, compare, type FigureResult, type Results, type WarmUp } from '../results.ts';
import { summarize } from '../statistics.ts';
import { numberText, ratioText } from './numbers.ts';
import { CURVE_LINES, curveSummary } from './wording.ts';

const NAME_WIDTH = 24;
const NUMBER_WIDTH = 10;
const WIDTH_MAX = 120;
const CURVE_COLUMNS_MAX = 12;
const CURVE_NUMBER_WIDTH = 7;

/** Returns the results as plain text, at most 120 columns wide. */
export function tableText({ warmUps, figures }: Results): string {
  return [...warmUps.map(warmUpText), ...figures.map(figureText)].join('\n');
}

/** Returns the curve of a warm-up. Each column has the medians of the points since the column before. */
function warmUpText(warmUp: WarmUp): string {
  const { points } = warmUp;
  const size = Math.ceil(points.length / CURVE_COLUMNS_MAX);
  const columns = points.flatMap((_, index) => (index % size === 0 ? [points.slice(index, index + size)] : []));
  const line = (name: string, cells: readonly string[]): string =>
    `  ${name.padEnd(NAME_WIDTH)}${cells.map((cell) => cell.padStart(CURVE_NUMBER_WIDTH)).join('')}\n`;
  const ends = columns.map((column) => (column.at(-1)?.atSeconds ?? 0).toFixed(0));
  const lines = CURVE_LINES.map(({ key, name }) => {
    const medians = columns.map((column) => summarize(column.map((point) => point[key]))?.median ?? 0);
    return line(name, medians.map(numberText));
  });
  const title = `warm-up of ${warmUp.contestant} [${warmUp.row}]\n  ${curveSummary(warmUp)}\n`;
  return `${title}${line('until second', ends)}${lines.join('')}`;
}

/** Returns the text for one figure: its title, then a line for each contestant. */
function figureText(figure: FigureResult): string {
  const baseline = baselineOf(figure);
  const heads = ['median', 'lowest', 'highest', ...(baseline ? [`to ${baseline.system}`, 'goal'] : [])];
  const entries = compare(figure);
  if (entries.some(({ floorRatio }) => floorRatio !== undefined)) heads.push('to floor');
  const title = `${figure.title}, ${figure.unit} (${figure.better} is better) [${figure.row}]`;
  const head = `  ${''.padEnd(NAME_WIDTH)}${heads.map((one) => one.padStart(NUMBER_WIDTH)).join('')}`;
  return `${[title, head, ...entries.map(lineOf)].join('\n')}\n`;
}

function lineOf({ contestant, summary, ratio, goal, floorRatio, missing }: Comparison): string {
  const numbers = summary && [summary.median, summary.lowest, summary.highest].map(numberText);
  const columns = numbers ? [...numbers, ratioText(ratio), goal ?? '', ratioText(floorRatio)] : [];
  const cells = columns
    .map((one) => one.padStart(NUMBER_WIDTH))
    .join('')
    .trimEnd();
  const line = `  ${contestant.padEnd(NAME_WIDTH)}${cells}${missing === undefined ? '' : `  ${missing}`}`.trimEnd();
  return line.length > WIDTH_MAX ? `${line.slice(0, WIDTH_MAX - 1)}…` : line;
}
