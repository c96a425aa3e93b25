import { readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { DOWNLOADS } from '@moldau/harness';
import { DockerComposeEnvironment, GenericContainer, type StartedTestContainer, Wait } from 'testcontainers';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { writeNodeWrapper } from '../../platforms/arm64.ts';
import { NIGHTLY } from '../../support/tier.ts';
import { until } from '../../support/until.ts';
import { docker, OWN_LABEL } from './engine.ts';
import { buildImage, IMAGE } from './image.ts';
import type { Sandbox } from './sandbox.ts';
import { ROOT } from './site.ts';

const ALONE = {
  MOLDAU_PROCESS_ROLES: 'broker,controller',
  MOLDAU_NODE_ID: '1',
  MOLDAU_CONTROLLER_QUORUM_VOTERS: '1@127.0.0.1:19090',
  MOLDAU_LISTENERS: 'GRPC://127.0.0.1:19100,CONTROLLER://127.0.0.1:19090',
  MOLDAU_ADMIN_LISTENER: '127.0.0.1:19644',
  MOLDAU_METADATA_LOG_DIR: '/var/lib/moldau',
  MOLDAU_LOG_DIRS: '/var/lib/moldau/log',
};
/** What the image adds to its base. More means that something has slipped in. */
const ADDED_BYTES_MAX = 40e6;
/** The build installs packages from the registry and copies thousands of files. */
const BUILD_MS_MAX = 600_000;
/** Enough for the download of the emulator, and for programs that it runs many times more slowly. */
const EMULATED_MS_MAX = 900_000;

/** The image, and the Compose file as users get it. */
export function imageTests(sandbox: Sandbox): void {
  const figures: string[] = [];
  const timed = async <Result>(what: string, work: () => Promise<Result>): Promise<Result> => {
    const startMs = performance.now();
    const result = await work();
    figures.push(`${what}: ${((performance.now() - startMs) / 1000).toFixed(1)} s`);
    return result;
  };
  beforeAll(() => timed('build of base and image', buildImage), BUILD_MS_MAX);
  afterAll(() => void process.stdout.write(`\n${figures.join('\n')}\n`));

  test('it adds little to its base', async () => {
    const sizes = await docker(['inspect', '--format={{.Size}}', IMAGE, `${IMAGE}-base`]);
    const [bytes = 0, baseBytes = 0] = sizes.split('\n').map(Number);
    figures.push(`size: ${(bytes / 1e6).toFixed(0)} MB, of which the base has ${(baseBytes / 1e6).toFixed(0)} MB`);
    expect(bytes - baseBytes).toBeLessThan(ADDED_BYTES_MAX);
  });

  test('a node runs without privileges, reaps orphans, and stops cleanly on SIGTERM', async () => {
    const node = await new LockedContainer(IMAGE)
      .withEnvironment(ALONE)
      .withLabels({ [OWN_LABEL]: '' })
      .withWaitStrategy(Wait.forSuccessfulCommand('node /opt/moldau/health.mjs'))
      .start();
    onTestFinished(async () => void (await node.stop()));
    const { pid, startedAt } = JSON.parse(await shell(node, 'cat node.json'));
    const sinceMs = Date.parse(
      await docker(['inspect', '--format={{.State.StartedAt}}', node.getId()]).then((time) => time.trim()),
    );
    figures.push(
      `from the start of a container until its node listens: ${((startedAt - sinceMs) / 1000).toFixed(1)} s`,
    );

    expect(await shell(node, `cat /proc/${pid}/status`)).toMatch(
      /^PPid:\t1$[\s\S]*^Uid:\t10001\t[\s\S]*^Gid:\t10001\t/m,
    );
    const { servingEnvironment } = await import(path.join(ROOT, 'scripts/start/start.mjs'));
    const serving = Object.entries(servingEnvironment({})).map((entry) => entry.join('='));
    expect((await shell(node, `cat /proc/${pid}/environ`)).split('\0')).toEqual(expect.arrayContaining(serving));

    const orphan = (await shell(node, 'sleep 0.1 >/dev/null 2>&1 & echo $!')).trim();
    await until('the orphan is reaped', async () => (await node.exec(['ls', `/proc/${orphan}`])).exitCode !== 0);

    await timed('stop', () => docker(['stop', node.getId()]));
    expect(await docker(['inspect', '--format={{.State.ExitCode}}', node.getId()])).toBe('0\n');
  });

  test('its health check fails without a node, and says why', async () => {
    const check = docker(['run', '--rm', '--network=none', '--entrypoint=node', IMAGE, '/opt/moldau/health.mjs']);
    await expect(check).rejects.toThrow(/ended with 1:\nno response from .*MOLDAU_ADMIN_LISTENER/);
  });

  test('it has every package that the command imports', async () => {
    const { dependencies } = JSON.parse(readFileSync(path.join(ROOT, 'package.json'), 'utf8'));
    // reflect-metadata must be loaded before the package that needs it.
    const names = JSON.stringify(['reflect-metadata', ...Object.keys(dependencies)]);
    const script = `for (const name of ${names}) await import(name); console.log('loaded')`;
    const options = ['--rm', '--network=none', '--workdir=/opt/moldau', '--entrypoint=node'];
    expect(await docker(['run', ...options, IMAGE, '--input-type=module', '--eval', script])).toBe('loaded\n');
  });

  arm64Test(sandbox);

  test('with the Compose file, the host produces and uses a queue, and a container consumes', async () => {
    const environment = await timed('compose up, until all nodes are healthy', () =>
      new DockerComposeEnvironment(ROOT, 'deploy/compose.yaml')
        .withEnvironment({ MOLDAU_IMAGE: IMAGE })
        .withDefaultWaitStrategy(Wait.forHealthCheck())
        .up(),
    );
    onTestFinished(async () => void (await environment.down({ removeVolumes: true, timeout: 1000 })));
    const onHost = [process.execPath, path.join(ROOT, 'lib/moldau.js'), '-b', 'kafka://localhost:9092'];
    await timed('topic create from the host', () =>
      sandbox.run([...onHost, 'topic', 'create', 'greetings', '-p', '3']),
    );
    await timed('produce from the host', () => sandbox.run([...onHost, 'produce', 'greetings'], 'hello\n'));
    const beside = environment.getContainer('controller-11-1');
    for (const address of ['broker-1:19100', 'broker-2:19100', 'broker-3:19100', 'kafka://broker-2:9092']) {
      const consume = `moldau -b ${address} consume greetings --until-end`;
      expect(await timed(`consume in the network from ${address}`, () => shell(beside, consume))).toBe('hello\n');
    }

    for (const address of ['localhost:19101', 'localhost:19102']) {
      expect(await sandbox.run([...onHost.with(-1, address), 'consume', 'greetings', '--until-end'])).toBe('hello\n');
    }

    // A job in each partition needs the gRPC address of each broker.
    const jobs = `const { createClient, defineQueue, string } = require(process.argv[1]);
      const client = createClient({ bootstrap: ['localhost:19100'] });
      const mails = defineQueue('mails', { value: string(), partitions: 3 });
      const open = new Set('abcdefghijkl');
      client.worker(mails, {}, ({ value }) => {
        if (open.delete(value) && open.size === 0) process.stdout.write('done', () => process.exit());
      });
      for (const id of open) client.queue(mails).send(id, { id });`;
    const program = [process.execPath, '-e', jobs, path.join(ROOT, 'lib/client.js')];
    expect(await timed('jobs from the host', () => sandbox.run(program))).toContain('done');

    const inConsole = (url: string): Promise<string> =>
      sandbox.run([
        process.execPath,
        '-e',
        `fetch('http://127.0.0.1:8080${url}').then((r) => r.text()).then(console.log)`,
      ]);
    expect(await inConsole('/')).toContain('<title>Moldau</title>');
    expect(await inConsole('/api/v3/clusters/-/topic-summaries')).toContain('"topic_name":"greetings"');
    expect(JSON.parse(await inConsole('/api/registry/subjects'))).toEqual([]);

    await shell(beside, 'moldau broker may-stop 2 --wait');
    const relayed = environment.getContainer('broker-2-1').getId();
    await docker(['stop', relayed]);
    expect(await docker(['inspect', '--format={{.State.ExitCode}}', relayed])).toBe('0\n');
    await docker(['start', relayed]);
    expect(await shell(beside, 'moldau -b broker-2:19100 --timeout 1m topic list')).toContain('greetings');
  });
}

/** The image for arm64 has the same /opt/moldau. So this replaces only Node, by that for arm64 under qemu-user. */
function arm64Test(sandbox: Sandbox): void {
  test('on arm64 its native packages load, and a node stores a record', {
    ...NIGHTLY,
    timeout: EMULATED_MS_MAX,
  }, async () => {
    const wrapper = path.join(sandbox.directory, 'arm64');
    await writeNodeWrapper(wrapper);
    const node = await new LockedContainer(IMAGE)
      .withBindMounts([
        ...[DOWNLOADS, wrapper].map((folder) => ({ source: folder, target: folder, mode: 'ro' as const })),
        { source: path.join(wrapper, 'node'), target: '/usr/local/bin/node', mode: 'ro' },
      ])
      .withEnvironment(ALONE)
      .withLabels({ [OWN_LABEL]: '' })
      // An emulated health check would take most of the processor.
      .withHealthCheck({ test: ['CMD-SHELL', 'test -e node.json'], interval: 1000, startPeriod: EMULATED_MS_MAX })
      .withWaitStrategy(Wait.forHealthCheck())
      .withStartupTimeout(EMULATED_MS_MAX)
      .start();
    onTestFinished(async () => void (await node.stop()));
    const moldau = 'moldau -b 127.0.0.1:19100 --timeout 2m';
    await shell(node, `${moldau} topic create greetings -p 1 -r 1 && echo hello | ${moldau} produce greetings`);
    expect(await shell(node, `${moldau} consume greetings --until-end`)).toBe('hello\n');
    const { pid } = JSON.parse(await shell(node, 'cat node.json'));
    const mapped = await shell(node, `cat /proc/${pid}/maps`);
    for (const binary of ['crc32.linux-arm64-gnu.node', 'linux-arm64/classic-level']) expect(mapped).toContain(binary);
  });
}

/** Has a read-only root without even a /tmp, no capabilities and no network. */
class LockedContainer extends GenericContainer {
  constructor(image: string) {
    super(image);
    this.hostConfig.ReadonlyRootfs = true;
    this.withDroppedCapabilities('ALL').withNetworkMode('none');
  }
}

async function shell(container: StartedTestContainer, script: string): Promise<string> {
  const { exitCode, stdout, output } = await container.exec(['sh', '-c', script]);
  expect(exitCode, output).toBe(0);
  return stdout;
}
