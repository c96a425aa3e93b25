import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { createClient, json, string } from '@moldau/client';
import { isAlive } from '@moldau/local-cluster';
import { readNodeInfo } from '@moldau/server';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadMarketData } from '../../packages/tools/example/src/market-data.ts';
import { CommandProcess, moldau } from '../support/command.ts';
import { commandIn, installOld, OLD_COMMIT, OLD_VERSION } from '../support/old-version.ts';
import { NIGHTLY } from '../support/tier.ts';
import { until } from '../support/until.ts';

const EARLIER_PRICES = 300;
const prices = await loadMarketData();

test('trading example: it continues an earlier data folder, and after a kill has each price and order once', async () => {
  const data = mkdtempSync(path.join(tmpdir(), 'moldau-example-'));
  const commands: CommandProcess[] = [];
  onTestFinished(async () => {
    for (const command of commands) command.child.kill('SIGTERM');
    await Promise.all(commands.map(({ ended }) => ended));
    rmSync(data, { recursive: true, maxRetries: 20, retryDelay: 100 });
  });
  const up = async (...argv: string[]): Promise<CommandProcess> => {
    const command = new CommandProcess(['dev', 'up', '--data', data, ...argv]);
    commands.push(command);
    await command.untilSaid(/^ready in .*$/m);
    return command;
  };
  const untilMoreRows = async (count: number): Promise<void> => {
    const before = rowsIn(data).length;
    await until(`SQLite has ${count} more orders`, () => rowsIn(data).length >= before + count);
  };

  const bootstrap = await writeEarlierFolder(data);
  const read = async (topic: string): Promise<Record<string, unknown>[]> => {
    const { out } = await moldau(['-b', bootstrap, 'consume', topic, '--until-end', '-f', '%v\\n']);
    return out.split('\n').flatMap((line) => (line.startsWith('{') ? JSON.parse(line) : []));
  };
  const first = await up('--no-console');
  await untilMoreRows(6);
  for (const topic of ['prices', 'signals', 'orders'])
    await moldau(['-b', bootstrap, 'produce', topic, '-K', ':'], { stdin: 'IBM:5\nIBM:hello\n' });
  const nodes = await Promise.all(['broker-1', 'controller-11'].map((name) => readNodeInfo(path.join(data, name))));
  const pids = nodes.flatMap((node) => node?.pid ?? []);
  for (const pid of pids) process.kill(pid, 'SIGKILL');
  await first.kill();
  await until('the nodes have ended', () => !pids.some(isAlive));

  const second = await up('--connect', '--port', '0');
  await untilMoreRows(10);
  // The orders so far may all come from prices that had piled up, whose signals are older than any order.
  await until('a signal has the positions of both strategies', async () =>
    (await read('signals')).some(
      ({ symbol, positions }) => symbol === 'SP500' && Object.keys(Object(positions)).length === 2,
    ),
  );
  await second.untilSaid(/a worker of its own: \S+\s/);
  const [, url] = /^connect (\S+)/m.exec(second.out) ?? [];
  expect(await (await fetch(`${url}/connector-plugins`)).text()).toContain('SqlSink');
  await fetch(`${url}/connectors/typo/config`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ 'connector.class': 'FileSource', file: 'in.txt', topic: 'in', topik: 'in' }),
  });
  await second.untilSaid(/warn .*topik: .*Did you mean topic\?/);
  expect(readFileSync(path.join(data, 'connect.log'), 'utf8')).toMatch(/worker_started.*topik/s);
  const [, own] = /a worker of its own: (\S+)/.exec(second.err) ?? [];
  expect(await (await fetch(`${own}/connectors`)).json()).toEqual(
    expect.arrayContaining(['trading-prices', 'trading-orders']),
  );

  const stored = rowsIn(data);
  const orders = await read('orders');
  expect(stored).toMatchObject(orders.slice(0, stored.length));
  expect(new Set(orders.map(({ strategy, cause }) => `${strategy} ${cause}`)).size).toBe(orders.length);
  expect(new Set(orders.map(({ strategy }) => strategy))).toEqual(new Set([undefined, 'trend', 'reversion']));
  const index = (await read('prices')).filter(({ symbol }) => symbol === 'SP500');
  const expected = prices.filter(({ symbol }) => symbol === 'SP500');
  expect(index).toEqual(
    index.map((_, at) => ({ ...expected[at % expected.length], round: Math.floor(at / expected.length) })),
  );
  // The earlier strategy has read the price of 1, so that causes no signal.
  expect((await read('signals')).filter(({ average }) => average === 1)).toEqual([]);

  // Existing topics may have records of the user, so only a new one gets the small bound.
  expect(await configsOf(bootstrap, 'prices')).toMatchObject({ 'retention.bytes': '67108864' });
  expect(await configsOf(bootstrap, 'signals')).toMatchObject({ 'retention.bytes': '1048576' });
  expect(await configsOf(bootstrap, 'orders')).toMatchObject({ 'retention.bytes': '-1' });
  for (const topic of ['trading-signals-totals-changelog', 'trading-connect-offsets'])
    expect(await configsOf(bootstrap, topic)).toMatchObject({ 'segment.ms': '300000' });
  second.child.kill('SIGTERM');
  expect(await second.ended).toBe(0);
});

