import { rangeText } from '../../figure-table.ts';
import { markdownOf, type Table } from '../../table.ts';
import { compare, type FigureResult, type Results } from '../results.ts';
import { cautionsOf, goalText, setupText } from './wording.ts';

/** Returns the setup and the main figures, followed by all that limits them. */
export function markdownText(results: Results): string {
  const { head, rows } = mainTable(results);
  return `${setupText(results)}\n\n${markdownOf({ head, rows, notes: cautionsOf(results) })}`;
}

/** Returns the main figures. After each other system comes the ratio of the first contestant, Moldau, to it. */
export function mainTable(results: Results): Table {
  const figures = results.figures.filter(({ isDetail }) => !isDetail);
  const contestants = [
    ...new Map(figures.flatMap(({ entries }) => entries.map((each) => [each.contestant, each.system]))),
  ];
  const columns = (cells: (name: string) => string[]): string[] =>
    contestants.flatMap(([name, system]) => cells(name).slice(0, system === 'moldau' ? 1 : 2));
  const unsteady = results.warmUps.filter(({ stillChanging }) => stillChanging !== undefined);
  return {
    head: ['', ...columns((name) => [name, `ratio to ${name}`]), 'goal'],
    rows: figures.map((figure) => [
      `${figure.title}, ${figure.unit}`,
      ...columns((name) => cellsOf(figure, name, results.rounds)),
      goalsOf(figure),
    ]),
    notes: [...Map.groupBy(unsteady, ({ contestant }) => contestant)].map(
      ([name, own]) =>
        `${name}: the warm-up ended before the load was steady, for ${own.map(({ row }) => `\`${row}\``).join(', ')}.`,
    ),
    failures: cautionsOf({ ...results, warmUps: [] }),
  };
}

/** Returns the contestant's figure, and the ratio to it. */
function cellsOf(figure: FigureResult, name: string, rounds: number): string[] {
  const entries = compare(figure);
  const entry = entries.find(({ contestant }) => contestant === name);
  if (!entry?.summary) return [entry ? 'not measured' : '', ''];
  const { values, summary } = entry;
  const first = entries[0]?.summary;
  return [
    `${rangeText(values)}${values.length < rounds ? ` (${values.length} of ${rounds} rounds)` : ''}`,
    first && summary.median > 0 ? rangeText([first.median / summary.median]) : '',
  ];
}

function goalsOf(figure: FigureResult): string {
  const [{ goal, floorRatio } = {}] = compare(figure);
  return [
    ...(goal === undefined ? [] : [goalText(figure, figure.goal)]),
    ...(floorRatio && figure.floorGoal ? [`${goalText(figure, figure.floorGoal)} the floor`] : []),
  ].join('; ');
}
