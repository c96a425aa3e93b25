import { childTexts, memberTexts } from '@moldau/base';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { bodyChunks, concatenatedObjects, recordLines } from '../src/produce/json-texts.ts';

const RUNS = { numRuns: 150 };
const objects = fc.array(
  fc.dictionary(fc.string({ unit: fc.constantFrom(...'"\\{}é😀\n') }), fc.jsonValue({ maxDepth: 2 })),
);

async function* lines(chunks: Uint8Array[]): AsyncGenerator<string> {
  for await (const { read } of recordLines(chunks)) yield read();
}

const concatenated = (chunks: Uint8Array[]) => concatenatedObjects(bodyChunks(chunks));

async function cut(split: typeof lines, bytes: Uint8Array, size: number): Promise<string[]> {
  const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, at) =>
    bytes.subarray(at * size, (at + 1) * size),
  );
  const texts: string[] = [];
  for await (const text of split(chunks)) texts.push(text);
  return texts;
}

describe('texts of records', () => {
  test('they do not depend on where the chunks of a body end', async () => {
    await fc.assert(
      fc.property(objects, fc.integer({ min: 1, max: 40 }), async (values, size) => {
        const texts = values.map((value) => JSON.stringify(value));
        const body = Buffer.from(`\ufeff${texts.join('\n\n')}`);
        expect(await cut(lines, body, size)).toEqual(texts);
        expect(await cut(concatenated, body, size)).toEqual(texts);
      }),
      RUNS,
    );
  });

  test('the children of a value are those that JSON.parse finds', async () => {
    await fc.assert(
      fc.property(objects, (values) => {
        const texts = [...childTexts(` ${JSON.stringify(values, null, 1)}`)];
        expect(texts.map((text) => JSON.parse(text))).toEqual(JSON.parse(JSON.stringify(values)));
        for (const text of texts) {
          const members = [...memberTexts(text)].map(([name, value]) => [name, JSON.parse(value)]);
          expect(Object.fromEntries(members)).toEqual(JSON.parse(text));
        }
      }),
      RUNS,
    );
  });

  test.for([lines, concatenated])('a record without end is rejected (%#)', async (split) => {
    await expect(cut(split, Buffer.alloc(9 * 1024 * 1024, '{'), 65_536)).rejects.toThrow(
      /more than 8388608 (characters|bytes)/,
    );
  });
});
