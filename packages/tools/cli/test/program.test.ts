import { expect, test } from 'vitest';
import type { CliIo } from '../src/io.ts';
import { buildProgram } from '../src/program.ts';

const nounsFor = (...argv: string[]): string[] =>
  buildProgram({} as CliIo, () => Promise.resolve(), argv).commands.map((command) => command.name());

const ALL = nounsFor();

test.for(ALL.filter((noun) => !/^(help$|completion$|kafka-)/.test(noun)))('program: builds only %s for it', (noun) => {
  expect(nounsFor('-q', '-b', 'localhost:1', noun, 'list')).toEqual(['help', noun]);
});

test.for(['--help topic', 'help topic', 'completion bash', 'topc describe user', '--profile topic lisst', 'topics'])(
  'program: builds all nouns for moldau %s',
  (line) => {
    expect(nounsFor(...line.split(' '))).toEqual(ALL);
  },
);
