import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { ERROR_CODES } from '@moldau/base';
import { ERROR_CODES as REGISTRY_CODES } from '@moldau/registry-client';
import { expect, test } from 'vitest';
import { EXIT } from '../src/cli-error.ts';

const ROOT = path.join(import.meta.dirname, '../../../..');
const page = readFileSync(path.join(ROOT, 'docs/reference/errors.md'), 'utf8');
/** An entry begins with its codes, each with its number if it has one. Its first sentence is their meaning. */
const entries = [...page.matchAll(/^- (`.*?): (.*)$/gm)].flatMap(([, codes = '', text = '']) =>
  [...codes.matchAll(/`(\w+)`(?: \((-?\d+)\))?/g)].map(([, name = '', number]) => ({
    name,
    number: Number(number),
    sentences: text.split(/(?<=\.) /),
  })),
);
const onlyOfKafka = matches(sectionOf("Codes that only Kafka's brokers send"), /`([A-Z_]+)`/g);

test('errors page: it lists the exit codes of the command line', () => {
  const codes = matches(sectionOf('Exit codes of `moldau`'), /^\| (\d+) \|/gm).map(Number);
  expect(codes).toEqual(Object.values(EXIT));
});

test('errors page: it has the codes of brokers, the client, the command line and the registry, and no others', () => {
  const ofClient = matches(sources('libraries/client/src/core/base/errors.ts'), /^ {2}\| '([A-Z_]+)'/gm);
  const commands = sources('tools/cli/src/**/*.ts') + sources('*/admin-plans/src/**/*.ts');
  // As the argument of an error, as a field, or in the table of a Connect worker's statuses.
  const ofCommands = matches(commands, /(?:Error\(\s*|\bcode: |\d{3}: \[)'([A-Z_]+)'/g);
  const ofRegistry = Object.keys(REGISTRY_CODES).map((name) => name.replaceAll(/[A-Z]/g, '_$&').toUpperCase());
  const codes = new Set([...Object.keys(ERROR_CODES), ...ofClient, ...ofCommands, ...ofRegistry]);
  expect([...entries.map(({ name }) => name), ...onlyOfKafka].sort()).toEqual([...codes].sort());
});

test("errors page: each entry has a meaning, with Kafka's number if there is one, and a remedy", () => {
  expect(entries.filter(({ sentences }) => sentences.length < 2)).toEqual([]);
  const numbers = new Map(entries.map(({ name, number }) => [name, number]));
  const numbered = Object.entries(ERROR_CODES).filter(([name]) => numbers.has(name));
  expect(numbered.filter(([name, { code }]) => numbers.get(name) !== code)).toEqual([]);
});

test('errors page: no node uses a code that has no entry', () => {
  const nodes = sources('cluster/*/src/**/*.ts');
  expect(onlyOfKafka.filter((code) => nodes.includes(`'${code}'`))).toEqual([]);
});

function sectionOf(heading: string): string {
  return page.split('\n## ').find((section) => section.startsWith(`${heading}\n`)) ?? '';
}

function sources(pattern: string): string {
  const files = globSync(`packages/${pattern}`, { cwd: ROOT });
  return files.map((file) => readFileSync(path.join(ROOT, file), 'utf8')).join('\n');
}

function matches(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].map(([, found = '']) => found);
}
