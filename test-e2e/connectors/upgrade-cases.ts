import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { string } from '@moldau/client';
import type { RawConfig } from '@moldau/connect';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { CommandProcess, moldau } from '../support/command.ts';
import { type DatabaseServer, PASSWORD, USER } from '../support/databases.ts';
import { commandIn, folderOf, installOld, LEVEL_9_COMMIT, LEVEL_17_COMMIT } from '../support/old-version.ts';
import { BY_BOTH, range } from './sql-cases.ts';

const OLD = { file: commandIn(folderOf(LEVEL_9_COMMIT)) };
const PATIENTLY = { timeout: 60_000, interval: 200 };
/** The topic of each source, and the number in one of its values. */
const SOURCES: Readonly<Record<string, (text: string) => number>> = {
  lines: Number,
  upgraded: (text) => JSON.parse(text).payload.id,
  'db.public.upgraded': (text) => JSON.parse(text).payload.after.id,
};

function connectorsOf(server: DatabaseServer): Record<string, RawConfig> {
  const text = { 'value.converter': 'StringConverter' };
  return {
    file: { 'connector.class': 'FileSource', file: 'in.txt', topic: 'lines', ...text },
    copy: { 'connector.class': 'FileSink', file: 'out.txt', topics: 'lines', ...text },
    poll: {
      ...{ 'connector.class': 'SqlSource', ...server.settings, ...BY_BOTH, 'table.whitelist': 'upgraded' },
      // The old version ignores `query.suffix`, and the new one refuses it unless it is stored.
      ...{ 'poll.interval.ms': '100', 'query.suffix': 'LIMIT 5' },
    },
    capture: {
      ...{ 'connector.class': 'PostgresCdcSource', 'database.hostname': '127.0.0.1', 'topic.prefix': 'db' },
      ...{ 'database.port': String(server.port), 'database.dbname': 'postgres' },
      ...{ 'database.user': USER, 'database.password': PASSWORD, 'table.include.list': 'public.upgraded' },
    },
  };
}

export function upgradeCases(server: () => DatabaseServer): void {
  test('upgrade: connectors move from an old worker to a new one and back, with each record once', async ({ skip }) => {
    const { missing } = await installOld(LEVEL_9_COMMIT);
    if (missing !== undefined) return skip(`commit ${LEVEL_9_COMMIT} cannot be installed: ${missing}`);
    await moveAndReturn(server());
  });

  test('upgrade: an outbox of 0.2.0 gets past its bad row, can go back, and is deleted', async ({ skip }) => {
    const { missing } = await installOld(LEVEL_17_COMMIT);
    if (missing !== undefined) return skip(`commit ${LEVEL_17_COMMIT} cannot be installed: ${missing}`);
    await moveOutbox(server());
  });
}

async function moveOutbox(server: DatabaseServer): Promise<void> {
  await using cleanup = new AsyncDisposableStack();
  const old = { file: commandIn(folderOf(LEVEL_17_COMMIT)) };
  const cluster = cleanup.adopt(await startCluster(), (each) => each.close());
  const client = cluster.client();
  await client.admin().createTopics([{ name: 'events', partitions: 1 }]);
  const run = (argv: string[], version = {}) => cleanup.adopt(new CommandProcess(argv, version), (each) => each.kill());
  let worker: CommandProcess | undefined;
  /** Replaces the worker, and returns the options of the outbox commands. */
  const start = async (version = {}): Promise<string[]> => {
    await worker?.kill();
    const options = ['--listen', '127.0.0.1:0', '--session-timeout', '6s'];
    worker = run(['-b', cluster.bootstrap.join(), 'connect', 'worker', ...options], version);
    await worker.untilSaid(/^http:\S+\s/m);
    return ['--database', server.url, '--url', String(/^http:\S+/m.exec(worker.out)), '--timeout', '60s'];
  };
  const insert = (key: string, value: string, headers = '[]') =>
    `INSERT INTO moldau_outbox (topic, key, value, headers) VALUES ('events', '${key}', '${value}', '${headers}')`;
  const untilWaiting = (count: number) =>
    expect.poll(() => server.sql('SELECT count(*) FROM moldau_outbox'), PATIENTLY).toEqual([[`${count}`]]);

  await run(['outbox', 'create', ...(await start(old))], old).untilSaid(/^connector /m);
  await server.sql(insert('a', 'a1'));
  await untilWaiting(0);
  await server.sql(insert('a', 'a2', '[1]'), insert('a', 'a3'), insert('b', 'b1'));
  await start();
  await untilWaiting(2);
  await worker?.kill();
  await server.sql("UPDATE moldau_outbox SET headers = '[]'");
  await start(old);
  await untilWaiting(0);
  const options = await start();
  expect((await moldau(['outbox', 'create', ...options])).out.match(/none/g)).toHaveLength(4);
  expect((await moldau(['outbox', 'delete', '--yes', ...options])).out.match(/delete/g)).toHaveLength(4);
  const assignments = [{ topic: 'events', from: 'earliest' as const }];
  await using consumer = client.consumer({ assignments, value: string(), until: 'end' });
  const values: string[] = [];
  for await (const { value } of consumer) values.push(String(value));
  expect(values).toEqual(['a1', 'b1', 'a2', 'a3']);
}

