/** A unit of shards as real processes, with the commands of docs/guide/sizing.md and kcat as the client. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import path from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { initAuthority, lockedNodeSettings } from '@moldau/cli/authority';
import { freePort } from '@moldau/harness';
import { TlsDialer } from '@moldau/host';
import { httpRequest } from '@moldau/host/http';
import { HOST } from '@moldau/local-cluster';
import { readNodeInfo } from '@moldau/server';
import { NIGHTLY } from '@moldau/sim-host/test-tier';
import { describe, expect, onTestFinished, test } from 'vitest';
import { installKcat, kcatIn } from '../interop/install.ts';
import { type CommandProcess, envelopeOf, moldau, type Said } from '../support/command.ts';
import { required } from '../support/installed.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

const installed = await installKcat();
const SLOW = { timeout: START_TIMEOUT_MS };
const PORT_STEP = 4;

/** A node with both roles. From `port` on it has the ports of GRPC, KAFKA, CONTROLLER and the admin port. */
class Unit {
  readonly nodes = new LoneNodes();
  readonly directory = path.join(this.nodes.root, 'unit');
  readonly port: number;
  readonly settings: Record<string, string>;

  constructor(port: number) {
    this.port = port;
    this.settings = {
      ...combined(port + 2, this.directory),
      listeners: `GRPC://${HOST}:${port},KAFKA://${HOST}:${port + 1},CONTROLLER://${HOST}:${port + 2}`,
      'admin.listener': `${HOST}:${port + 3}`,
      'broker.shard.port.step': String(PORT_STEP),
    };
    onTestFinished(() => this.nodes.close());
  }

  start(shards: number): CommandProcess {
    return this.nodes.start('unit', this.settings, ['--shards', String(shards)]);
  }

  async ready(shards: number): Promise<CommandProcess> {
    const command = this.start(shards);
    await this.nodes.untilReady('unit', command);
    return command;
  }

  async refusal(shards: number): Promise<string> {
    const command = this.start(shards);
    expect(await command.ended, command.err).toBe(1);
    return command.err;
  }

  /** Returns the status and the body of a page of the admin port. */
  async page(url: string): Promise<string> {
    const response = await fetch(`http://${HOST}:${this.port + 3}${url}`);
    return `${response.status} ${await response.text()}`;
  }

  async signalSecondShard(signal: NodeJS.Signals): Promise<void> {
    const pid = (await readNodeInfo(path.join(this.directory, 'unit-shard-10001')))?.shardPid;
    if (pid === undefined) throw new Error('the second shard has no node.json');
    process.kill(pid, signal);
  }

  async moldau(line: string): Promise<Said> {
    const said = await moldau(['-b', `${HOST}:${this.port}`, ...line.split(' ')]);
    expect(said.code, said.err).toBe(0);
    return said;
  }

  async kcat(line: string, input: readonly string[] = []): Promise<string[]> {
    const { program, env } = kcatIn(required(installed));
    const argv = ['-b', `${HOST}:${this.port + 1}`, '-t', 'orders', ...line.split(' ')];
    const running = promisify(execFile)(program, argv, { env: { ...process.env, ...env }, ...SLOW });
    running.child.stdin?.end(input.length > 0 ? input.join('\n') : undefined);
    return (await running).stdout.split('\n').slice(0, -1);
  }
}

const newUnit = async (): Promise<Unit> => new Unit(await freePort(2 * PORT_STEP));

async function stop(command: CommandProcess): Promise<void> {
  command.child.kill('SIGTERM');
  expect(await command.ended, command.err).toBe(0);
}

