import { expect, test } from 'vitest';
import { recordMaker } from '../src/commands/produce/record-maker.ts';

function read(text: string): { values: string[]; notes: string[] } {
  const notes: string[] = [];
  const maker = recordMaker({ input: 'csv' }, (note) => notes.push(note));
  const lines = text.split('\n').map((line) => Buffer.from(line));
  maker.preview?.(lines);
  const values = lines.flatMap((line) => maker.recordOf(line)?.value?.toString() ?? []);
  maker.end();
  return { values, notes };
}

/** Each row is its cells, here with `/` between them. */
const TABLES = [
  ['id/name/price', '1/tea/2.50', '2/rum/9'],
  ['name/city/team', 'Ann/Rome/red', 'Bob/Oslo/blue'],
  ['Name/City', 'Ann/Rome', 'Bob/Oslo'],
  ['"Unit\nprice"/Name', '3/"a\nb"'],
];

const STARTS = ['', '', '\uFEFF', 'sep=/\n', '\uFEFF"sep=/"/\n'];

const TITLES = [
  ['Staff'],
  ['売上'],
  ['"Sales, March; all | north"'],
  ['"Sales\nMarch"'],
  ['"Sales" so far'],
  ['Sales', 'North'],
  ['Sales', '2026-03-01'],
  ['Sales', 'March 3, 2026'],
  ['Sales', '', 'Exported:/2026-03-01 10:00'],
  ['', 'Sales', '"As of Monday, noon"'],
  ['# Sales', 'North', 'By:/Ann', ''],
  ['sales', ''],
];

/** Titles that would fit into a table of two columns. */
const WIDE_TITLES = [
  ['Sales, March'],
  ['Sales, March', 'As of Monday, noon'],
  ['Sales', 'Exported/1 March 2026'],
  ['Sales//2026-03-01'],
  ['/Sales'],
];

test.each([',', ';', '\t', '|'])('CSV titles: with %j a file gives the records of the clean one', (separator) => {
  const write = (rows: readonly string[]): string => rows.join('\n').replaceAll('/', separator);
  for (const table of TABLES) {
    const width = table[0]?.split('/').length ?? 0;
    const padded = (row: string): string => row + '/'.repeat(width - row.split('/').length);
    const { values } = read(write(table));
    expect(values).toHaveLength(table.length - 1);
    const titles = [...TITLES, ...(width > 2 ? WIDE_TITLES : [])].flatMap((title) => [title, [...title, '']]);
    for (const [index, title] of titles.flatMap((rows) => [rows, rows.map(padded)]).entries()) {
      const text = write([`${STARTS[index % STARTS.length]}${title.join('\n')}`, ...table]);
      const notes = expect.arrayContaining([expect.stringContaining('a line above the header is skipped')]);
      expect(() => expect(read(text)).toEqual({ values, notes }), JSON.stringify(text)).not.toThrow();
    }
  }
});

test.each([
  [',Name\nx,Ann\ny,Bob', '{"":"x","Name":"Ann"}'],
  ['Name:,Age\nAnn,none\nBob,7', '{"Name:":"Ann","Age":"none"}'],
  ['Name:,City,In 2025\nAnn,Rome,none\nBob,Oslo,7', '{"Name:":"Ann","City":"Rome","In 2025":"none"}'],
  ['name, city\nAnn,Rome\nBob,Oslo', '{"name":"Ann","city":"Rome"}'],
  ['# name,city\nAnn,Rome\nBob,Oslo', '{"# name":"Ann","city":"Rome"}'],
  ['Id,Tags\nA,x;y;z\nB,u;v;w', '{"Id":"A","Tags":"x;y;z"}'],
  ['Sales 2025,Sales 2026\nlow,high\nhigh,low', '{"Sales 2025":"low","Sales 2026":"high"}'],
])('CSV titles: the header of %j is none', (text, first) => {
  expect(read(text).values).toEqual([first, expect.any(String)]);
});

test.each([
  ['Sales, March\nid,n\n1,2', 'the header may be line 1 or line 2'],
  ['Name\nMeier, Anna\nKurz, Bob', 'the row has 2 cells, but the columns are ["Name"]'],
  ['Name,Age\nAnn,Meier,unknown\nBob,Kurz,42', 'the row has 3 cells'],
  ['Name, City\nMeier, Anna, Ulm\nKurz, Bob, Linz', 'the row has 3 cells'],
  ['Ann,12\nBob,none\nCy,3', 'the line is no header, because it has "12"'],
])('CSV titles: no line of %j is skipped by a guess', (text, cause) => {
  expect(() => read(text)).toThrow(cause);
});
