import { randomBytes } from 'node:crypto';
import { readdirSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { createClient } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { afterAll, expect, test } from 'vitest';
import { envelopeOf, moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { sized } from '../support/tier.ts';
import { until } from '../support/until.ts';

const MOVES = sized({ usual: 2, nightly: 40 });
const KILLS = sized({ usual: 1, nightly: 4 });

const nodes = new LoneNodes();
afterAll(() => nodes.close());

test('disk moves: the only replica moves under load and through kills, and its disk is drained and removed', async ({
  annotate,
}) => {
  const [a, b] = [path.join(nodes.root, 'a'), path.join(nodes.root, 'b')];
  const port = await freePort(3);
  const [grpc, kafka] = [`127.0.0.1:${port + 1}`, `127.0.0.1:${port + 2}`];
  const listeners = `GRPC://${grpc},KAFKA://${kafka},CONTROLLER://127.0.0.1:${port}`;
  const start = async (directories: readonly string[]) => {
    const started = nodes.start('node', { ...combined(port, nodes.root), listeners, 'log.dirs': directories.join() });
    await nodes.untilReady('node', started);
    return started;
  };
  const run = (...argv: string[]) => moldau([...argv, '-b', grpc]);
  let node = await start([a, b]);
  await using client = createClient({ bootstrap: [grpc] });
  await using overKafka = createClient({ bootstrap: [`kafka://${kafka}`] });
  await client.admin().createTopics([{ name: 't', partitions: 1 }]);
  const replica = async () => (await client.admin().describeReplicaLogDirs(1)).find(({ topic }) => topic === 't');
  const hasMoved = (to: string) =>
    until(`t is in ${to}`, async () => (await replica().catch(() => undefined))?.path === to);
  const moveAway = async (admin = client.admin()): Promise<string> => {
    const to = (await replica())?.path === a ? b : a;
    await admin.alterReplicaLogDirs(1, [{ topic: 't', partition: 0, path: to }]);
    return to;
  };

  const [one, other] = await client.admin().describeLogDirs(1, { withSpace: true });
  expect([one?.fileSystem, other?.fileSystem]).toEqual([a, b].map((each) => String(statSync(each).dev)));
  const misspelt = await run('broker', 'config', 'set', '1', `cordoned.log.dirs=${a}x`, '--dry-run');
  expect(misspelt.err).toContain(`the cordon of ${a}x has no effect`);

  const producer = client.producer();
  const sendsMs: number[] = [];
  let isLoading = true;
  const loading = (async () => {
    while (isLoading) {
      const startedMs = performance.now();
      const { offset } = await producer.send('t', {
        key: Buffer.from(String(sendsMs.length)),
        value: randomBytes(4096),
      });
      expect(offset).toBe(BigInt(sendsMs.length));
      sendsMs.push(performance.now() - startedMs);
    }
  })();
  await until('the load runs', () => sendsMs.length > 100);

  const longestMs = { moving: [] as number[], resting: [] as number[] };
  for (let round = 0; round < MOVES; round++) {
    const [first, startedMs] = [sendsMs.length, performance.now()];
    await hasMoved(await moveAway((round % 2 === 0 ? client : overKafka).admin()));
    const next = sendsMs.length + 2;
    await until('the load goes on', () => sendsMs.length > next);
    await delay(performance.now() - startedMs);
    longestMs.moving.push(Math.max(...sendsMs.slice(first, next)));
    longestMs.resting.push(Math.max(...sendsMs.slice(next)));
  }
  const held = [...(node.out + node.err).matchAll(/heldMs\W+([\d.]+)/g)].map(([, ms]) => Number(ms));
  await annotate(
    `${sendsMs.length} sends; held: ${spread(held)}; longest send in a move: ${spread(longestMs.moving)}; in as long a time without: ${spread(longestMs.resting)}`,
  );
  expect(await overKafka.admin().describeReplicaLogDirs(1)).toMatchObject([{ topic: 't', path: a, future: undefined }]);

  for (let round = 0; round < KILLS; round++) {
    const to = await moveAway();
    // The copy is renamed shortly before the commit.
    if (round % 2 === 0)
      await until('the copy is renamed', () => readdirSync(to).some((name) => /-0-\d+$/.test(name)), { pollMs: 1 });
    await node.kill();
    node = await start([a, b]);
    await hasMoved(to);
  }

  const [from, to] = KILLS % 2 === 0 ? [a, b] : [b, a];
  const drain = ['broker', 'drain-directory', '1', from];
  expect(envelopeOf(await run(...drain, '--dry-run', '-o', 'json')).items).toMatchObject([{ topic: 't', path: to }]);
  const slow = run(...drain, '--rate', '1KiB', '-y');
  await until('the drain runs', async () => (await replica())?.future?.path === to, { pollMs: 20 });
  expect(await overKafka.admin().describeReplicaLogDirs(1)).toMatchObject([{ path: from, future: { path: to } }]);
  expect((await run('broker', 'drain-directory', '1', to, '-y')).err).toContain('no other data directory');
  expect(await run(...drain, '--cancel', '-y')).toMatchObject({ code: 0 });
  expect((await slow).err).toContain('t/0 has not moved: its move was cancelled');
  expect(await run(...drain, '--rate', '1GiB', '-y')).toMatchObject({
    code: 0,
    err: expect.stringContaining('is drained'),
  });
  expect((await run('broker', 'directories', '1')).out).toMatch(/ 0 .* drained/);
  isLoading = false;
  await loading;

  await node.kill();
  rmSync(from, { recursive: true });
  await start([to]);
  const { out } = await run('consume', 't', '--until-end', '--format', '%k\\n');
  expect(out.trim().split('\n')).toEqual(sendsMs.map((_, index) => String(index)));
  expect(await run('cluster', 'health')).toMatchObject({ code: 0 });
}, 600_000);

function spread(valuesMs: readonly number[]): string {
  const sorted = valuesMs.toSorted((left, right) => left - right).map((ms) => ms.toFixed(1));
  return `median ${sorted[sorted.length >> 1]} ms, at most ${sorted.at(-1)} ms`;
}
