import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FigureTable } from '../src/figure-table.ts';
import { PAGE } from '../src/page/conditions.ts';
import { sectionText, withBlocks } from '../src/page/page-text.ts';
import { SECTIONS } from '../src/page/sections.ts';

const block = (name: string, text = ''): string => `[//]: # (begin ${name})\n\n${text}\n[//]: # (end ${name})\n`;

test('figure table: has medians, ranges, and ratios of the medians or of the rounds', () => {
  const figures = new FigureTable();
  for (const rate of [1000, 2000, 4001]) figures.add('a', { rate });
  for (const rate of [3000, 1000, 4001]) figures.add('b', { rate, own: 0 });
  expect(figures.table({ baseline: 'a' })).toEqual({
    head: ['', 'a', 'b', 'ratio to a'],
    rows: [
      ['rate', '2,000 (1,000 to 4,000)', '3,000 (1,000 to 4,000)', '1.5'],
      ['own', '', '0', ''],
    ],
    failures: [],
  });
  expect(figures.table({ baseline: 'a', isPaired: true }).rows[0]?.[3]).toBe('1 (0.5 to 3)');
  figures.add('a', { rate: Number.NaN });
  expect(figures.table().failures).toEqual(['A round has no value for "rate".']);
});

test('section text: has the commands, and their tables side by side in the words of the page', () => {
  const section = { name: '', runs: { few: 'x 1', many: 'x 9' }, quick: '', omit: /floor/, words: { p99: 'tail' } };
  const text = sectionText(section, [
    {
      head: ['', 'only'],
      rows: [
        ['p99', '1'],
        ['floor', '2'],
      ],
    },
    {
      head: ['', 'ours', 'floor'],
      rows: [
        ['stop', '3', '4'],
        ['p99', '5', '6'],
      ],
      notes: ['not steady'],
    },
  ]);
  expect(text).toBe(`\`\`\`sh
npm run bench -- x 1
npm run bench -- x 9
\`\`\`

|      | few | many: ours |
| ---- | --- | ---------- |
| tail | 1   | 5          |
| stop |     | 3          |

- many: not steady
`);
});

test('markers: only the text between them is replaced', () => {
  expect(withBlocks(`one\n${block('a', 'old')}two`, new Map([['a', '$1\n']]))).toBe(`one\n${block('a', '$1\n')}two`);
});

test.each([
  ['missing', '', 'needs the line'],
  ['nested', block('a', block('b')), 'needs the line'],
  ['repeated', block('a') + block('a'), '"begin a" is repeated'],
  ['unknown', block('a') + block('b'), 'belongs to no section'],
])('markers: a %s one is refused', (_, page, message) => {
  expect(() => withBlocks(page, new Map([['a', '']]))).toThrow(message);
});

test('markers: the performance page has a pair for each section', () => {
  const texts = new Map(['conditions', ...SECTIONS.map(({ name }) => name)].map((name) => [name, 'MEASURED']));
  const page = readFileSync(new URL(`../../../../${PAGE}`, import.meta.url), 'utf8');
  expect(withBlocks(page, texts).match(/MEASURED/g)).toHaveLength(texts.size);
});