test(
  'shards: a broker grows, survives the kill of a shard and of the unit, and shrinks, with all records',
  SLOW,
  async ({ skip }) => {
    skip(installed.missing !== undefined, installed.missing);
    const unit = await newUnit();
    unit.settings['log.dirs'] = `${unit.directory}/a,${unit.directory}/b`;
    const acknowledged: string[] = [];
    const produce = async (): Promise<void> => {
      const records = Array.from({ length: 500 }, (_, index) => `${acknowledged.length + index}:order`);
      await unit.kcat('-P -K: -X enable.idempotence=true -X batch.num.messages=10', records);
      acknowledged.push(...records);
    };
    const expectAllRecords = async (): Promise<void> =>
      expect((await unit.kcat('-C -K: -e -X fetch.wait.max.ms=20')).sort()).toEqual(acknowledged.toSorted());

    const alone = await unit.ready(1);
    expect(await readNodeInfo(unit.directory)).not.toHaveProperty('shardPid');
    await unit.moldau('topic create orders --partitions 4');
    await produce();
    await stop(alone);

    const grown = await unit.ready(2);
    await unit.moldau('cluster balance --yes --measure 100ms');
    const listed = await unit.kcat('-L');
    expect(listed.join()).toContain(`broker 10001 at ${HOST}:${unit.port + 1 + PORT_STEP}`);
    expect(listed.filter((line) => line.includes('leader 10001'))).toHaveLength(2);
    await produce();

    // A shard starts again with the settings that the unit has read.
    writeFileSync(path.join(unit.directory, 'node.properties'), 'half an edit');
    await Promise.all([produce(), unit.signalSecondShard('SIGKILL')]);
    await grown.untilSaid(/ended with SIGKILL/);
    await until('the shard is back', async () => (await unit.page('/readyz?in-sync')) === '200 ready\n');
    const metrics = await unit.page('/metrics');
    expect(metrics).toContain('moldau_shard_restarts_total{node_id="10001",shard="1"} 1\n');
    expect(metrics).toContain(`# TYPE moldau_node_info gauge
moldau_node_info{node_id="1",roles="broker,controller",shard="0"} 1
moldau_node_info{node_id="10001",roles="broker",shard="1"} 1\n`);
    expect(await unit.page('/version')).toMatch(/^200 moldau \d.*metadata.version \d+/s);
    expect(await unit.page('/may-stop?wait=30')).toMatch(/^200 .*may stop within/s);
    grown.child.kill('SIGHUP');
    await grown.untilSaid(/"node":10001.*SIGHUP ignored/);

    await produce();
    // This waits until the output is closed, so until the shards have ended too.
    await grown.kill();
    expect(await unit.refusal(1)).toContain('still have replicas: broker 10001. Start with broker.shards=2');
    const again = await unit.ready(2);
    await expectAllRecords();

    const removal = unit.nodes.run(['-b', `${HOST}:${unit.port}`, 'broker', 'remove', '10001', '--yes']);
    await removal.untilSaid(/empty: stop/);
    await removal.kill();
    await stop(again);
    const shrunk = await unit.ready(1);
    expect(shrunk.err).toContain('an empty shard no longer runs');
    await unit.moldau('broker remove 10001 --yes');
    expect(envelopeOf(await unit.moldau('broker list -o json')).items).toHaveLength(1);
    await expectAllRecords();
  },
);

test('shards: a disk is drained or replaced for all shards', SLOW, async () => {
  const unit = await newUnit();
  const disk = (name: string): string => path.join(unit.directory, name);
  const wipe = (name: string): void => {
    rmSync(disk(name), { recursive: true });
    mkdirSync(disk(name));
  };
  const directories = async (): Promise<unknown> => envelopeOf(await unit.moldau('broker directories 1 -o json')).items;
  const ofBothShards = (...each: object[]): object[] => [...each, ...each];
  unit.settings['log.dirs'] = ['a', 'b', 'c'].map(disk).join();
  const first = await unit.ready(2);
  await unit.moldau('topic create orders --partitions 6');
  const drained = await unit.moldau(`broker drain-directory 1 ${disk('c')} --yes -o json`);
  expect(envelopeOf(drained).items).toHaveLength(2);
  expect(await directories()).toMatchObject(ofBothShards({}, {}, { drained: true, replicas: 0 }));
  const removal = await moldau(['-b', `${HOST}:${unit.port}`, 'broker', 'remove', '1', '--yes']);
  expect(removal).toMatchObject({ code: 2, err: expect.stringContaining('broker 10001 would go offline') });
  await stop(first);

  unit.settings['log.dirs'] = ['a', 'b'].map(disk).join();
  wipe('b');
  const second = unit.start(2);
  await expect.poll(directories, SLOW).toMatchObject(ofBothShards({}, { problem: expect.stringMatching(/./) }));
  await unit.moldau(`broker replace-directory 1 ${disk('b')} --yes`);
  const online = ofBothShards({ problem: '' }, { problem: '' });
  await expect.poll(directories, SLOW).toMatchObject(online);
  await stop(second);

  wipe('a');
  await unit.moldau(`broker replace-directory 1 ${disk('a')} --yes --config ${unit.directory}/node.properties`);
  await unit.ready(2);
  expect(await directories()).toMatchObject(online);
});

test('shards: a shard whose port is taken ends the unit, without a restart', SLOW, async () => {
  const unit = await newUnit();
  await using other = createServer().listen(unit.port + PORT_STEP, HOST);
  await once(other, 'listening');
  const said = await unit.refusal(2);
  expect(said).toMatch(new RegExp(`shard 1 \\(broker 10001\\): .*${unit.port + PORT_STEP}`));
  expect(said).not.toContain('starts again');
});

