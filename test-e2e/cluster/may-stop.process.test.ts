import path from 'node:path';
import { freePort } from '@moldau/harness';
import { afterAll, expect, test } from 'vitest';
import { type CommandProcess, envelopeOf, moldau } from '../support/command.ts';
import { LoneNodes } from '../support/lone-nodes.ts';
import { until } from '../support/until.ts';

const IDS = [1, 2, 3];
const nodes = new LoneNodes();
afterAll(() => nodes.close());

test('may stop: nodes with both roles that all ask at once restart one after the other', async () => {
  const first = await freePort(3 * IDS.length);
  const address = (kind: number, id: number): string => `127.0.0.1:${first + kind * IDS.length + id - 1}`;
  const start = (id: number): CommandProcess =>
    nodes.start(String(id), {
      'process.roles': 'broker,controller',
      'node.id': String(id),
      'controller.quorum.voters': IDS.map((each) => `${each}@${address(0, each)}`).join(),
      listeners: `CONTROLLER://${address(0, id)},GRPC://${address(1, id)}`,
      'admin.listener': address(2, id),
      'log.dirs': path.join(nodes.root, String(id), 'log'),
    });
  const cluster = ['-b', IDS.map((id) => address(1, id)).join()];
  const running = IDS.map((id) => ({ id, command: start(id) }));
  for (const { id, command } of running) await nodes.untilReady(String(id), command);
  await moldau([...cluster, 'topic', 'create', 'kept', '-r', '3', '-p', '3', '-c', 'min.insync.replicas=2']);
  await moldau([...cluster, 'topic', 'create', 'single', '-r', '1', '-p', '3']);

  const mayStop = [...cluster, 'broker', 'may-stop'];
  const yes = await moldau([...mayStop, '1', '--wait']);
  expect(yes).toMatchObject({
    code: 0,
    out: expect.stringMatching(/may stop within 120 s\n.*single\/\d will have no leader/),
  });
  const no = await moldau([...mayStop, '2', '--wait', '--timeout', '1500ms', '-o', 'json']);
  expect(no.code).toBe(3);
  expect(JSON.stringify(envelopeOf(no).items)).toContain(
    'partition kept/0 would fall under min.insync.replicas (2): broker 1 has reserved a stop',
  );
  expect(await moldau([...mayStop, '9'])).toMatchObject({
    code: 1,
    err: expect.stringContaining('neither a broker nor'),
  });

  const events: string[] = [];
  let last = 0;
  await Promise.all(
    running.map(async ({ id, command }) => {
      const response = await fetch(`http://${address(2, id)}/may-stop?wait=100`);
      expect(response.status, await response.text()).toBe(200);
      events.push('allowed');
      command.child.kill('SIGTERM');
      expect(await command.ended).toBe(0);
      events.push('stopped');
      last = id;
      await nodes.untilReady(String(id), start(id));
      await until(`node ${id} is in sync`, async () => (await fetch(`http://${address(2, id)}/readyz?in-sync`)).ok);
    }),
  );
  expect(events).toEqual(IDS.flatMap(() => ['allowed', 'stopped']));
  // The other brokers may not have applied yet that the last node is in sync.
  expect((await moldau(['-b', address(1, last), 'cluster', 'health'])).code).toBe(0);
});
