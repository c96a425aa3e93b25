import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { platformOf } from '@moldau/host/platform';
import { readNodeInfo, SERVER_ENTRY_FILE } from '@moldau/server';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { NodePlan } from '../src/cluster-plan.ts';
import { planNodes } from '../src/cluster-plan.ts';
import { askSupervisor } from '../src/control.ts';
import { takenPorts } from '../src/free-ports.ts';
import { openIdentity } from '../src/identity-file.ts';
import { LocalCluster, type LocalClusterOptions } from '../src/local-cluster.ts';
import { isAlive } from '../src/pid.ts';

let data = '';
const clusters: LocalCluster[] = [];
const children: ChildProcess[] = [];

beforeEach(() => {
  data = mkdtempSync(path.join(tmpdir(), 'moldau-dev-'));
});
afterEach(async () => {
  for (const child of children.splice(0))
    if (child.exitCode === null && child.signalCode === null) child.kill('SIGKILL');
  for (const cluster of clusters.splice(0)) await cluster.killAll();
  rmSync(data, { recursive: true, maxRetries: 20, retryDelay: 100 });
});

const small = (): LocalClusterOptions => ({ data, brokers: 2, controllers: 1, port: 0, restart: false });

async function startCluster(options: Partial<LocalClusterOptions> = {}): Promise<LocalCluster> {
  const entryFile = process.env['TEST_NODE_FILE'] ?? SERVER_ENTRY_FILE;
  const cluster = await LocalCluster.start({ ...small(), entryFile, ...options });
  clusters.push(cluster);
  return cluster;
}

/** Resolves with the first matching line. Rejects if the process ends before. */
function lineOf(child: ChildProcess, pattern: RegExp): Promise<string> {
  return new Promise((resolve, reject) => {
    let text = '';
    const look = (chunk: Buffer): void => {
      text += chunk;
      const line = text.split('\n').find((one) => pattern.test(one));
      if (line !== undefined) resolve(line);
    };
    child.stdout?.on('data', look);
    child.stderr?.on('data', look);
    child.once('exit', (code, signal) => reject(new Error(`ended with ${code ?? signal}: ${text}`)));
  });
}

function startSupervisor(options: object = {}): ChildProcess {
  const file = fileURLToPath(new URL('./dev-up-process.ts', import.meta.url));
  const child = spawn(
    process.execPath,
    [file, data, JSON.stringify({ brokers: 2, controllers: 1, port: 0, ...options })],
    {
      stdio: ['ignore', 'pipe', 'pipe'],
    },
  );
  children.push(child);
  return child;
}

async function planOf(): Promise<NodePlan[]> {
  return planNodes(await openIdentity(small()), small());
}

async function pidsOf(plan: readonly NodePlan[]): Promise<number[]> {
  const infos = await Promise.all(plan.map(({ directory }) => readNodeInfo(directory)));
  return infos.flatMap((info) => (info ? [info.pid] : []));
}

/** Waits until the nodes have ended by themselves. No event announces it. */
async function untilGone(pids: readonly number[]): Promise<void> {
  while (pids.some(isAlive)) await new Promise((resolve) => setTimeout(resolve, 20));
}

describe('local cluster', () => {
  test('a killed node can be started again, and a clean stop leaves no process', async () => {
    const cluster = await startCluster();
    await cluster.untilReady();
    const info = await readNodeInfo(cluster.node('1').plan.directory);
    expect(info).toMatchObject({
      role: 'broker',
      id: 1,
      pid: cluster.node('broker-1').pid,
      grpc: cluster.bootstrap[0],
    });
    const pid = await cluster.kill('1');
    expect(isAlive(pid)).toBe(false);
    expect(cluster.node('1').state).toBe('killed');
    cluster.start('1');
    await cluster.untilReady();
    await cluster.close();
    expect(await takenPorts(cluster.plan)).toEqual([]);
    expect(await pidsOf(cluster.plan)).toEqual([]);
    expect(cluster.nodes.map(({ state }) => state)).toEqual(['down', 'down', 'down']);
  });

  test('with restart, a killed node starts again by itself', async () => {
    const cluster = await startCluster({ restart: true });
    await cluster.untilReady();
    const pid = await cluster.kill('2');
    await cluster.untilReady();
    expect(cluster.node('2').pid).not.toBe(pid);
    await cluster.close();
  });

  test('the message for an occupied port names its use', async () => {
    const broker = (await planOf()).find(({ name }) => name === 'broker-1');
    const server = createServer();
    server.listen({ host: '127.0.0.1', port: broker?.grpcPort });
    await once(server, 'listening');
    await expect(startCluster()).rejects.toMatchObject({
      message: `another process listens on ${broker?.grpcPort} (gRPC of broker-1)`,
      hint: expect.stringMatching(/^stop it, or take other ports/) as unknown,
    });
    server.close();
  });

  test('if a node does not start, the error contains the end of its log', async () => {
    const cluster = await startCluster({ settings: new Map([['log.level', 'loud']]) });
    await expect(cluster.untilReady()).rejects.toThrow(
      /exited\. End of its log.*\n.*log\.level .* must be one of debug, info, warn, error/,
    );
  });
});

