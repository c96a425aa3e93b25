import path from 'node:path';
import { savedText } from '@moldau/base';
import { expect, test } from 'vitest';
import { readSmallText } from '../src/input/small-file.ts';

const read = (name: string): Promise<string> => readSmallText(path.join(import.meta.dirname, 'field', name), savedText);

test('text files: UTF-16 and byte order marks are read, other encodings are rejected with the line', async () => {
  expect(await read('utf16.txt')).toMatch(/^a\tone\r?\nb\ttwo\s*$/);
  expect(await read('bom.jsonl')).toMatch(/^\{/);
  await expect(read('latin1.jsonl')).rejects.toThrow('latin1.jsonl: line 1 is not UTF-8');
});
