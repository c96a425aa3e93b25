import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bytesOfString, lines, textIn, unixMsProblem, withoutComments } from '../src/index.ts';

test.each([
  [1_798_200_000, '1798200000 looks like seconds, but times are in ms: write 1798200000000'],
  [1_798_200_000.25, '1798200000.25 looks like seconds, but times are in ms: write 1798200000250'],
  [1_798_200_000_000_000, '1798200000000000 looks like microseconds, but times are in ms: write 1798200000000'],
  [20_270_101, '20270101 looks like the date 2027-01-01, but a number is Unix time in ms'],
  [20_270_101_143_000, '20270101143000 looks like the date 2027-01-01, but a number is Unix time in ms'],
  [0, undefined],
  [86_400_000, undefined],
  [1_798_200_000_000, undefined],
  [2_027_010_114_300, undefined],
  [Number.MAX_SAFE_INTEGER, undefined],
])('Unix ms: %d', (time, problem) => {
  expect(unixMsProblem(time)).toBe(problem);
});

test('Unix ms: a job is not due at a small number, except 0', () => {
  expect([0, 60_000, 1_798_200_000, 1e11].map((time) => unixMsProblem(time, 'due'))).toEqual([
    undefined,
    '60000 looks like a duration, not a time',
    unixMsProblem(1_798_200_000),
    undefined,
  ]);
});

test('Windows-1252: the bytes that Latin-1 leaves to control characters are signs', () => {
  expect(textIn('latin1', Uint8Array.of(0x41, 0x80, 0x84, 0x93, 0x96, 0x9f, 0xf6))).toBe('A€„“–Ÿö');
});

test.each([
  [
    ['a', 'b\nc\r', '\n\n', 'last\xff'],
    ['ab', 'c', '', 'last\xff'],
  ],
  [
    ['a\r', 'b\r\rc'],
    ['a', 'b', '', 'c'],
  ],
  [
    ['a\rb\n', 'c\rd'],
    ['a\rb', 'c\rd'],
  ],
  [['\x00\r\x01'], ['\x00\r\x01']],
  [[''], []],
])('lines: %j', async (chunks, expected) => {
  const found: string[] = [];
  for await (const line of lines(
    chunks.map((text) => Buffer.from(text, 'latin1')),
    10,
  ))
    found.push(Buffer.from(line).toString('latin1'));
  expect(found).toEqual(expected);
});

test('bytes of a string: hex and base64 are read as Node writes them, and nothing else is', async () => {
  await fc.assert(
    fc.property(fc.uint8Array(), fc.constantFrom('hex', 'base64', 'base64url'), (bytes, encoding) => {
      const text = Buffer.from(bytes).toString(encoding);
      expect(bytesOfString(text, encoding === 'hex' ? 'hex' : 'base64', 'it')).toEqual(bytes);
    }),
  );
  for (const text of ['a', 'ab', 'a b=', 'YQ=a'])
    expect(() => bytesOfString(text, 'base64', 'it')).toThrow('it is not base64');
  for (const text of ['a', '0g']) expect(() => bytesOfString(text, 'hex', 'it')).toThrow('it is not hex');
});

test('comments: each becomes blanks, except within a string', () => {
  expect(withoutComments('// a\n{"//":/* "\n*/1} /* open')).toBe('    \n{"//":    \n  1} /* open');
});
