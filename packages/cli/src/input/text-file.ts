import { readFile } from 'node:fs/promises';
import { inUtf8, textOf } from './encoding.ts';
import { lines } from './lines.ts';

/** Reads a small file as editors save it. @throws CliError with the line that is not text */
export async function readTextFile(file: string): Promise<string> {
  const texts: string[] = [];
  for await (const line of lines(inUtf8([await readFile(file)]))) texts.push(textOf(line, texts.length + 1));
  return texts.join('\n');
}
