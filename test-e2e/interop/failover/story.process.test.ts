/** The story of the mirror's failover-seeds.slow.test.ts, once with real processes and librdkafka. */
import path from 'node:path';
import { freePort } from '@moldau/harness';
import { expect, onTestFinished, test } from 'vitest';
import { moldau } from '../../support/command.ts';
import { required } from '../../support/installed.ts';
import { LoneNodes } from '../../support/lone-nodes.ts';
import { until } from '../../support/until.ts';
import { ClientProcess } from '../client-process.ts';
import { installPythonClients, pythonIn } from '../install.ts';
import { readValues } from '../read-values.ts';
import { mirror, PORTS, type Site, startSite } from './sites.ts';

const PROGRAMS = {
  ...pythonIn(required(await installPythonClients())),
  first: [path.join(import.meta.dirname, 'story_programs.py')],
};
const SELDOM = { pollMs: 500 };

test('mirror with librdkafka: planned failovers lose and double nothing, and a failback saves what a forced one loses', {
  timeout: 400_000,
}, async () => {
  const nodes = new LoneNodes();
  onTestFinished(() => nodes.close());
  let [east, west] = await Promise.all([
    startSite(nodes, await freePort(PORTS)),
    startSite(nodes, await freePort(PORTS)),
  ]);
  const lines: string[] = [];
  const said = (event: string) =>
    lines.flatMap((line) => (line.startsWith(`${event} `) ? line.slice(event.length + 1) : []));
  let programs: ClientProcess | undefined;
  onTestFinished(() => programs?.kill());
  const from = ({ port }: Site) => ['--source', `kafka://127.0.0.1:${port}`];
  const copier = ({ grpc }: Site) => nodes.run(['-b', grpc, 'mirror', 'run', 'dr']);
  const untilSound = ({ grpc }: Site) =>
    until(
      'the mirror has no problem',
      async () => (await moldau(['-b', grpc, 'mirror', 'status', 'dr'])).code === 0,
      SELDOM,
    );

  /** Waits for new records, and until all programs are done with them. Returns the acknowledged ones that the site lacks. */
  const progress = async ({ client }: Site, savedOutputs: readonly unknown[] = []): Promise<string[]> => {
    const wanted = said('acknowledged').length + 10;
    await until('the producer goes on', () => said('acknowledged').length >= wanted);
    const acknowledged = said('acknowledged');
    const inputs = await readValues(client, 'in');
    expectOnce(inputs);
    const covers = (values: readonly unknown[]) => inputs.every((value) => values.includes(value));
    for (const event of ['read', 'finished']) await until(`all records are ${event}`, () => covers(said(event)));
    await until(
      'all records are copied',
      async () => covers([...(await readValues(client, 'out')), ...savedOutputs]),
      SELDOM,
    );
    return acknowledged.filter((value) => !inputs.includes(value));
  };
  const runOn = async ({ port }: Site): Promise<void> => {
    await programs?.kill();
    programs = new ClientProcess(PROGRAMS, [`127.0.0.1:${port}`, String(lines.length)], (line) => lines.push(line));
  };
  const planned = async (source: Site, target: Site): Promise<void> => {
    await untilSound(target);
    await mirror(target, 'failover', '-y', '--timeout', '60s');
    await runOn(target);
    await mirror(source, 'failback', ...from(target), '-y');
  };

  const admin = east.client.admin();
  await admin.createTopics(['in', 'out'].map((name) => ({ name, partitions: 2 })));
  await admin.alterConfigs([{ type: 'group', name: 'workers', setting: 'share.auto.offset.reset', value: 'earliest' }]);
  await mirror(west, 'create', ...from(east), '--topics', '*');
  let intoWest = copier(west);
  await runOn(east);
  await progress(east);
  await untilSound(west);
  await Promise.all([intoWest.kill(), west.node.kill()]);
  west = await startSite(nodes, west.port);
  intoWest = copier(west);

  await planned(east, west);
  copier(east);
  expect(await progress(west)).toEqual([]);
  await planned(west, east);
  expect(await progress(east)).toEqual([]);
  for (const values of [said('committed'), said('finished'), await readValues(east.client, 'out')]) expectOnce(values);

  // A frozen copier stands for a cut between the sites.
  await untilSound(west);
  intoWest.child.kill('SIGSTOP');
  await progress(east);
  await Promise.all([east.node.kill(), programs?.kill()]);
  await mirror(west, 'failover', '--force', '-y');
  intoWest.child.kill('SIGCONT');
  await runOn(west);
  east = await startSite(nodes, east.port);
  await mirror(east, 'failback', ...from(west), '-y', '--timeout', '60s');
  const savedOutputs = await readValues(east.client, '__failback.1.out');
  const lost = await progress(west, savedOutputs);
  expect(lost).not.toEqual([]);
  expect(await readValues(east.client, '__failback.1.in')).toEqual(expect.arrayContaining(lost));

  await planned(west, east);
  expect(await progress(east, savedOutputs)).toEqual(lost);
  process.stdout.write(
    `${said('acknowledged').length} records; ${lost.length} lost by the forced failover, and saved\n`,
  );
});

function expectOnce(values: readonly unknown[]): void {
  expect(values).toEqual([...new Set(values)]);
}
