/**
 * One scenario on each platform that Linux x64 can imitate. The tests of a local cluster build on each other. The file runs
 * alone, because an emulated cluster needs all cores to start in time.
 */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { createClient } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { needsSystem } from '@moldau/sim-host/test-platform';
import { afterAll, beforeEach, describe, expect, test } from 'vitest';
import { packCheckout } from '../support/checkout.ts';
import { sampled } from '../support/tier.ts';
import { until } from '../support/until.ts';
import type { Running } from '../support/user-program.ts';
import { arm64Machine } from './arm64.ts';
import { crlfCloneMachine } from './crlf-clone.ts';
import { exfatMachine } from './exfat.ts';
import { type Machine, PROGRAMS, ROOT, type Setup } from './machine.ts';
import { windowsMachine } from './windows.ts';

interface Platform {
  readonly name: string;
  readonly create: (setup: Setup) => Promise<Machine>;
  /** The output of programs/system.ts. */
  readonly system: string;
  readonly needsMount?: boolean;
  /** The tests of the disk that the imitation cannot pass. */
  readonly diskGaps?: readonly string[];
}

const PLATFORMS: readonly Platform[] = [
  { name: 'arm64', create: arm64Machine, system: 'linux arm64, case matters' },
  { name: 'Windows', create: windowsMachine, system: 'win32 x64, case ignored' },
  { name: 'CRLF clone', create: crlfCloneMachine, system: 'linux x64, case matters' },
  {
    name: 'exFAT',
    create: exfatMachine,
    system: 'linux x64, case ignored',
    needsMount: true,
    // FUSE keeps such a file under a hidden name, which a listing shows.
    diskGaps: ['a removed file stays readable through its open handle'],
  },
];

/** Enough for the downloads of a bare machine, and for an emulator. */
const TIMEOUT_MS = 600_000;
const BROKERS = ['broker-1', 'broker-2', 'broker-3'];
const NODES = [...BROKERS, 'controller-11', 'controller-12', 'controller-13'];
const PORT_COUNT = 2 * NODES.length + BROKERS.length;
/** Names that differ only in case, and one that Windows reserves for a device. */
const AWKWARD_TOPICS = ['Orders', 'orders', 'nul'];
/** The example would take the name `orders`. */
const NODES_ONLY = '--no-example --no-console';
const README = readFileSync(path.join(ROOT, 'README.md'), 'utf8');
const CAN_MOUNT = process.getuid?.() === 0 && ['/dev/fuse', '/dev/loop-control'].every(existsSync);

const scratch = mkdtempSync(path.join(tmpdir(), 'moldau-platforms-'));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

let packing: Promise<string[]> | undefined;
function packed(): Promise<string[]> {
  packing ??= packCheckout(path.join(scratch, 'packages'));
  return packing;
}

const RUNNING = sampled(PLATFORMS, 0, { isCostly: true });

