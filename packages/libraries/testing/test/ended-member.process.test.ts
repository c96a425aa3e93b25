import { spawn } from 'node:child_process';
import { once } from 'node:events';
import process from 'node:process';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { createClient } from '@moldau/client';
import { expect, onTestFinished, test } from 'vitest';
import { startCluster } from '../src/index.ts';

const PROGRAM = fileURLToPath(new URL('ended-member-run.ts', import.meta.url));
/** A third of the session. */
const SOON = { timeout: 15_000 };

test('ended member: it loses its partitions within seconds, unlike a blocked or a static one', async () => {
  await using cluster = await startCluster();
  await cluster.createTopic('t', { partitions: 1 });
  const kafka = cluster.kafka.map((address) => `kafka://${address}`);
  const dynamic = Object.entries({ grpc: cluster.bootstrap, kafka }).flatMap(([name, bootstrap]) =>
    (['classic', 'consumer'] as const).map((groupProtocol) => ({
      bootstrap,
      groupProtocol,
      group: `${name}-${groupProtocol}`,
    })),
  );
  const fixed = dynamic.map((each) => ({ ...each, group: `static-${each.group}`, instanceId: 'one' }));
  const members = [...dynamic, ...fixed];
  const child = spawn(process.execPath, [PROGRAM, JSON.stringify(members)], { stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void child.kill('SIGKILL'));
  await once(child.stdout, 'data');

  const takenOver = new Set<string>();
  await using clients = new AsyncDisposableStack();
  const runs = members.map(({ bootstrap, group, groupProtocol }) => {
    const listener = { onAssigned: () => void takenOver.add(group) };
    const consumer = clients
      .use(createClient({ bootstrap }))
      .consumer({ group, groupProtocol, topics: ['t'], listener });
    return consumer.run(() => undefined);
  });
  // The members look three times meanwhile.
  await Promise.race([setTimeout(2500), ...runs]);
  expect(takenOver).toEqual(new Set());

  child.kill('SIGKILL');
  await expect.poll(() => takenOver, SOON).toEqual(new Set(dynamic.map(({ group }) => group)));
  const admin = cluster.client().admin();
  const removals = async () =>
    (await admin.describeEvents()).events.filter(({ cause }) => cause.includes('process is gone'));
  await expect.poll(removals, SOON).toHaveLength(dynamic.length);
  for (const { group } of fixed) expect((await admin.describeGroup(group)).members).toHaveLength(2);
});
