import { expect, test } from 'vitest';
import { z } from 'zod';
import { list, readJsonShape, readShape, record, wholeNumber } from '../src/index.ts';

const STEP = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('wait'), ms: wholeNumber(1, 9) }),
  z.strictObject({ kind: z.literal('stop'), force: z.boolean() }),
]);
const PLAN = z.strictObject({ steps: list(STEP, 2).default([]), labels: record(z.string()).default({}) });
const read = (text: string) => readJsonShape(PLAN, text, { where: 'f', fail: (message) => new Error(message) });

test.each([
  ['[]', 'f must be an object, not []'],
  ['{"step":1}', 'f has an unknown field "step"; known fields: steps, labels'],
  ['{"steps":[1,2,3]}', 'f: steps must be a list of at most 2, not a list of 3'],
  ['{"steps":[{"kind":"go"}]}', 'f: steps[0]: kind must be one of wait, stop, not "go"'],
  ['{"steps":[{"kind":"wait"}]}', 'f: steps[0]: ms is missing: it must be a whole number from 1 to 9'],
  ['{"steps":[{"kind":"wait","ms":10}]}', 'f: steps[0]: ms must be a whole number from 1 to 9, not 10'],
  ['{"steps":[{"kind":"wait","ms":1,"x":1}]}', 'f: steps[0] has an unknown field "x"; known fields: kind, ms'],
  ['{"steps":[{"kind":"stop","force":null}]}', 'f: steps[0]: force must be true or false, not null'],
  ['{"labels":{"a":1}}', 'f: labels: a must be a string, not 1'],
])('shapes: %s is rejected with its place', (text, message) => {
  expect(() => read(text)).toThrow(new Error(message));
});

test('shapes: a map keeps the name __proto__', () => {
  expect(Object.keys(read('{"labels":{"__proto__":"a"}}').labels)).toEqual(['__proto__']);
});

test('shapes: a list stops at its first wrong item, and a message does not look into a deep value', () => {
  expect(list(z.string()).safeParse([1, 2, 3]).error?.issues).toHaveLength(1);
  const deep = '['.repeat(50_000) + ']'.repeat(50_000);
  const input = { where: 'f', fail: (message: string) => new Error(message) };
  expect(() => readShape(PLAN, { labels: JSON.parse(deep) }, input)).toThrow(
    'f: labels must be an object, not a list of 1',
  );
  expect(() => read(deep)).toThrow('f is not valid JSON at line 1, column 201: it has more than 200 levels');
});