describe.each(RUNNING)('$name', { timeout: TIMEOUT_MS }, ({ create, system, needsMount = false, diskGaps = [] }) => {
  const stack = new AsyncDisposableStack();
  let creating: Promise<Machine> | undefined;
  let machine: Machine;

  beforeEach(async (context) => {
    needsSystem(context, 'Linux', 'the emulators and file systems come from Debian');
    context.skip(process.arch !== 'x64', 'the platforms are imitated on x64');
    context.skip(needsMount && !CAN_MOUNT, 'a mount needs root, FUSE and loop devices');
    creating ??= create({ scratch: mkdtempSync(path.join(scratch, 'machine-')), stack, packed });
    machine = await creating;
  }, TIMEOUT_MS);
  afterAll(() => stack.disposeAsync());

  const owned = (running: Running): Running => stack.adopt(running, () => running.stop());
  const start = (line: string): Running => owned(machine.start(line));
  const moldau = (line: string): Promise<string> => outputOf(start(`${machine.commands.moldau} ${line}`));
  const program = (line: string): Running => start(`${machine.commands.program} ${line}`);

  describe('local cluster', () => {
    let port: number | undefined;
    let supervisor: Running;
    let bootstrap: string[] = [];
    let rounds = 0;

    async function up(options: string): Promise<void> {
      port ??= await freePort(PORT_COUNT);
      supervisor = start(`${machine.commands.up} --port ${port} ${options}`);
      const [, addresses = ''] = await supervisor.says(/ready in .* grpc (\S+) /);
      bootstrap = addresses.split(',');
    }

    async function down(): Promise<void> {
      expect(await moldau('dev down')).toContain('the cluster has stopped');
      await outputOf(supervisor);
    }

    async function expectNumbers(): Promise<void> {
      const lines = linesOf(await moldau('consume numbers --until-end'));
      expect(rounds).toBeGreaterThan(0);
      for (const partition of [0, 1, 2]) {
        const written = Array.from({ length: rounds }, (_, round) => `${partition}:${round}`);
        expect(lines.filter((line) => line.startsWith(`${partition}:`))).toEqual(written);
      }
    }

    function eventsOf(node: string, event: string): Record<string, unknown>[] {
      const lines = linesOf(readFileSync(path.join(machine.folder, '.moldau', node, 'node.log'), 'utf8'));
      return lines.filter((line) => line.includes(`"event":"${event}"`)).map((line) => JSON.parse(line));
    }

    /** Returns the state in which a broker has found its data at each start. */
    const verdictsOf = (broker: string): unknown[] =>
      eventsOf(broker, 'data directory is open').map(({ verdict }) => verdict);

    test('it starts with the console and the example', async () => {
      await up('');
      const [url] = await supervisor.says(/(?<=console )http:\S+(?=\s)/);
      expect(await (await fetch(url)).text()).toContain('<script');
      await until('the example has its topic', async () => /^prices /m.test(await moldau('topic list')));
      expect(await moldau('consume prices -n 1')).toMatch(/\d/);
      await down();
      rmSync(path.join(machine.folder, '.moldau'), { recursive: true });
    });

    test("the README's commands write and read a record", async () => {
      await up(NODES_ONLY);
      let records: string[] = [];
      for (const line of README.match(/^.*moldau\.mjs .*greetings.*$/gm) ?? []) {
        records = await recordsOf(start(line.replace('node scripts/moldau.mjs', 'npx moldau')));
      }
      expect(records).toEqual(['hello']);
    });

    test("the README's program runs", async () => {
      const [text = ''] = /^\/\/ prices\.ts.*?(?=^```)/ms.exec(README) ?? [];
      expect(text).toContain('127.0.0.1:19100');
      writeFileSync(path.join(machine.folder, 'prices.ts'), text.replace('127.0.0.1:19100', `${bootstrap[0]}`));
      expect(await outputOf(program('prices.ts'))).toMatch(/^written to partition \d+ at offset \d+\n{ price: 42 }\n$/);
    });

    test('a profile is stored in the usual folder, and used', async () => {
      await moldau(`profile create laptop -b ${bootstrap[0]}`);
      expect(await moldau('topic list --profile laptop')).toContain('greetings');
      expect(readdirSync(machine.profiles)).toEqual([expect.stringContaining('laptop')]);
    });

    test('topics may have names that files cannot have', async () => {
      await moldau(`topic create ${AWKWARD_TOPICS.join(' ')}`);
      for (const topic of AWKWARD_TOPICS)
        await outputOf(start(`echo to-${topic} | ${machine.commands.moldau} produce ${topic}`));
    });

    test('the kill of a broker under load loses no record', async () => {
      const writer = program(`${PROGRAMS}/numbers.ts ${bootstrap.join(' ')}`);
      await writer.says(/writing/);
      await moldau('dev kill 1');
      writeFileSync(path.join(machine.folder, 'killed'), '');
      rounds = Number(/(\d+) rounds are acknowledged/.exec(await outputOf(writer))?.[1]);
      await expectNumbers();
    });

    test('the killed broker recovers and catches up', async () => {
      await moldau('dev start 1');
      await using client = createClient({ bootstrap });
      const isInSync = async (): Promise<boolean> =>
        (await client.admin().describeTopics()).every(({ partitions }) =>
          partitions.every(({ isr, replicas }) => isr.length === replicas.length),
        );
      await until('all replicas are in sync', isInSync, { deadlineMs: TIMEOUT_MS / 2 });
      expect(verdictsOf('broker-1')).toEqual(['new', 'crashed-intact']);
    });

    test('dev down stops every node cleanly', async () => {
      await down();
      for (const node of NODES) expect(eventsOf(node, 'stopped'), node).toMatchObject([{ clean: true }]);
    });

    test('the next start needs no recovery', async () => {
      await up(NODES_ONLY);
      expect(BROKERS.map((broker) => verdictsOf(broker).at(-1))).toEqual(['clean', 'clean', 'clean']);
    });

    test('each topic still has its own records', async () => {
      await expectNumbers();
      for (const topic of AWKWARD_TOPICS)
        expect(await recordsOf(start(`${machine.commands.moldau} consume ${topic} --until-end`))).toEqual([
          `to-${topic}`,
        ]);
      await down();
    });
  });

  test('programs see the platform', async () => {
    expect(linesOf(await outputOf(program(`${PROGRAMS}/system.ts`)))).toContain(system);
  });

  test.each(['memory', 'folder'])('test cluster: segments, tiering and backups work in its %s', async (disk) => {
    const steps = ['compaction', 'retention', 'deletion', 'tiering', 'backup'];
    const output = await outputOf(program(`${PROGRAMS}/test-cluster.ts ${disk}`));
    expect(linesOf(output)).toEqual(steps.map((step) => `${step} works`));
  });

  test('the disk passes its conformance tests', async () => {
    const tests = owned(machine.startDiskTests());
    const code = await tests.ended;
    expect(tests.output).toMatch(/^ok .* node disk /m);
    const failed = tests.output.match(/^not ok .*/gm) ?? [];
    expect(failed, tests.output).toEqual(diskGaps.map((name) => expect.stringContaining(name)));
    expect(code, tests.output).toBe(diskGaps.length === 0 ? 0 : 1);
  });
});

async function outputOf(running: Running): Promise<string> {
  const code = await running.ended;
  expect(code, running.output).toBe(0);
  return running.output;
}

/** Records are on stdout. On stderr, a command tells if the cluster is slow to answer. */
async function recordsOf(running: Running): Promise<string[]> {
  await outputOf(running);
  return linesOf(running.stdout);
}

/** The lines are trimmed, because the `echo` of Windows also prints the space before a pipe. */
function linesOf(text: string): string[] {
  return text.trim().split(/\s*\n/);
}
