import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import {
  chmodSync,
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { open } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { type NodeInfo, readNodeInfo, SERVER_ENTRY_FILE } from '../src/index.ts';

const CLUSTER_ID = 'test-cluster-id-00000A';
let directory = '';
const nodes: ServerProcess[] = [];

beforeEach(() => {
  directory = mkdtempSync(path.join(tmpdir(), 'moldau-server-'));
});
afterEach(async () => {
  for (const node of nodes.splice(0)) await node.kill();
  rmSync(directory, { recursive: true });
});

/** `moldau server` as a process, with its output. */
class ServerProcess {
  readonly child: ChildProcess;
  readonly exited: Promise<number | null>;
  output = '';

  constructor(
    sets: Readonly<Record<string, string>>,
    {
      ipc = false,
      stderr = 'pipe',
      descriptorsMax,
    }: { readonly ipc?: boolean; readonly stderr?: number | 'pipe'; readonly descriptorsMax?: number } = {},
  ) {
    const args = Object.entries(sets).flatMap(([name, value]) => ['--set', `${name}=${value}`]);
    const limited = descriptorsMax === undefined ? [] : ['sh', '-c', `ulimit -n ${descriptorsMax} && exec "$0" "$@"`];
    const [program = '', ...rest] = [...limited, process.execPath, process.env['TEST_NODE_FILE'] ?? SERVER_ENTRY_FILE];
    this.child = spawn(program, [...rest, ...args], {
      stdio: ipc ? ['ignore', 'pipe', stderr, 'ipc'] : ['ignore', 'pipe', stderr],
      env: { ...process.env, UV_THREADPOOL_SIZE: '64' },
    });
    this.child.stdout?.on('data', (chunk: Buffer) => {
      this.output += chunk;
    });
    this.child.stderr?.on('data', (chunk: Buffer) => {
      this.output += chunk;
    });
    // The 'close' event of the process does not follow after this side has closed the channel.
    const ends = [this.child.stdout, this.child.stderr].map((stream) => stream && once(stream, 'close'));
    this.exited = Promise.all([once(this.child, 'exit'), ...ends]).then(([[code]]) => code);
    nodes.push(this);
  }

  /** Waits until the output contains the text. @throws if the process ends first */
  async says(text: string): Promise<void> {
    while (!this.output.includes(text)) {
      if (this.child.exitCode !== null || this.child.signalCode !== null)
        throw new Error(`the node ended without "${text}"; its output: ${this.output}`);
      await delay(20);
    }
  }

  async kill(): Promise<void> {
    this.child.kill('SIGKILL');
    await this.exited;
  }
}

const alone = (rest: Readonly<Record<string, string>> = {}): Record<string, string> => ({
  'process.roles': 'broker,controller',
  'node.id': '1',
  'cluster.id': CLUSTER_ID,
  'controller.quorum.voters': '1@127.0.0.1:0',
  listeners: 'GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:0',
  'metadata.log.dir': directory,
  'log.dirs': path.join(directory, 'log'),
  'default.replication.factor': '1',
  ...rest,
});

/** Waits for node.json, then until /readyz is 200. */
async function untilReady(node: ServerProcess, nodeDirectory: string = directory): Promise<NodeInfo> {
  let missing = 'node.json';
  while (node.child.exitCode === null && node.child.signalCode === null) {
    const info = await readNodeInfo(nodeDirectory);
    if (info?.pid === node.child.pid && info) {
      const response = await fetch(`http://${info.admin}/readyz`);
      if (response.ok) return info;
      missing = await response.text();
    }
    await delay(20);
  }
  throw new Error(`the node ended; it waited for ${missing}; its output: ${node.output}`);
}

async function lostLines(admin: string): Promise<number> {
  const metrics = await (await fetch(`http://${admin}/metrics`)).text();
  return Number(/^moldau_log_lost_lines_total (\d+)$/m.exec(metrics)?.[1]);
}

describe('combined node', () => {
  test('writes only private files, and closes the directories that were open', async () => {
    const port = await freePort();
    const [node, log, bucket] = ['node', 'log', 'bucket'].map((name) => path.join(directory, name)) as [
      string,
      string,
      string,
    ];
    for (const each of [node, log, bucket]) {
      mkdirSync(each);
      chmodSync(each, 0o755);
    }
    const server = new ServerProcess(
      alone({
        'controller.quorum.voters': `1@127.0.0.1:${port}`,
        listeners: `GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:${port}`,
        'metadata.log.dir': node,
        'remote.log.storage.system.enable': 'true',
        'remote.log.storage.url': pathToFileURL(bucket).href,
        'remote.log.storage.secrets': 'a-secret-of-the-bucket-with-enough-characters',
      }),
    );
    await untilReady(server, node);
    await server.kill();
    const names = readdirSync(directory, { recursive: true, encoding: 'utf8' });
    expect(names).toContain(path.join('node', 'metadata', 'CURRENT'));
    expect(names.filter((name) => (statSync(path.join(directory, name)).mode & 0o077) !== 0)).toEqual([]);
  });

  test('sets a damaged copy of the metadata aside, unless a data directory is missing', async () => {
    const port = await freePort();
    const settings = alone({
      'controller.quorum.voters': `1@127.0.0.1:${port}`,
      listeners: `GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:${port}`,
    });
    const file = (...names: string[]) => path.join(directory, ...names);
    const kept = () => readdirSync(directory).filter((name) => name.startsWith('metadata-damaged-'));
    const first = new ServerProcess(settings);
    await untilReady(first);
    await first.kill();
    const manifest = readFileSync(file('metadata', 'CURRENT'), 'utf8').trim();
    writeFileSync(file('metadata', manifest), 'torn');
    writeFileSync(file('node.json'), '');

    renameSync(file('log'), file('unmounted'));
    const refused = new ServerProcess(settings);
    expect(await refused.exited).toBe(1);
    expect(refused.output).toContain('check that all of log.dirs are mounted');
    expect(kept()).toEqual([]);

    renameSync(file('unmounted'), file('log'));
    rmSync(file('node.json'));
    const again = new ServerProcess(settings);
    await untilReady(again);
    await again.says('the copy of the metadata is damaged');
    expect(kept().map((name) => readFileSync(file(name, manifest), 'utf8'))).toEqual(['torn']);
  });

  test('serves its admin port, ends cleanly by SIGTERM, and starts again on its data', async () => {
    const controllerPort = await freePort();
    const settings = alone({
      'controller.quorum.voters': `1@127.0.0.1:${controllerPort}`,
      listeners: `GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:${controllerPort}`,
    });
    const first = new ServerProcess(settings);
    const info = await untilReady(first);
    expect(info).toMatchObject({ role: 'combined', id: 1, pid: first.child.pid });
    const metrics = await (await fetch(`http://${info.admin}/metrics`)).text();
    expect(metrics).toContain('process_start_time_seconds');
    first.child.kill('SIGTERM');
    expect(await first.exited).toBe(0);
    expect(await readNodeInfo(directory)).toBeUndefined();
    const second = new ServerProcess(settings);
    await untilReady(second);
    second.child.kill('SIGINT');
    expect(await second.exited).toBe(0);
  });

  test('answers Kafka clients at the address in node.json, and disconnects other clients', async () => {
    const controllerPort = await freePort();
    const node = new ServerProcess(
      alone({
        'controller.quorum.voters': `1@127.0.0.1:${controllerPort}`,
        listeners: `GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:${controllerPort},KAFKA://127.0.0.1:0`,
      }),
    );
    const info = await untilReady(node);
    // ApiVersions in version 0: size, key, version, correlation id 7, no client id.
    const response = await said(info.kafka, new Uint8Array([0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 7, 255, 255]), 60);
    expect([...response.subarray(4, 10)]).toEqual([0, 0, 0, 7, 0, 0]);
    expect(await said(info.kafka, Buffer.from('GET / HTTP/1.1\r\n\r\n'), Infinity)).toHaveLength(0);
    await node.says('the first bytes are those of an HTTP request');
    const metrics = await (await fetch(`http://${info.admin}/metrics`)).text();
    expect(metrics).toContain('kafka_network_requestmetrics_requests_total{request="ApiVersions"} 1');
    node.child.kill('SIGTERM');
    expect(await node.exited).toBe(0);
  });

  test('ignores SIGHUP, and still stops cleanly', async () => {
    const port = await freePort();
    const settings = alone({
      'controller.quorum.voters': `1@127.0.0.1:${port}`,
      listeners: `GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:${port}`,
    });
    const node = new ServerProcess(settings);
    await untilReady(node);
    node.child.kill('SIGHUP');
    await node.says('SIGHUP ignored');
    await untilReady(node);
    node.child.kill('SIGTERM');
    expect(await node.exited).toBe(0);
  });

  test('keeps running without a reader of its log, and counts the lost lines', async () => {
    const port = await freePort();
    const settings = alone({
      'controller.quorum.voters': `1@127.0.0.1:${port}`,
      listeners: `GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:${port}`,
    });
    const node = new ServerProcess(settings);
    const { admin } = await untilReady(node);
    expect(await lostLines(admin)).toBe(0);
    node.child.stderr?.destroy();
    node.child.kill('SIGHUP');
    while ((await lostLines(admin)) === 0) await delay(20);
    await untilReady(node);
    node.child.kill('SIGTERM');
    expect(await node.exited).toBe(0);
  });

  test.runIf(existsSync('/dev/full'))('keeps running with its log on a full disk', async () => {
    const port = await freePort();
    const settings = alone({
      'controller.quorum.voters': `1@127.0.0.1:${port}`,
      listeners: `GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:${port}`,
    });
    const full = openSync('/dev/full', 'w');
    const node = new ServerProcess(settings, { stderr: full });
    closeSync(full);
    const { admin } = await untilReady(node);
    expect(await lostLines(admin)).toBeGreaterThan(0);
    node.child.kill('SIGTERM');
    expect(await node.exited).toBe(0);
  });

  test('ends with a plain error at a level that it does not support', async () => {
    const port = await freePort();
    const settings = alone({
      'controller.quorum.voters': `1@127.0.0.1:${port}`,
      listeners: `GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:${port}`,
    });
    const node = new ServerProcess(settings);
    await untilReady(node);
    node.child.kill('SIGTERM');
    await node.exited;
    // No version has a higher level yet, so the sources play an older one.
    const features = new URL('../../metadata/src/features.ts', import.meta.url);
    const lower = `const all = await import("${features}"); all.SUPPORTED_FEATURES[0].maxLevel--; all.READABLE_FEATURES[0].maxLevel--`;
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('TEST_NODE_FILE', undefined);
    vi.stubEnv('NODE_OPTIONS', `--import=data:text/javascript,${encodeURIComponent(lower)}`);
    for (const rest of [
      {},
      { 'process.roles': 'broker', listeners: 'GRPC://127.0.0.1:0', 'controller.quorum.voters': `2@127.0.0.1:${port}` },
    ]) {
      const older = new ServerProcess({ ...settings, ...rest });
      expect(await older.exited).toBeGreaterThan(0);
      expect(older.output).toContain('which this version of Moldau does not support');
      expect(older.output).not.toMatch(/bug:|image-builder/);
    }
  });

  test('refuses connections before it runs out of descriptors for files', async () => {
    const port = await freePort();
    const settings = alone({
      'controller.quorum.voters': `1@127.0.0.1:${port}`,
      listeners: `GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:${port},KAFKA://127.0.0.1:0`,
    });
    const node = new ServerProcess(settings, { descriptorsMax: 512 });
    const { admin, grpc, kafka } = await untilReady(node);
    const leaked = [kafka, grpc].flatMap((address = '') =>
      Array.from({ length: 300 }, () => connect(Number(address.split(':')[1]), '127.0.0.1').resume()),
    );
    onTestFinished(() => {
      for (const socket of leaked) socket.destroy();
    });
    await Promise.all(leaked.map((socket) => new Promise((ended) => socket.on('connect', ended).on('error', ended))));
    const refusals = async (): Promise<number[]> => {
      const metrics = await (await fetch(`http://${admin}/metrics`)).text();
      const found = metrics.matchAll(/^moldau_node_connections_refused_total\{listener="(?:KAFKA|GRPC)"\} (\d+)$/gm);
      return [...found].map(([, count]) => Number(count));
    };
    while (Math.min(...(await refusals())) < 200) await delay(20);
    expect(await refusals()).toHaveLength(2);
    await node.says('the remaining file descriptors are reserved');
    expect(node.output).toMatch(/"setting":"max.connections","given":10000,"inForce":\d+,"descriptorsMax":512/);
    // A clean stop opens files.
    node.child.kill('SIGTERM');
    expect(await node.exited).toBe(0);
  });

  test('ends by SIGTERM while a thread waits for a disk, and says so in a log that is a file', async () => {
    const fifo = path.join(directory, 'metadata', 'CURRENT');
    mkdirSync(path.dirname(fifo));
    execFileSync('mkfifo', [fifo]);
    const logPath = path.join(directory, 'node.log');
    const log = openSync(logPath, 'w');
    const node = new ServerProcess(alone({ 'controlled.shutdown.timeout.ms': '1000' }), { stderr: log });
    closeSync(log);
    // This returns when the node has opened the other end, whose read then waits.
    await using _writer = await open(fifo, 'w');
    node.child.kill('SIGTERM');
    expect(await node.exited).toBe(1);
    expect(readFileSync(logPath, 'utf8')).toMatch(/metadata".*a disk does not answer.*\n.*stopped during the start/);
  });

  test('stops when the channel to its supervisor closes', async () => {
    const controllerPort = await freePort();
    const node = new ServerProcess(
      alone({
        'controller.quorum.voters': `1@127.0.0.1:${controllerPort}`,
        listeners: `GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:${controllerPort}`,
      }),
      { ipc: true },
    );
    await untilReady(node);
    node.child.disconnect();
    expect(await node.exited).toBe(0);
  });

  test('rejects a directory that another process uses', async () => {
    const port = await freePort();
    const settings = alone({
      'controller.quorum.voters': `1@127.0.0.1:${port}`,
      listeners: `GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:${port}`,
    });
    const first = new ServerProcess(settings);
    await untilReady(first);
    const second = new ServerProcess({ ...settings, listeners: 'GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:0' });
    expect(await second.exited).toBe(1);
    expect(second.output).toContain(directory);
    expect(second.output).toMatch(/in use|another process/);
  });

  test('rejects a directory of another cluster', async () => {
    const port = await freePort();
    const settings = alone({
      'controller.quorum.voters': `1@127.0.0.1:${port}`,
      listeners: `GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:${port}`,
    });
    const first = new ServerProcess(settings);
    await untilReady(first);
    first.child.kill('SIGTERM');
    await first.exited;
    const second = new ServerProcess({ ...settings, 'cluster.id': 'test-cluster-id-00000Q' });
    expect(await second.exited).toBe(1);
    expect(second.output).toContain(CLUSTER_ID);
    expect(second.output).toContain('test-cluster-id-00000Q');
  });

  test('reports an address in use', async () => {
    const server = createServer();
    server.listen({ host: '127.0.0.1', port: 0 });
    await once(server, 'listening');
    const address = server.address();
    const port = typeof address === 'object' ? address?.port : 0;
    const node = new ServerProcess(alone({ listeners: `GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:${port}` }));
    expect(await node.exited).toBe(1);
    expect(node.output).toContain(`cannot listen on 127.0.0.1:${port}: another process listens there`);
    server.close();
  });
});

describe('broker with a separate controller', () => {
  const dir = (name: string): string => path.join(directory, name);

  async function both(broker: Readonly<Record<string, string>>): Promise<[ServerProcess, ServerProcess]> {
    const port = await freePort();
    const voters = { 'cluster.id': CLUSTER_ID, 'controller.quorum.voters': `11@127.0.0.1:${port}` };
    const controller = new ServerProcess({
      ...voters,
      'process.roles': 'controller',
      'node.id': '11',
      listeners: `CONTROLLER://127.0.0.1:${port}`,
      'metadata.log.dir': dir('controller'),
      'default.replication.factor': '1',
    });
    const node = new ServerProcess({
      ...voters,
      'process.roles': 'broker',
      'node.id': '1',
      listeners: 'GRPC://127.0.0.1:0',
      'metadata.log.dir': dir('broker'),
      'log.dirs': dir('log'),
      ...broker,
    });
    await untilReady(node, dir('broker'));
    return [controller, node];
  }

  test('the broker stops cleanly without a controller for the handover of its leadership', async () => {
    // The handover waits for 60% of this time. The rest must be enough to close the logs on a busy machine.
    const [controller, broker] = await both({ 'controlled.shutdown.timeout.ms': '8000' });
    await controller.kill();
    broker.child.kill('SIGTERM');
    expect(await broker.exited).toBe(0);
    expect(broker.output).toContain('"clean":true');
  });

  test('a setting with another value in the cluster is logged', async () => {
    const [, broker] = await both({ 'num.partitions': '7', 'default.replication.factor': '1' });
    await broker.says('the cluster has its own value');
    expect(broker.output).toContain('"setting":"num.partitions","given":"7","inForce":"1"');
    expect(broker.output).not.toContain('"setting":"default.replication.factor"');
    broker.child.kill('SIGTERM');
    expect(await broker.exited).toBe(0);
  });
});

test('a new broker that waits for its controllers says so, and ends by SIGTERM', async () => {
  const { 'cluster.id': _, ...sets } = alone({
    'process.roles': 'broker',
    'controller.quorum.voters': '11@127.0.0.1:1',
    listeners: 'GRPC://127.0.0.1:0',
  });
  const broker = new ServerProcess(sets);
  await broker.says('waiting for the active controller');
  broker.child.kill('SIGTERM');
  expect(await broker.exited).toBe(0);
  expect(broker.output).toContain('stopped before it had found the cluster');
});

test('unknown setting: exit code 1, and the message has the most similar name', async () => {
  const node = new ServerProcess({ 'node.idd': '1' });
  expect(await node.exited).toBe(1);
  expect(node.output.split('\n')[0]).toBe(
    'moldau server: node.idd (--set) is not a setting of Moldau. Did you mean node.id?',
  );
});

/**
 * Returns a free port for a controller. The address of a voter must be known before the quorum starts, so port 0 is not
 * possible. The port is outside the range that the system also uses for outgoing connections.
 */
async function freePort(): Promise<number> {
  for (;;) {
    const port = randomInt(15_000, 32_000);
    const server = createServer();
    server.listen({ host: '127.0.0.1', port });
    const isFree = await once(server, 'listening').then(
      () => true,
      () => false,
    );
    await new Promise((resolve) => server.close(resolve));
    if (isFree) return port;
  }
}

/** Returns the response to these bytes: up to `bytesMax` bytes, or until the server disconnects. */
async function said(address: string | undefined, bytes: Uint8Array, bytesMax: number): Promise<Buffer> {
  const [host, port] = (address ?? '').split(':');
  const socket = connect({ host: host ?? '', port: Number(port) });
  socket.write(bytes);
  const chunks: Buffer[] = [];
  for await (const chunk of socket) {
    chunks.push(chunk as Buffer);
    if (Buffer.concat(chunks).length >= bytesMax) break;
  }
  socket.destroy();
  return Buffer.concat(chunks);
}
