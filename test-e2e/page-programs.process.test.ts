import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { CommandProcess, moldau } from './support/command.ts';
import { combined, LoneNodes } from './support/lone-nodes.ts';
import { freePort } from './support/ports.ts';
import { START_TIMEOUT_MS } from './support/until.ts';

/* Runs what README.md and the guides tell a new user to type, as it stands there. */

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const NAME = 'node';
const nodes = new LoneNodes();
let bootstrap = '';
/** Within the checkout, where programs find `@moldau/client`. */
let folder = '';

beforeAll(async () => {
  const properties = combined(await freePort(), path.join(nodes.root, NAME));
  ({ grpc: bootstrap } = await nodes.untilReady(NAME, nodes.start(NAME, properties)));
  mkdirSync(path.join(ROOT, '.moldau'), { recursive: true });
  folder = mkdtempSync(path.join(ROOT, '.moldau', 'page-'));
}, START_TIMEOUT_MS);
afterAll(async () => {
  await nodes.close();
  rmSync(folder, { recursive: true, force: true });
});

/** Returns the first block of code in this language that contains `text`. */
function block(page: string, language: string, text: string): string {
  const blocks = readFileSync(path.join(ROOT, page), 'utf8').matchAll(/^```(\w+)\n(.*?)^```$/gms);
  const found = [...blocks].find(([, of, code = '']) => of === language && code.includes(text));
  if (found?.[2] === undefined) throw new Error(`${page} has no ${language} with ${text}`);
  return found[2];
}

/** Runs lines of the form `[echo WORD |] npx moldau ARGUMENTS [# comment]`, and returns what the last one printed. */
async function type(lines: string): Promise<string> {
  let out = '';
  for (const line of lines.trimEnd().split('\n')) {
    const [, word = '', argv = ''] = /^(?:echo (\w+) \| )?npx moldau (.+?)(?: +#.*)?$/.exec(line) ?? [];
    const said = await moldau(['-b', bootstrap, ...argv.split(' ')], { stdin: `${word}\n` });
    expect(said, line).toMatchObject({ code: 0 });
    ({ out } = said);
  }
  return out;
}

async function run(program: string): Promise<string> {
  const file = path.join(folder, 'program.ts');
  writeFileSync(file, program.replaceAll(/'127\.0\.0\.1:19100'(, '127\.0\.0\.1:19101')?/g, `'${bootstrap}'`));
  const command = new CommandProcess([], { file: path.relative(ROOT, file) });
  expect(await command.ended, command.err).toBe(0);
  return command.out;
}

test('README: a first record is produced and consumed by the command line', async () => {
  expect(await type(block('README.md', 'sh', 'npx moldau topic create'))).toBe('hello\n');
});

test('README: the program writes a record and reads it back', async () => {
  expect(await run(block('README.md', 'ts', 'createClient'))).toBe(
    'written to partition 0 at offset 1\n{ price: 42 }\n',
  );
});

test('client.md: the first program runs', async () => {
  await type(block('docs/guide/client.md', 'sh', 'topic create').replace(/^npx moldau dev up.*\n/, ''));
  expect(await run(block('docs/guide/client.md', 'ts', 'interface Order'))).toMatch(
    /^kept in partition \d at offset 0\nann \{ item: 'tea', count: 2 \}\n$/,
  );
});

test.each([
  ['run', "delivery: 'exactly-once'"],
  ['loop', 'commitOffsets'],
])('client.md: the %s with transactions gives each order one invoice', async (name, text) => {
  const page = block('docs/guide/client.md', 'ts', text).replaceAll(/'(billing|shop-orders|invoices)/g, `'${name}-$1`);
  const program = `
    import { createClient, json, MoldauError } from '@moldau/client';
    await using client = createClient({ bootstrap: ['127.0.0.1:19100'] });
    await client.admin().createTopics([{ name: '${name}-shop-orders' }, { name: '${name}-invoices' }]);
    const orders = client.producer({ value: json() });
    for (const value of [1, 2, 3]) await orders.send('${name}-shop-orders', { key: new Uint8Array(1), value });
    const invoiceFor = (order) => order * 10;
    const invoices = client.consumer({ assignments: [{ topic: '${name}-invoices', from: 'earliest' }], value: json() });
    const seen = [];
    void invoices.run(({ value }) => seen.push(value) === 3 && consumer.close());
    ${page}
    console.log(seen.sort());`;
  expect(await run(program)).toBe('[ 10, 20, 30 ]\n');
});

test('write-a-connector.md: the plugins pass the test of the page', async () => {
  const page = 'docs/guide/write-a-connector.md';
  writeFileSync(path.join(folder, 'my-plugins.ts'), block(page, 'ts', 'defineSource'));
  expect(await run(block(page, 'ts', 'SourceDriver'))).toBe('');
});

test('typed-topics.md: the first program runs', async () => {
  const program = block('docs/guide/typed-topics.md', 'ts', 'defineTopic').replace("'orders'", "'typed-orders'");
  expect(await run(program)).toBe("ann { item: 'tea', count: 1 }\n");
});

test('typed-topics.md: the program with streams runs', async () => {
  expect(await run(block('docs/guide/typed-topics.md', 'ts', 'createOutputTopics'))).toBe('ann { cents: 250 }\n');
});
