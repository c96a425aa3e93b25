import path from 'node:path';
import { expect, test } from 'vitest';
import { readTextFile } from '../src/input/text-file.ts';

const read = (name: string): Promise<string> => readTextFile(path.join(import.meta.dirname, 'field', name));

test('text files: UTF-16 and byte order marks are read, other encodings are refused with the line', async () => {
  expect(await read('utf16.txt')).toBe('a\tone\nb\ttwo');
  expect(await read('bom.jsonl')).toMatch(/^\{/);
  await expect(read('latin1.jsonl')).rejects.toThrow('line 1 is not UTF-8');
});
