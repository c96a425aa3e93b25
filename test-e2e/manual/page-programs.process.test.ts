import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePort } from '@moldau/harness';
import { startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { CommandProcess, moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { START_TIMEOUT_MS } from '../support/until.ts';
import { PageRun } from './page-run.ts';

/* Runs what README.md and the guides tell a new user to type, as it stands there. */

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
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

/** Runs lines of the form `[echo WORD |] MOLDAU ARGUMENTS [# comment]`, and returns what the last one printed. */
async function type(lines: string): Promise<string> {
  let out = '';
  for (const line of lines.trimEnd().split('\n')) {
    const [, word = '', argv = ''] =
      /^(?:echo (\w+) \| )?(?:npx moldau|node scripts\/moldau\.mjs) (.+?)(?: +#.*)?$/.exec(line) ?? [];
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
  expect(await type(block('README.md', 'sh', 'moldau.mjs topic create'))).toBe('hello\n');
});

test('README: the program writes a record and reads it back', async () => {
  expect(await run(block('README.md', 'ts', 'createClient'))).toBe(
    'written to partition 0 at offset 1\n{ price: 42 }\n',
  );
});

/** Opens a guide on this file's node, and saves its programs, whose first lines name their files. */
function guide(name: string, programs: readonly string[], earlier?: PageRun): PageRun {
  const env = { MOLDAU_BOOTSTRAP_SERVER: bootstrap };
  const page = new PageRun(`docs/guide/${name}.md`, { env, ...(earlier && { folder: earlier.folder }) });
  page.replace('127.0.0.1:19100', bootstrap);
  for (const file of programs) page.save('ts', `// ${file}\n`, file);
  return page;
}

test('client.md: a group reads the orders, another invoices them once, and the next guide sets one aside', async () => {
  await using page = guide('client', ['produce.ts', 'consume.ts', 'invoice.ts']);
  await page.run('topic create');
  await page.run('node produce.ts');
  await (await page.start('node consume.ts')).stop();
  await page.run('group describe');

  await page.run('topic create invoices');
  await (await page.start('node invoice.ts')).stop();
  await page.run('consume invoices');

  await using failed = guide('failed-records', ['ship.ts'], page);
  await (await failed.start('node ship.ts')).stop();
  for (const command of ['list', 'resend', 'list']) await failed.run(`dead-letter ${command}`);
  failed.assertAllRun();

  await page.run('group delete');
  page.assertAllRun();
});

test('jobs.md: the jobs run or fail as shown, and manage-queues.md changes the queue', async () => {
  await using page = guide('jobs', ['queues.ts', 'send.ts', 'worker.ts']);
  await page.run('node send.ts');
  // The test does not wait for the delay of this job.
  await page.shell('moldau queue run mails remind-bob');
  await (await page.start('node worker.ts', { isAnyOrder: true })).stop();
  await page.retry('queue describe');
  await page.run('dead-letter list');
  page.assertAllRun();

  await using manage = guide('manage-queues', ['remind.ts'], page);
  await manage.run('node remind.ts');
  for (const command of ['jobs', 'cancel', 'pause', 'list', 'delete']) await manage.run(`queue ${command}`);
  manage.assertAllRun();
});

test('schedules.md: the schedule makes jobs, and is listed and removed', async () => {
  await using page = guide('schedules', ['reports.ts']);
  await (await page.start('node reports.ts')).stop();
  await page.run('schedule list');
  await page.run('schedule remove');
  page.assertAllRun();
});

test('deploy-workers.md: a version is deployed and rolled back, and no job fails', async () => {
  await using page = guide('deploy-workers', ['notices.ts', 'deploy.ts', 'work.ts']);
  await page.run('VERSION=1 node deploy.ts');
  const first = await page.start('VERSION=1 node work.ts');
  await page.run('VERSION=2 node deploy.ts');
  await first.stop();
  const second = await page.start('VERSION=2 node work.ts');
  await page.run('VERSION=3 node deploy.ts');
  await second.says(/version 2: to ann and bob/);
  await page.retry('queue describe');
  await page.run('schedule list', { columns: ['LAST'] });
  await page.run('VERSION=2 node deploy.ts');
  expect(await page.shell('moldau queue schedule list notices')).not.toMatch(/digest|bob/);
  await page.run('queue jobs');
  await page.shell('VERSION=1 node deploy.ts');
  expect(await page.shell('moldau queue describe notices')).toMatch(/ no +- +- .* 0 +\S+ +4 +30s +-\n/);
  page.assertAllRun();
});

test('testing.md: its tests pass', async () => {
  await using page = guide('testing', ['orders-test.ts', 'faults-test.ts']);
  await page.run('orders-test.ts');
  await page.run('faults-test.ts');
  page.assertAllRun();
});

test('from-kafkajs.md: the program reads a header as text', async () => {
  await using cluster = await startCluster();
  await using page = new PageRun('docs/guide/from-kafkajs.md');
  page.replace('127.0.0.1:9092', cluster.kafka.join());
  page.save('ts', 'headerText', 'moved.ts');
  await page.run('node moved.ts');
  page.assertAllRun();
});

test.each([
  ['run', "delivery: 'exactly-once'"],
  ['loop', 'commitOffsets'],
])('reference/client.md: the %s with transactions gives each order one invoice', async (name, text) => {
  const page = block('docs/reference/client.md', 'ts', text).replaceAll(
    /'(billing|shop-orders|invoices)/g,
    `'${name}-$1`,
  );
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
  await using page = guide('typed-topics', ['typed.ts']);
  await page.run('node typed.ts');
  await page.run('consume typed-orders');
  for (const text of ['node payments.ts', 'produce payments']) page.leaveOut(text, 'this node has no registry');
  page.assertAllRun();
});

test('tutorial/ledger.md: the account is not overdrawn, and the table follows the fleet', async () => {
  await using page = new PageRun('docs/tutorial/ledger.md');
  page.replace('127.0.0.1:19100', bootstrap);
  for (const file of ['ledger.ts', 'fleet.ts']) {
    page.save('ts', `// ${file}\n`, file);
    await page.run(`node ${file}`);
  }
  page.assertAllRun();
});

test('reference/typed-topics.md: the program with streams runs', async () => {
  expect(await run(block('docs/reference/typed-topics.md', 'ts', 'createOutputTopics'))).toBe('ann { cents: 250 }\n');
});
