import { existsSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import path from 'node:path';
import { freePort } from '@moldau/harness';
import { findFreePorts } from '@moldau/local-cluster';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import type { CommandProcess } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { START_TIMEOUT_MS } from '../support/until.ts';

/*
 * A node that cannot start prints the reason on its last line, ends with exit code 1, and changes neither running nodes
 * nor directories.
 */

const nodes = new LoneNodes();
const ports = { ours: 0, theirs: 0 };
let ours: CommandProcess;

const controllersOf = (port: number, id = 1): string => `${id}@127.0.0.1:${port}`;

/** Configuration of a broker in the cluster whose controller has this port. */
const broker = (name: string, controllerPort: number): Readonly<Record<string, string>> => ({
  'process.roles': 'broker',
  'node.id': '5',
  'controller.quorum.voters': controllersOf(controllerPort),
  listeners: 'GRPC://127.0.0.1:0',
  'log.dirs': path.join(nodes.root, name, 'log'),
});

/** Waits for the failed start and returns the last line of its output. */
async function rejected(command: CommandProcess): Promise<string> {
  expect(await command.ended).toBe(1);
  expect(command.out).toBe('');
  return command.err.trimEnd().split('\n').at(-1) ?? '';
}

beforeAll(async () => {
  ports.ours = await freePort();
  ports.theirs = await freePort();
  ours = nodes.start('ours', combined(ports.ours, path.join(nodes.root, 'ours')));
  const theirs = nodes.start('theirs', combined(ports.theirs, path.join(nodes.root, 'theirs')));
  await Promise.all([nodes.untilReady('ours', ours), nodes.untilReady('theirs', theirs)]);
}, START_TIMEOUT_MS);
afterAll(() => nodes.close());

describe('settings', () => {
  const settings = { ...broker('wrong', 1), 'log.dirs': 'elsewhere' };

  test('an unknown setting: the error has the file, the line and the most similar name', async () => {
    const command = nodes.start('wrong', { ...settings, 'log.segment.byte': '5000' });
    expect(await rejected(command)).toMatch(
      /^error: log\.segment\.byte \(.*node\.properties:7\) is not a setting of Moldau\. Did you mean log\.segment\.bytes\?$/,
    );
  });

  test.each([
    ['log.level=loud', 'log.level (--set) must be one of debug, info, warn, error, not "loud"'],
    ['node.id=-1', 'node.id (--set) must be a whole number from 0 to '],
    ['node.id', '--set needs name=value, not "node.id"'],
    ['process.roles=king', 'process.roles (--set) must be a list of '],
    ['controller.quorum.voters=1@nowhere', 'controller.quorum.voters'],
    ['listeners=CONTROLLER://127.0.0.1:0', 'listeners has no GRPC://host:port: a broker needs it'],
    ['listeners=GRPC://0.0.0.0:0', 'advertised.listeners must have an address for GRPC'],
    ['admin.listener=192.0.2.1:0', 'can be reached from other machines, and the listener ADMIN has no TLS'],
    ['cluster.id=short', 'cluster.id must be 16 random bytes as 22 characters of URL-safe base64'],
  ])('an invalid value: --set %s', async (set, message) => {
    const command = nodes.start('wrong', settings, ['--set', set]);
    await rejected(command);
    expect(command.err).toContain(message);
  });

  test('all errors are reported together', async () => {
    const command = nodes.start('wrong', settings, ['--set', 'log.level=loud', '--set', 'nope=1']);
    await rejected(command);
    expect(command.err).toContain('log.level (--set) must be one of');
    expect(command.err).toContain('nope (--set) is not a setting of Moldau');
  });
});

describe('address in use', () => {
  const blockers: Server[] = [];
  afterEach(() => {
    for (const blocker of blockers.splice(0)) blocker.close();
  });

  async function take(port: number): Promise<number> {
    const blocker = createServer();
    blockers.push(blocker);
    await new Promise<void>((resolve) => blocker.listen({ host: '127.0.0.1', port }, resolve));
    return port;
  }

  test.each([
    ['listeners', 'GRPC://127.0.0.1:'],
    ['admin.listener', '127.0.0.1:'],
  ])('server: the error has the address of %s', async (setting, prefix) => {
    const port = await take(await freePort());
    const command = nodes.start('blocked', { ...broker('blocked', ports.ours), [setting]: `${prefix}${port}` });
    const line = await rejected(command);
    expect(line).toContain(`127.0.0.1:${port}`);
    expect(line).toMatch(/another process/);
    expect(line).toMatch(/choose another port|Choose another port|stop it/i);
  });

  test('dev up: the error has the port and its use, and the directory is not created', async () => {
    // The other ports are free, so that the error has only this one.
    const [port = 0, ...others] = await findFreePorts(8);
    await take(port);
    const data = path.join(nodes.root, 'dev');
    const argv = ['dev', 'up', '--data', data, '--brokers', '1', '--controllers', '1', '--no-example', '--no-console'];
    const command = nodes.run([...argv, '--port', String(port), '--kafka-ports', String(others.at(-1))]);
    expect(await rejected(command)).toBe(
      '  try: stop it, or take other ports: npx moldau dev up --port 29000 --data DIR (--kafka-ports for Kafka’s alone)',
    );
    expect(command.err).toContain(`error: another process listens on ${port} (gRPC of broker-1)\n`);
    expect(existsSync(data)).toBe(false);
  });
});

describe('directory', () => {
  test('of a running node', async () => {
    const file = path.join(nodes.root, 'ours', 'node.properties');
    const free = 'GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:0';
    const second = nodes.run(['server', '--config', file, '--set', `listeners=${free}`]);
    const line = await rejected(second);
    expect(line).toContain(path.join(nodes.root, 'ours'));
    expect(line).toMatch(/in use|another process/);
    expect(ours.child.exitCode).toBe(null);
  });

  test('of another cluster: a broker refuses the controllers, and is rejected by its own directory', async () => {
    const name = 'wanderer';
    const first = nodes.start(name, broker(name, ports.ours));
    await nodes.untilReady(name, first);
    first.child.kill('SIGTERM');
    expect(await first.ended).toBe(0);

    const abroad = nodes.start(name, broker(name, ports.theirs));
    // It stays up: these controllers may be its own, after the loss of their disks.
    await vi.waitFor(() => expect(abroad.err).toMatch(/refuses the quorum/), START_TIMEOUT_MS);
    expect(abroad.err).toMatch(/Check controller.quorum.voters; .* `moldau cluster quorum recover --config FILE`/);
    abroad.child.kill('SIGTERM');
    expect(await abroad.ended).toBe(0);
    const named = nodes.start(name, { ...broker(name, ports.theirs), 'cluster.id': 'test-cluster-id-00000A' });
    expect(await rejected(named)).toMatch(
      /holds metadata of cluster \S{22}, but this broker belongs to cluster test-cluster-id-00000A: use another directory$/,
    );

    const renamed = nodes.start(name, { ...broker(name, ports.ours), 'node.id': '6' });
    expect(await rejected(renamed)).toMatch(/log belongs to node 5, this is node 6/);

    const home = nodes.start(name, broker(name, ports.ours));
    await nodes.untilReady(name, home);
    expect(home.err).toContain('"verdict":"clean"');
  });

  test('of another cluster: a controller is rejected', async () => {
    const name = 'judge';
    const port = await freePort();
    const controller = {
      'process.roles': 'controller',
      'node.id': '11',
      'controller.quorum.voters': controllersOf(port, 11),
      listeners: `CONTROLLER://127.0.0.1:${port}`,
    };
    const first = nodes.start(name, controller);
    await nodes.untilReady(name, first);
    first.child.kill('SIGTERM');
    expect(await first.ended).toBe(0);
    const abroad = nodes.start(name, { ...controller, 'cluster.id': 'test-cluster-id-00000A' });
    expect(await rejected(abroad)).toMatch(
      /quorum belongs to cluster \S{22}, this node is configured for cluster test-cluster-id-00000A: correct cluster\.id or the directory$/,
    );
    const renamed = nodes.start(name, {
      ...controller,
      'node.id': '12',
      'controller.quorum.voters': controllersOf(port, 12),
    });
    expect(await rejected(renamed)).toMatch(/11.*12|12.*11/);
    await nodes.untilReady(name, nodes.start(name, controller));
  });
});
