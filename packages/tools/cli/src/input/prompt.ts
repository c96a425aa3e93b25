import { createInterface } from 'node:readline';
import { printable } from '@moldau/base';
import type { CliIo } from '../io.ts';

/** Asks on the terminal. Returns an empty response after Ctrl-C and at the end of the input. */
export async function prompt(
  io: CliIo,
  question: string,
  { isHidden = false }: { readonly isHidden?: boolean } = {},
): Promise<string> {
  const { stdin: input, stderr } = io;
  // With `terminal`, readline turns the echo off and repeats the keys itself, if it has an output.
  const lines = createInterface(isHidden ? { input, terminal: true } : { input, output: stderr });
  const response = await new Promise<string>((resolve) => {
    io.interrupted().addEventListener('abort', () => resolve(''), { once: true });
    lines.once('close', () => resolve(''));
    lines.question(printable(question), resolve);
    if (isHidden) stderr.write(printable(question));
  });
  lines.close();
  if (isHidden) stderr.write('\n');
  return response;
}