describe('supervisor', () => {
  test('SIGTERM stops all nodes and frees their ports, and a second start works', async () => {
    const first = startSupervisor();
    expect(await lineOf(first, /^ready in /)).toMatch(
      /^ready in \d+\.\d s: kafka 127\.0\.0\.1:\d+,127\.0\.0\.1:\d+ grpc 127\.0\.0\.1:\d+,127\.0\.0\.1:\d+ admin /,
    );
    const plan = await planOf();
    const pids = await pidsOf(plan);
    expect(pids).toHaveLength(3);
    first.kill('SIGTERM');
    expect((await once(first, 'exit'))[0]).toBe(0);
    expect(pids.filter(isAlive)).toEqual([]);
    expect(await takenPorts(plan)).toEqual([]);
    const second = startSupervisor();
    await lineOf(second, /^ready in /);
    second.kill('SIGINT');
    expect((await once(second, 'exit'))[0]).toBe(0);
  });

  test('after SIGKILL of the supervisor, the nodes end by themselves', async () => {
    const supervisor = startSupervisor();
    await lineOf(supervisor, /^ready in /);
    const plan = await planOf();
    const pids = await pidsOf(plan);
    supervisor.kill('SIGKILL');
    await once(supervisor, 'exit');
    await untilGone(pids);
    expect(await takenPorts(plan)).toEqual([]);
    expect(plan.filter(({ directory }) => existsSync(path.join(directory, 'node.json')))).toEqual([]);
  });

  test('a second supervisor on the same data directory is rejected', async () => {
    const first = startSupervisor();
    await lineOf(first, /^ready in /);
    const second = startSupervisor();
    expect(await lineOf(second, /a cluster already runs on/)).toContain(`(supervisor pid ${first.pid})`);
    expect((await once(second, 'exit'))[0]).toBe(1);
    first.kill('SIGTERM');
    await once(first, 'exit');
  });

  test('a request without the token is rejected', async () => {
    const supervisor = startSupervisor();
    await lineOf(supervisor, /^ready in /);
    const { address } = JSON.parse(readFileSync(path.join(data, 'supervisor.json'), 'utf8')) as { address: string };
    expect((await fetch(`http://${address}/kill/1`, { method: 'POST' })).status).toBe(403);
    expect((await askSupervisor(data, 'status')).nodes.every(({ state }) => state === 'running')).toBe(true);
    supervisor.kill('SIGTERM');
    await once(supervisor, 'exit');
  });

  test('another shell can kill and start nodes, show their state, and stop the cluster', async () => {
    const supervisor = startSupervisor();
    await lineOf(supervisor, /^ready in /);
    const told = lineOf(supervisor, /^broker-1: ended by SIGKILL/);
    const { killedPid, nodes } = await askSupervisor(data, 'kill', '1');
    expect(await told).toBe(
      `broker-1: ended by SIGKILL. Start it again with npx moldau dev start broker-1 --data ${data}`,
    );
    expect(isAlive(killedPid ?? process.pid)).toBe(false);
    expect(nodes.find(({ name }) => name === 'broker-1')).toMatchObject({ state: 'killed', pid: null });
    await expect(askSupervisor(data, 'kill', '7')).rejects.toThrow(
      'there is no node 7; there are controller-11, broker-1, broker-2',
    );
    await askSupervisor(data, 'start', 'broker-1');
    expect((await askSupervisor(data, 'status')).nodes.map(({ state }) => state)).toEqual([
      'running',
      'running',
      'running',
    ]);
    const exited = once(supervisor, 'exit');
    const pids = (await askSupervisor(data, 'status')).nodes.map(({ pid }) => pid ?? process.pid);
    await askSupervisor(data, 'down');
    expect(pids.filter(isAlive)).toEqual([]);
    expect((await exited)[0]).toBe(0);
    await expect(askSupervisor(data, 'status')).rejects.toThrow(`no cluster runs on ${data}`);
  });
});

test('platform: a node stops cleanly without a signal, as it must on Windows, also while it is loading', async () => {
  const cluster = await startCluster({ data: path.join(data, 'Zoë Doe'), brokers: 1 });
  const broker = cluster.node('1');
  const windows = platformOf({ platform: 'win32', arch: 'x64' });
  await broker.stop(30_000, windows);
  expect(broker.lastWords).toContain('"event":"stopped');
  cluster.start('1');
  await cluster.untilReady();
  await broker.stop(30_000, windows);
  expect(broker.lastWords).toMatch(/"clean":true/);
  expect(readFileSync(path.join(broker.plan.directory, 'node.log'), 'utf8')).toContain('asked by the supervisor');
  expect(await readNodeInfo(broker.plan.directory)).toBeUndefined();
});

test('platform: without native binaries, a node says what to do about LevelDB', async () => {
  const cluster = await startCluster({ brokers: 1, nodeArguments: ['--no-addons'] });
  await expect(cluster.untilReady()).rejects.toThrow(/LevelDB cannot be loaded on .* npm rebuild classic-level/);
});

test('a node that does not stop gets its configured time, and its kill is reported', async () => {
  const errors: string[] = [];
  const settings = new Map([['controlled.shutdown.timeout.ms', '10500']]);
  const entryFile = process.env['TEST_NODE_FILE'] ?? SERVER_ENTRY_FILE;
  const cluster = await LocalCluster.start(
    { ...small(), brokers: 1, entryFile, settings },
    { onError: (node, message) => errors.push(`${node}: ${message}`) },
  );
  clusters.push(cluster);
  await cluster.untilReady();
  process.kill(Number(cluster.node('broker-1').pid), 'SIGSTOP');
  await cluster.stop('broker-1');
  expect(errors).toEqual(['broker-1: did not stop within 12.5 s, and was killed: the next start recovers']);
});
