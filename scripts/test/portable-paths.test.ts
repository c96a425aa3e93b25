import { expect, test } from 'vitest';
import { checkPaths } from '../check/portable-paths.ts';

const findings = (...files: string[]): string[] =>
  checkPaths(files.map((file) => ({ file, isLink: false }))).map(({ file, message }) => `${file}: ${message}`);

test('portable paths: spaces, accents and names that only begin like a device are accepted', () => {
  expect(findings('console/a b.ts', 'console/null.ts', '.ci/kůň', 'com10', 'x'.repeat(150))).toEqual([]);
});

test.each(['aux.ts', 'a/NUL', 'com1.test.ts', 'con/a.ts', '12:00.log', 'a\\b', 'why?', 'a./b', 'a ', 'a\tb'])(
  'portable paths: Windows cannot create %j',
  (file) => expect(findings(file)).toEqual([expect.stringContaining('Windows does not allow')]),
);

test.each([
  ['a/Log.ts', 'a/log.ts', 'a/log.ts: the same path as a/Log.ts'],
  ['Docs/a.md', 'docs/b.md', 'docs: the same path as Docs'],
  ['\u00e9', 'e\u0301', 'the same path as \u00e9'],
])('portable paths: %s and %s collide', (one, other, message) => {
  expect(findings(one, other)).toEqual([expect.stringContaining(message)]);
});

test('portable paths: a symbolic link is a finding', () => {
  expect(checkPaths([{ file: 'a', isLink: true }])).toEqual([{ file: 'a', message: expect.stringContaining('link') }]);
});