test('trading example: it rests while nobody looks, and the console wakes it', NIGHTLY, async () => {
  const data = mkdtempSync(path.join(tmpdir(), 'moldau-example-'));
  const small = ['--port', '0', '--brokers', '1', '--controllers', '1'];
  const command = new CommandProcess(['dev', 'up', '--data', data, ...small, '--example-rests-after', '3s']);
  onTestFinished(async () => {
    command.child.kill('SIGTERM');
    await command.ended;
    rmSync(data, { recursive: true, maxRetries: 20, retryDelay: 100 });
  });
  await command.untilSaid(/^console \S+ /m);
  const [, bootstrap = '', site = ''] = /grpc (\S+).*\nconsole (\S+)/.exec(command.out) ?? [];
  await until('SQLite has orders', async () => {
    await moldau(['dev', 'status', '--data', data]);
    return rowsIn(data).length > 0;
  });
  expect(await configsOf(bootstrap, 'prices')).toMatchObject({ 'remote.log.copy.disable': 'true' });
  expect(await configsOf(bootstrap, 'orders')).toMatchObject({
    'retention.bytes': '67108864',
    'remote.log.copy.disable': 'false',
  });
  expect(await configsOf(bootstrap, 'signals')).toMatchObject({ 'remote.log.copy.disable': 'false' });
  await command.untilSaid(/the example rests/);
  const confirmed = async () => (await moldau(['-b', bootstrap, 'consume', 'confirmations', '--until-end'])).out;
  const confirmations = await confirmed();
  expect(confirmations).toMatch(/Bought|Sold/);
  await moldau(['-b', bootstrap, 'topic', 'delete', 'confirmations', '-y']);
  expect(await moldau(['-b', bootstrap, 'topic', 'undelete', 'confirmations'])).toMatchObject({ code: 0 });
  expect(await confirmed()).toContain(confirmations);
  const before = rowsIn(data).length;
  await until('SQLite has the orders of new prices', async () => {
    await (await fetch(`${site}/health`)).text();
    return rowsIn(data).length > before + 30;
  });
});

test(`trading example: it runs on the folder of commit ${OLD_COMMIT}`, async (context) => {
  const old = await installOld();
  if (old.missing !== undefined) return context.skip(`commit ${OLD_COMMIT} cannot be installed: ${old.missing}`);
  // Nodes of the old version take these variables of the command line for unknown settings.
  for (const name of ['MOLDAU_CONFIG_DIR', 'MOLDAU_PROFILE', 'MOLDAU_BOOTSTRAP_SERVER']) vi.stubEnv(name, undefined);
  const data = mkdtempSync(path.join(tmpdir(), 'moldau-example-'));
  const argv = ['dev', 'up', '--data', data, '--port', '0', '--brokers', '1', '--controllers', '1'];
  let command = new CommandProcess(argv, { file: commandIn(OLD_VERSION) });
  const stop = (): Promise<number | null> => {
    command.child.kill('SIGTERM');
    return command.ended;
  };
  onTestFinished(async () => {
    await stop();
    vi.unstubAllEnvs();
    rmSync(data, { recursive: true, maxRetries: 20, retryDelay: 100 });
  });
  await until('the old strategy has saved its state', () => existsSync(path.join(data, 'example-strategy.json')));
  expect(await stop()).toBe(0);

  command = new CommandProcess([...argv, '--no-console']);
  await until('both strategies have an order in SQLite', () =>
    ['trend', 'reversion'].every((name) => rowsIn(data).some(({ strategy }) => strategy === name)),
  );
  expect(await stop()).toBe(0);
});

async function configsOf(bootstrap: string, name: string): Promise<Record<string, string>> {
  await using client = createClient({ bootstrap: [bootstrap] });
  const [topic] = await client.admin().describeConfigs([{ type: 'topic', name }]);
  return Object.fromEntries(topic?.entries.map((entry) => [entry.name, entry.value]) ?? []);
}

function rowsIn(data: string): Record<string, unknown>[] {
  const file = path.join(data, 'example/orders.db');
  if (!existsSync(file)) return [];
  // After a kill in a transaction, the first reader must roll back the journal. A read-only connection cannot.
  using database = new DatabaseSync(file, { timeout: 10_000 });
  const hasTable = database.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'orders'").get() !== undefined;
  return hasTable ? database.prepare('SELECT * FROM orders ORDER BY rowid').all() : [];
}

/** Writes what the example left when it had a feed and one strategy. Returns the address of the broker. */
async function writeEarlierFolder(data: string): Promise<string> {
  await using cluster = await startCluster({
    disk: data,
    topics: [
      { name: 'prices', partitions: 6, configs: { 'retention.bytes': '67108864', 'segment.bytes': '8388608' } },
      'orders',
    ],
  });
  const producer = cluster.client().producer({ key: string(), value: json() });
  await producer.send('prices', {
    key: 'IBM',
    value: { ...prices[0], symbol: 'IBM', price: 1 },
    timestamp: Date.now() - 5_000,
  });
  const sent = await Promise.all(
    prices
      .slice(0, EARLIER_PRICES)
      .map((price) => producer.send('prices', { key: price.symbol, value: { ...price, round: 0 } })),
  );
  const order = { symbol: 'IBM', date: '2000-01-01', cause: '0:0', side: 'buy', quantity: 100, price: 100.52 };
  await producer.send('orders', { key: 'IBM', value: order });
  const next = Object.fromEntries(sent.map(({ partition, offset }) => [partition, String(offset + 1n)]));
  writeFileSync(path.join(data, 'example-strategy.json'), JSON.stringify({ next, symbols: {}, ordersEnd: '1' }));
  return cluster.bootstrap.join();
}
