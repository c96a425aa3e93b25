import path from 'node:path';
import { expect, test } from 'vitest';
import { readSmallText } from '../src/input/small-file.ts';

const read = (name: string): Promise<string> => readSmallText(path.join(import.meta.dirname, 'field', name));

test('text files: a byte order mark is dropped, and other encodings are rejected with the remedy', async () => {
  expect(await read('bom.jsonl')).toMatch(/^\{/);
  for (const name of ['utf16.txt', 'latin1.jsonl']) {
    const rejection = { message: expect.stringContaining(`${name} is not UTF-8`), hint: 'save it as UTF-8' };
    await expect(read(name)).rejects.toMatchObject(rejection);
  }
});