async function moveAndReturn(server: DatabaseServer): Promise<void> {
  await using cleanup = new AsyncDisposableStack();
  const folder = cleanup.adopt(mkdtempSync(path.join(tmpdir(), 'moldau-connect-upgrade-')), (each) =>
    rmSync(each, { recursive: true }),
  );
  const cluster = cleanup.adopt(await startCluster(), (each) => each.close());
  const client = cluster.client();
  await client.admin().createTopics(Object.keys(SOURCES).map((name) => ({ name, partitions: 1 })));
  await server.sql('CREATE TABLE upgraded (id int PRIMARY KEY, at timestamptz)');
  writeFileSync(path.join(folder, 'out.txt'), '');
  const connectors = connectorsOf(server);

  let count = 0;
  const write = async (): Promise<void> => {
    appendFileSync(path.join(folder, 'in.txt'), `${count}\n`);
    await server.sql(`INSERT INTO upgraded VALUES (${count++}, now() - interval '1 minute')`);
  };
  const delivered = async (): Promise<number[][]> => {
    const all = [readFileSync(path.join(folder, 'out.txt'), 'utf8').split('\n').slice(0, -1).map(Number)];
    for (const [topic, numberIn] of Object.entries(SOURCES)) {
      const assignments = [{ topic, from: 'earliest' as const }];
      await using consumer = client.consumer({
        assignments,
        value: string(),
        isolation: 'read-committed',
        until: 'end',
      });
      const numbers: number[] = [];
      for await (const { value } of consumer) numbers.push(numberIn(String(value)));
      all.push(numbers);
    }
    return all;
  };
  const start = async (version: { readonly file?: string }) => {
    const argv = [
      '-b',
      cluster.bootstrap.join(),
      'connect',
      'worker',
      '--listen',
      '127.0.0.1:0',
      '--allow-dir',
      folder,
    ];
    const command = cleanup.adopt(new CommandProcess(argv, version), (each) => each.kill());
    await command.untilSaid(/^http:\S+\s/m);
    return { url: new URL(String(/^http:\S+/m.exec(command.out))), stop: () => command.child.kill() };
  };
  /** Writes records until the tasks run on exactly these workers, and then expects all of them. */
  const runOn = async (...workers: { readonly url: URL }[]): Promise<void> => {
    const hosts = async (): Promise<unknown> => {
      await write();
      const response = await fetch(new URL('/connectors?expand=status', workers[0]?.url));
      type Entry = { status: { tasks: { state: string; worker_id: string }[] } };
      const tasks = Object.values((await response.json()) as Record<string, Entry>).map(
        ({ status }) => status.tasks[0],
      );
      return new Set(tasks.map((task) => (task?.state === 'RUNNING' ? task.worker_id : task)));
    };
    await expect.poll(hosts, PATIENTLY).toEqual(new Set(workers.map(({ url }) => url.host)));
    await write();
    await expect.poll(delivered, PATIENTLY).toEqual(Object.keys(connectors).map(() => range(0, count)));
  };

  await write();
  const first = await start(OLD);
  for (const [name, config] of Object.entries(connectors)) {
    const request = { method: 'PUT', headers: { 'content-type': 'application/json' }, body: JSON.stringify(config) };
    expect(await (await fetch(new URL(`/connectors/${name}/config`, first.url), request)).json()).toMatchObject({
      name,
    });
  }
  await runOn(first);
  const upgraded = await start({});
  await runOn(first, upgraded);
  first.stop();
  await runOn(upgraded);
  const back = await start(OLD);
  await runOn(upgraded, back);
  upgraded.stop();
  await runOn(back);
}