describe('rare cases', NIGHTLY, () => {
  test('shards: a new shard does not take the id of a broker that is down', SLOW, async () => {
    const unit = await newUnit();
    const first = await unit.ready(1);
    const other = unit.nodes.start('other', {
      ...combined(unit.port + 2, path.join(unit.nodes.root, 'other')),
      'process.roles': 'broker',
      'node.id': '10001',
      listeners: `GRPC://${HOST}:0`,
    });
    await unit.nodes.untilReady('other', other);
    await stop(other);
    await stop(first);
    expect(await unit.refusal(2)).toContain('another broker of the cluster has this id');
    expect(existsSync(path.join(unit.directory, 'unit-shard-10001'))).toBe(false);
  });

  test('shards: one that hangs fails the probes, and a second signal ends it', SLOW, async () => {
    const unit = await newUnit();
    const command = await unit.ready(2);
    await unit.signalSecondShard('SIGSTOP');
    try {
      await until(
        'the unit is not ready',
        async () => (await unit.page('/readyz')).includes('shard 1 (broker 10001) process: does not answer'),
        { pollMs: 200 },
      );
      expect(await unit.page('/livez')).toMatch(/^503 /);
      expect(await unit.page('/metrics')).toContain('shard="0"} 1\nmoldau_shard_up{node_id="10001",shard="1"} 0\n');
    } finally {
      await until('the supervisor has ended', () => !command.child.kill('SIGTERM'), { pollMs: 200 });
    }
    expect(await command.ended).toBe(143);
  });

  test('shards: the lost directory of a stopped shard is replaced with the settings of the unit', SLOW, async () => {
    const unit = await newUnit();
    await stop(await unit.ready(2));
    const lost = path.join(unit.directory, 'log/unit-shard-10001');
    rmSync(lost, { recursive: true });
    expect(await unit.refusal(2)).toContain(`replace-directory 10001 ${lost}`);
    await unit.moldau(`broker replace-directory 10001 ${lost} --yes --config ${unit.directory}/node.properties`);
    await unit.ready(2);
  });

  test("shards: they share the node's certificate and bucket, and the admin port stays locked", SLOW, async () => {
    const unit = await newUnit();
    const [directory, bucket] = [path.join(unit.nodes.root, 'security'), path.join(unit.nodes.root, 'bucket')];
    await initAuthority({ directory });
    mkdirSync(bucket);
    const admin = `https://${HOST}:${unit.port + 3}`;
    Object.assign(unit.settings, Object.fromEntries(lockedNodeSettings(path.join(directory, 'nodes/localhost'))), {
      'admin.listener': admin,
      'remote.log.storage.system.enable': 'true',
      'remote.log.storage.url': pathToFileURL(bucket).href,
      'remote.log.storage.secrets': 's'.repeat(32),
      'remote.log.manager.task.interval.ms': '200',
    });
    const command = unit.start(2);
    await command.untilSaid(/unit is starting/);
    const read = (file: string): string => readFileSync(path.join(directory, file), 'utf8');
    const get = (url: string, keys = {}): ReturnType<typeof httpRequest> =>
      httpRequest(new URL(url, admin), {
        dialer: TlsDialer.of({ ca: read('ca.pem'), ...keys }),
        newConnection: true,
        timeoutMs: 30_000,
        responseBytesMax: 2 ** 24,
      });
    await until('the unit is ready', async () => (await get('/readyz')).status === 200, { pollMs: 200 });
    expect((await get('/metrics')).status).toBe(403);
    const login = ['--command-config', path.join(directory, 'users/admin/client.properties')];
    await unit.moldau(`${login.join(' ')} topic create orders --partitions 2 -c remote.storage.enable=true`);
    for (const partition of ['0', '1']) {
      const argv = ['-b', `${HOST}:${unit.port}`, ...login, 'produce', 'orders', '--partition', partition];
      expect(await moldau(argv, { stdin: 'order\n' })).toMatchObject({ code: 0 });
    }
    const pem = read('users/admin/keystore.pem');
    const uploads = async (): Promise<unknown> =>
      String((await get('/metrics', { cert: pem, key: pem })).body).match(
        /^\w+_remotecopybytes_total\{.*shard="\d"\} [1-9]/gm,
      );
    await expect.poll(uploads, { interval: 200, timeout: 60_000 }).toHaveLength(2);
    await stop(command);
  });
});

test(
  'shards: a start kills a frozen shard, but only if its supervisor is gone and it is that shard',
  SLOW,
  async () => {
    const unit = await newUnit();
    const first = await unit.ready(2);
    const file = path.join(unit.directory, 'unit-shard-10001', 'node.json');
    const info = JSON.parse(readFileSync(file, 'utf8'));
    const isFrozen = (): boolean =>
      existsSync(`/proc/${info.shardPid}`) &&
      /^State:\s+T/m.test(readFileSync(`/proc/${info.shardPid}/status`, 'utf8'));
    await unit.signalSecondShard('SIGSTOP');
    try {
      expect(await unit.refusal(1)).not.toContain('outlived');
      process.kill(info.pid, 'SIGKILL');
      // This is how the file looks when another process has got the pid.
      writeFileSync(file, JSON.stringify({ ...info, shardRunId: crypto.randomUUID() }));
      await unit.refusal(1);
      expect(isFrozen()).toBe(true);

      writeFileSync(file, JSON.stringify(info));
      const again = await unit.ready(2);
      await again.untilSaid(/outlived its supervisor/);
      await first.ended;
    } finally {
      if (isFrozen()) process.kill(info.shardPid, 'SIGKILL');
    }
  },
);
