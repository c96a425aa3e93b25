import { DevError } from '@moldau/local-cluster';
import { markdownOf, type Table } from '../table.ts';
import type { Section } from './sections.ts';

/** Markers are definitions of links, which no renderer shows. The site would show an HTML comment as text. */
const MARKER = /^\[\/\/\]: # \(((?:begin|end) [\w-]+)\)$/gm;
const BLOCK = /^(\[\/\/\]: # \(begin ([\w-]+)\))$.*?^(\[\/\/\]: # \(end \2\))$/gms;

/**
 * Replaces what stands between each pair of markers by the text of that name.
 *
 * @throws DevError unless each text has one pair and each pair a text, because old figures would stay otherwise
 */
export function withBlocks(page: string, texts: ReadonlyMap<string, string>): string {
  const markers = [...page.matchAll(MARKER)].map(([, marker]) => marker);
  for (const name of texts.keys()) {
    const at = markers.indexOf(`begin ${name}`);
    if (at < 0 || markers[at + 1] !== `end ${name}`)
      throw new DevError(`the page needs the line "[//]: # (begin ${name})", and then "[//]: # (end ${name})"`);
    markers.fill(undefined, at, at + 2);
  }
  const stray = markers.find((marker) => marker !== undefined);
  if (stray !== undefined) throw new DevError(`the page's marker "${stray}" is repeated, or belongs to no section`);
  return page.replace(BLOCK, (...[, begin, name, end]) => `${begin}\n\n${texts.get(name)}\n${end}`);
}

/** Returns the commands of a section, and the tables of its runs as one. */
export function sectionText(section: Section, tables: readonly Table[]): string {
  const { runs, program, omit, words } = section;
  const start = program === undefined ? 'npm run bench --' : `npm run program -- ${program}`;
  const commands = Object.values(runs).map((run) => `${start} ${run}\n`);
  const { head, rows, notes = [] } = sideBySide(Object.keys(runs), tables);
  const isKept = (text = ''): boolean => !omit?.test(text);
  const worded = (text: string): string =>
    words ? text.replace(RegExp(Object.keys(words).join('|'), 'g'), (name) => words[name] ?? name) : text;
  const cells = (row: readonly string[]): string[] => row.filter((_, index) => isKept(head[index])).map(worded);
  const table = {
    head: cells(head),
    rows: rows.filter(([name]) => isKept(name)).map(cells),
    notes: notes.filter(isKept).map(worded),
  };
  return `\`\`\`sh\n${commands.join('')}\`\`\`\n\n${markdownOf(table)}`;
}

function sideBySide(labels: readonly string[], tables: readonly Table[]): Table {
  const labelled = (run: number, text: string): string => [labels[run], text].filter(Boolean).join(': ');
  const heads = tables.flatMap(({ head }, run) =>
    head.slice(1).map((name) => labelled(run, head.length > 2 ? name : '')),
  );
  const names = new Set(tables.flatMap(({ rows }) => rows.map(([name = '']) => name)));
  const cellsOf = (name: string): string[] =>
    tables.flatMap(({ head, rows }) => (rows.find(([first]) => first === name) ?? head.map(() => '')).slice(1));
  return {
    head: [tables[0]?.head[0] ?? '', ...heads],
    rows: [...names].map((name) => [name, ...cellsOf(name)]),
    notes: tables.flatMap(({ notes = [] }, run) => notes.map((note) => labelled(run, note))),
  };
}
