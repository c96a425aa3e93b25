import { expect, test } from 'vitest';
import { buildLib, conditionsOf, read, wrongDependencies } from '../build/build-lib.ts';

const built = await buildLib({ withMaps: false });

test('built package: finds a dependency that package.json lacks, has too many, or has with another range', () => {
  const { hono: _, ...others } = built.dependencies;
  expect(wrongDependencies(built, built.dependencies)).toEqual([]);
  expect(wrongDependencies(built, { ...others, other: '^1.0.0', yaml: '1' })).toEqual(['hono', 'yaml', 'other']);
});

test.for(['client', 'testing', 'streams', 'connect', 'connectors'])(
  'built package: %s checks the version of Node before it loads other code',
  (name) => {
    expect(importsOf(`./${name}.js`)[0]).toBe('./node-check.js');
  },
);

test.for(['client', 'testing', 'streams', 'connect', 'connectors'])(
  'built package: package.json exports %s as its packed file does, and all its files exist',
  (name) => {
    const { 'moldau-source': _, ...conditions } = JSON.parse(read('package.json')).exports[`./${name}`];
    expect(Object.entries(conditions)).toEqual(Object.entries(conditionsOf(name, './lib')));
    expect([...built.files.keys()].map((file) => `./lib/${file}`)).toEqual(
      expect.arrayContaining(Object.values(conditions)),
    );
  },
);

test('built package: the client imports no npm package, and has the licences of those in it', () => {
  expect(loadedBy('./client.js')).toEqual(['./client.js', './node-check.js']);
  expect(built.files.get('client.licenses.txt')).toMatch(/^# @grpc\/grpc-js .*^# pino .*^# protobufjs /ms);
});

test('built package: streams has no copy of the inside of the client, which would not know the client of its user', () => {
  const marker = 'function partsOf(client)';
  expect(built.files.get('core.js')).toContain(marker);
  expect(String(built.files.get('streams.js')).includes(marker)).toBe(false);
});

test('built package: the command loads neither client nor node before it knows its subcommand', () => {
  expect(loadedBy('./moldau.js')).toEqual(['./base.js', './cli.js', './moldau.js']);
});

test.for(['./main.js', './topic.js', './target.js'])('built package: %s loads no npm package from outside', (file) => {
  expect(loadedBy(file).filter((name) => !name.startsWith('./'))).toEqual([]);
  expect(built.files.get('programs.licenses.txt')).toMatch(/^# @grpc\/grpc-js .*^# commander .*^# pino /ms);
});

test.for(['./topic.js', './produce.js', './consume.js', './target.js', './host-index.js'])(
  'built package: %s loads neither the logs nor the supervisor of nodes',
  (file) => {
    expect(loadedBy(file).filter((name) => /\/(replicas|node|supervisor)\.js/.test(name))).toEqual([]);
  },
);

test.for(['./main.js', './broker-index.js', './topic.js', './client.js'])(
  'built package: %s loads neither the HTTP server nor the formats of schemas',
  (file) => {
    expect(loadedBy(file).filter((name) => /hono|zod|\/(http|schemas|validation)\.js/.test(name))).toEqual([]);
  },
);

test('built package: the shared code of connectors loads no driver, which needs that code itself', () => {
  expect(loadedBy('./connectors-shared.js').filter((name) => /postgres|mysql|^pg$/.test(name))).toEqual([]);
});

test.for(['./main.js', './topic.js'])(
  'built package: %s does not import node:http, which would load undici',
  (entry) => {
    const files = loadedBy(entry).filter((name) => name.startsWith('./'));
    expect(files.filter((file) => importsOf(file).includes('node:http'))).toEqual([]);
  },
);

/** Returns the file with all files and packages that it imports at once. */
function loadedBy(entry: string): string[] {
  const loaded = new Set([entry]);
  for (const file of loaded) {
    if (!file.startsWith('./')) continue;
    for (const imported of importsOf(file)) loaded.add(imported);
  }
  return [...loaded].filter((name) => !name.startsWith('node:')).sort();
}

function importsOf(file: string): string[] {
  const code = built.files.get(file.slice('./'.length));
  if (typeof code !== 'string') throw new Error(`the build has no ${file}`);
  return [...code.matchAll(/^import .*"([^"]+)";$/gm)].map(([, imported = '']) => imported);
}
