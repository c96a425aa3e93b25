import { spawnSync } from 'node:child_process';
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { expect, onTestFinished, test } from 'vitest';
import { packageFolder } from '../build/packages.ts';
import { CLIENT, CLIENT_CONTEXTS } from './page-contexts/client.ts';
import { STREAMS_CONTEXTS } from './page-contexts/streams.ts';

const ROOT = path.join(import.meta.dirname, '../..');
const IMPORT = /^import .*\n/gm;

/**
 * What the fragments of a page take for granted, by the page's path in docs/. A whole program gets none of it: a first
 * snippet with imports, or one that imports `createClient`.
 */
const CONTEXTS = { ...CLIENT_CONTEXTS, ...STREAMS_CONTEXTS };

/**
 * Returns the TypeScript snippets of a page as modules. A first line `// NAME.ts` names one, so that others can import it.
 * A snippet that needs NestJS is marked `typescript` instead of `ts`, and nestjs.process.test.ts compiles it.
 */
function modulesOf(page: string): [file: string, source: string][] {
  const text = readFileSync(path.join(ROOT, page), 'utf8');
  const name = page.replaceAll('\\', '/').replaceAll(/^docs\/|\.md$/g, '');
  return [...text.matchAll(/^```ts\n(.*?)^```$/gms)].map(({ 1: code = '', index }, position) => {
    const file = /^\/\/ ([\w-]+\.ts)\b/.exec(code)?.[1] ?? `line-${text.slice(0, index).split('\n').length}.ts`;
    const imports = code.match(IMPORT) ?? [];
    const isWhole = imports.some((line) => position === 0 || line.includes('createClient'));
    const context = isWhole ? undefined : CONTEXTS[name];
    // In its own block, a fragment may declare the names of its context again.
    const source = context === undefined ? code : `${imports.join('')}${context}\n{\n${code.replace(IMPORT, '')}}\n`;
    return [path.join(name, file), source];
  });
}

/** Returns the errors of these modules under `strict`. */
function compile(modules: readonly [file: string, source: string][]): string {
  // Below test-e2e, the snippets find the packages of the workspace, and others that they import.
  mkdirSync(path.join(ROOT, 'test-e2e/.moldau'), { recursive: true });
  const folder = mkdtempSync(path.join(ROOT, 'test-e2e/.moldau', 'snippets-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [file, source] of modules) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), source);
  }
  const compilerOptions = {
    strict: true,
    target: 'ESNext',
    module: 'NodeNext',
    types: ['node'],
    noEmit: true,
    allowImportingTsExtensions: true,
    skipLibCheck: true,
  };
  // With references, tsc reads the declarations that `npm run check` has built, and does not check the packages again.
  const references = ['client', 'connect', 'streams', 'testing'].map((name) => ({
    path: path.join(ROOT, packageFolder(name)),
  }));
  writeFileSync(path.join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, references }));
  const tsc = path.join(ROOT, 'node_modules/typescript/bin/tsc');
  const { stdout } = spawnSync(process.execPath, [tsc, '-b', '--pretty', 'false'], { cwd: folder, encoding: 'utf8' });
  return stdout.replaceAll('\r\n', '\n');
}

test('pages: each TypeScript snippet of the README and the manual compiles under strict', () => {
  const modules = globSync(['README.md', 'docs/{tutorial,guide,reference}/*.md'], { cwd: ROOT }).flatMap(modulesOf);
  expect(modules.length).toBeGreaterThan(20);
  const control: [string, string] = ['control.ts', 'export const text: string = null;'];
  expect(compile([...modules, control])).toBe(
    "control.ts(1,14): error TS2322: Type 'null' is not assignable to type 'string'.\n",
  );
});

test('pages: the compiler names the wrong field of a call, for a declared topic as for a name', () => {
  const calls = [
    "producer.send(teas, { value: { grams: 'many' } });",
    "producer.enqueue(teas, { value: { grams: 'many' } });",
    "transaction.send(teas, { value: { grams: 'many' } });",
    "transaction.enqueue(teas, { value: { grams: 'many' } });",
    "client.worker(teas, { group: 'g', retries: 'many' }, () => {});",
    "client.consumer({ group: 'g', topics: [teas], prefetchBytes: 'many' });",
    "client.consumer({ assignments: [{ topic: teas, from: 'latest' }], prefetchBytes: 'many' });",
    "client.worker(defineQueue('brew', { topic: teas }), { concurrency: 'many' }, () => {});",
    "defineQueue('brew', { value: z.int(), retries: 'many' });",
    "defineTopic('teas', { value: z.int(), partitions: 'many' });",
    "client.consumer({ group: 'g', topics: ['teas'], prefetchBytes: 'many' });",
    "producer.send('teas', { value: 'many' });",
    "client.worker('teas', { group: 'g', retries: 'many' }, () => {});",
  ];
  const source = `${CLIENT}
    import { defineQueue, defineTopic, type Transaction } from '@moldau/client';
    import { z } from 'zod';
    const teas = defineTopic('teas', { value: z.object({ grams: z.int() }) });
    const producer = client.producer({ value: json<number>() });
    declare const transaction: Transaction;
    ${calls.join('\n')}
    client.consumer({ groupId: 'g', topics: [teas] });`;
  expect(compile([['calls.ts', source]]).match(/(?<=following error\.\s+)\S.*/g)).toEqual([
    ...calls.map(() => "Type 'string' is not assignable to type 'number'."),
    expect.stringContaining("'groupId' does not exist"),
  ]);
});
