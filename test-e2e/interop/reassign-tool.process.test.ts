import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { createClient } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { afterAll, expect, test } from 'vitest';
import { moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { sized } from '../support/tier.ts';
import { until } from '../support/until.ts';
import { ClientProcess } from './client-process.ts';
import { installJava, javaIn } from './install.ts';

const java = await installJava();
const nodes = new LoneNodes();
afterAll(() => nodes.close());

test('kafka-reassign-partitions: a plan with log_dirs moves replicas between disks', async (context) => {
  if (java.missing !== undefined) return context.skip(java.missing);
  const port = await freePort();
  const disk = (name: string): string => path.join(nodes.root, name);
  const start = (id: string, more: Readonly<Record<string, string>>) => {
    const own = { 'node.id': id, 'log.dirs': `${disk(`a${id}`)},${disk(`b${id}`)}` };
    return nodes.untilReady(id, nodes.start(id, { ...combined(port, nodes.root), ...own, ...more }));
  };
  const listeners = 'GRPC://127.0.0.1:0,KAFKA://127.0.0.1:0';
  const { grpc, kafka = '' } = await start('1', { listeners: `${listeners},CONTROLLER://127.0.0.1:${port}` });
  await using client = createClient({ bootstrap: [grpc] });
  const admin = client.admin();
  await admin.createTopics([{ name: 't', partitions: 1 }]);
  await client.producer().send('t', { value: randomBytes(900_000) });
  const tool = async (disks: readonly string[], ...argv: string[]): Promise<string> => {
    const plan = { topic: 't', partition: 0, replicas: disks.map((_, index) => index + 1), log_dirs: disks.map(disk) };
    writeFileSync(disk('plan.json'), JSON.stringify({ version: 1, partitions: [plan] }));
    const said: string[] = [];
    const command = javaIn(java.folder, 'org.apache.kafka.tools.reassign.ReassignPartitionsCommand');
    const all = [...argv, '--reassignment-json-file', disk('plan.json'), '--bootstrap-server', kafka];
    await new ClientProcess(command, all, (line) => said.push(line)).finish();
    return said.join('\n');
  };
  const isIn = (brokerId: number, name: string): Promise<void> =>
    until(
      `the replica is in ${name}`,
      async () => (await admin.describeReplicaLogDirs(brokerId))[0]?.path === disk(name),
    );

  const execute = () => tool(['b1'], '--execute', '--replica-alter-log-dirs-throttle', '1000');
  const executed = await execute();
  expect(executed).toContain('started moving log directory');
  expect(await tool(['b1'], '--verify')).toContain('Reassignment of replica t-0-1 is still in progress');

  // Our command takes the tool's plan, and its output for the rollback.
  writeFileSync(disk('rollback.txt'), executed);
  await moldau(['-b', grpc, 'broker', 'config', 'unset', '1', 'replica.alter.log.dirs.io.max.bytes.per.second']);
  for (const [file, name] of [
    ['plan.json', 'b1'],
    ['rollback.txt', 'a1'],
  ] as const) {
    const applied = await moldau(['-b', grpc, 'reassign', 'apply', '-f', disk(file), '--wait', '-y']);
    expect(applied.code, applied.err).toBe(0);
    expect(await admin.describeReplicaLogDirs(1)).toMatchObject([{ path: disk(name), future: undefined }]);
  }
  const cancelsToo = sized({ usual: false, nightly: true });
  if (!cancelsToo) return;

  await execute();
  await tool(['b1'], '--cancel');
  expect(await admin.describeReplicaLogDirs(1)).toMatchObject([{ path: disk('a1'), future: undefined }]);
  await start('2', { listeners, 'process.roles': 'broker' });
  await tool(['b1', 'b2'], '--execute');
  await Promise.all([isIn(1, 'b1'), isIn(2, 'b2')]);
  await until('the reassignment has ended', async () => (await admin.listPartitionReassignments()).length === 0);
  const verified = await tool(['b1', 'b2'], '--verify');
  for (const id of [1, 2]) expect(verified).toContain(`Reassignment of replica t-0-${id} completed successfully`);
  expect(verified).toContain('Clearing broker-level throttles');
}, 600_000);
