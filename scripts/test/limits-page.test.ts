import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../packages.ts';

const ROOT = path.join(import.meta.dirname, '../..');
const UNITS: Readonly<Record<string, number>> = { KiB: 1024, MiB: 1024 ** 2, GiB: 1024 ** 3, s: 1000, min: 60_000 };

/** Returns the first number of a cell such as "32 MiB and one batch", in bytes, ms or pieces. */
function stated(cell: string): number {
  const [, digits = '', unit = ''] = /([\d,]+)(?: ([A-Za-z]+))?/.exec(cell) ?? [];
  return Number(digits.replaceAll(',', '')) * (UNITS[unit] ?? 1);
}

/** Returns the value of a constant or a default: a number, or a product of numbers and units such as MIB. */
function defined(file: string, name: string): number {
  const [owner = '', ...inside] = file.split('/');
  const source = readFileSync(path.join(ROOT, packageFolder(owner), ...inside), 'utf8');
  const [, value = ''] = new RegExp(`\\b${name}(?:: number)?(?: =|:) ([\\dM][\\w *]*)`).exec(source) ?? [];
  return value.split('*').reduce((product, factor) => {
    const text = factor.trim().replaceAll('_', '');
    return product * (text === 'MIB' ? 1024 ** 2 : Number(text));
  }, 1);
}

test('limits page: each limit has the value of the constant that its row names', () => {
  const page = readFileSync(path.join(ROOT, 'docs/reference/limits.md'), 'utf8');
  const rows = [...page.matchAll(/^\| (.+?) \| (.+?) \|.* `([\w/-]+\.tsx?)` `(\w+)` \|$/gm)];
  expect(rows.length).toBeGreaterThan(50);
  const found = rows.map(([, what, limit = '', file = '', name = '']) => [
    what,
    name,
    defined(file, name),
    stated(limit),
  ]);
  expect(found.filter(([, , value, text]) => value !== text)).toEqual([]);
});
