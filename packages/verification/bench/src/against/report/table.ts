import { baselineOf, type Comparison, compare, type FigureResult, type Results } from '../results.ts';
import { numberText } from './numbers.ts';

const NAME_WIDTH = 22;
const NUMBER_WIDTH = 10;
const WIDTH_MAX = 120;

/** Returns the results as plain text, at most 120 columns wide. */
export function tableText({ figures }: Results): string {
  return figures.map(figureText).join('\n');
}

/** Returns the text for one figure: its title, then a line for each contestant. */
function figureText(figure: FigureResult): string {
  const baseline = baselineOf(figure);
  const heads = ['median', 'lowest', 'highest', ...(baseline ? [`to ${baseline.system}`, 'goal'] : [])];
  const title = `${figure.title}, ${figure.unit} (${figure.better} is better) [${figure.row}]`;
  const head = `  ${''.padEnd(NAME_WIDTH)}${heads.map((one) => one.padStart(NUMBER_WIDTH)).join('')}`;
  return `${[title, head, ...compare(figure).map(lineOf)].join('\n')}\n`;
}

function lineOf({ contestant, summary, ratio, goal, missing }: Comparison): string {
  const numbers = summary && [summary.median, summary.lowest, summary.highest].map(numberText);
  const columns = [...(numbers ?? []), ...(ratio === undefined ? [] : [`${numberText(ratio)}x`, goal ?? ''])];
  const cells = columns.map((one) => one.padStart(NUMBER_WIDTH)).join('');
  const line = `  ${contestant.padEnd(NAME_WIDTH)}${cells}${missing === undefined ? '' : `  ${missing}`}`.trimEnd();
  return line.length > WIDTH_MAX ? `${line.slice(0, WIDTH_MAX - 1)}…` : line;
}
