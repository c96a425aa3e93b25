import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createClient } from '@moldau/client';
import { LocalCluster } from '@moldau/local-cluster';
import { NIGHTLY, sampled } from '@moldau/sim-host/test-tier';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { checkChaos, runChaos } from '../src/chaos.ts';
import { fromOutside } from '../src/named-cluster.ts';
import type { Check } from '../src/report/verdict.ts';
import { builtInScenarios } from '../src/scenarios/find-scenario.ts';
import { readScenario } from '../src/scenarios/read-scenario.ts';
import type { Scenario } from '../src/scenarios/scenario.ts';
import { pause } from '../src/waiting.ts';

/** The run takes a minute on an idle machine. On a busy one, each node starts more slowly. */
const TIMEOUT_MS = 400_000;

let directory = '';
beforeEach(() => {
  directory = mkdtempSync(path.join(tmpdir(), 'moldau-chaos-test-'));
});
afterEach(() => {
  rmSync(directory, { recursive: true });
});

const load = { recordsPerSecond: 200, partitions: 3 };
const scenario = (others: object): Scenario =>
  readScenario(JSON.stringify({ name: 'test', workloads: [{ kind: 'produce', ...load }], ...others }), 'test');

async function run(
  what: Scenario,
  bootstrap?: readonly string[],
): Promise<{ notes: string[]; checks: readonly Check[] }> {
  const notes: string[] = [];
  const { signal } = new AbortController();
  const { verdict } = await runChaos({
    scenario: what,
    bootstrap,
    directory,
    signal,
    note: (line) => notes.push(line),
  });
  return { notes, checks: verdict.checks };
}

/** The night runs all of them, and other tiers the first three. */
const FAULTS = [
  { kind: 'kill', node: 'leader' },
  { kind: 'freeze', node: 'follower', forMs: 1000 },
  { kind: 'cut', node: 'follower', peers: 'controllers', forMs: 1000 },
  { kind: 'slow', node: 'leader', forMs: 1000, delayMs: 20 },
  { kind: 'clock-jump', node: 'leader', byMs: 60_000, forMs: 1000 },
  { kind: 'wipe-disk', node: 'follower' },
  { kind: 'disk-hang', node: 'controller', forMs: 3000 },
];

const broken = (checks: readonly Check[]): readonly Check[] => checks.filter(({ result }) => result === 'violated');

test(
  'chaos run: nothing is lost with all kinds of workloads under faults',
  async () => {
    const faults = sampled(FAULTS, 3);
    const { notes, checks } = await run(
      scenario({
        workloads: [
          { kind: 'produce', ...load },
          { kind: 'group', ...load, members: 2 },
          { kind: 'compaction', ...load, keys: 20 },
          { kind: 'admin' },
        ],
        faults,
      }),
    );
    expect(broken(checks)).toEqual([]);
    expect(notes.filter((line) => RegExp(`^\\d/${faults.length} `).test(line))).toHaveLength(faults.length);
  },
  TIMEOUT_MS,
);

/** Each node and worker crashes when it is stopped, and `controller-11` ends once by itself, after the first fault. */
const CRASHES = `
const { existsSync, rmSync } = require('node:fs');
process.on('SIGTERM', () => process.reallyExit(70));
if (process.argv.join().includes('controller-11')) setInterval(() => {
  if (!existsSync(__dirname + '/crash')) return;
  rmSync(__dirname + '/crash');
  process.reallyExit(0);
}, 50).unref();
`;

test('chaos run: a crash is a violation, also before a restart and in the last stop', {
  timeout: TIMEOUT_MS,
}, async () => {
  const file = path.join(directory, 'crashes.cjs');
  writeFileSync(file, CRASHES);
  vi.stubEnv('NODE_OPTIONS', `--require ${JSON.stringify(file)}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { verdict } = await runChaos({
    scenario: scenario({
      cluster: { brokers: 1 },
      workloads: [{ kind: 'queue', partitions: 1, replicationFactor: 1, recordsPerSecond: 10, workers: 1 }],
      faults: [
        { kind: 'wait', forMs: 100 },
        { kind: 'wait', forMs: 3000 },
        { kind: 'restart', node: 'controller-11' },
      ],
    }),
    directory,
    signal: new AbortController().signal,
    note: (line) => {
      if (line.startsWith('1/3')) writeFileSync(path.join(directory, 'crash'), '');
      const [, data] = /^logs and data of the nodes: (.+)/.exec(line) ?? [];
      if (data) rmSync(data, { recursive: true });
    },
  });
  expect(broken(verdict.checks)).toMatchObject([{ name: 'process exits', detail: '6 failed' }]);
  expect(
    broken(verdict.checks)[0]
      ?.findings.slice(0, 3)
      .map(({ message }) => message.replace(/^at \S+ s: /, '')),
  ).toEqual([
    'controller-11 ended by itself with exit code 0',
    'workload 1: worker-1 did not stop cleanly: exit code 70',
    'broker-1 did not stop cleanly: exit code 70',
  ]);
});

test('chaos run: each sick broker is demoted, and nothing is lost', { ...NIGHTLY, timeout: TIMEOUT_MS }, async () => {
  const faults = builtInScenarios().find(({ name }) => name === 'sick-leader')?.faults;
  let started: (addresses: string[]) => void;
  const addresses = new Promise<string[]>((resolve) => {
    started = resolve;
  });
  const demoted = new Set<string>();
  const outcomes: { readonly detail: string; readonly isDemoted: boolean }[] = [];
  const note = (line: string): void => {
    const [, grpc] = /^cluster: kafka \S+ grpc (\S+)$/.exec(line) ?? [];
    if (grpc !== undefined) started(grpc.split(','));
    const [, detail, victim = ''] = /^\d\/3 {2}(.*?(broker-\d).*?):/.exec(line) ?? [];
    if (detail === undefined) return;
    outcomes.push({ detail: detail.replace(victim, 'B'), isDemoted: demoted.has(victim) });
    demoted.clear();
  };
  // A program of the user, at the addresses that the run prints.
  const watch = async (): Promise<void> => {
    await using client = createClient({ bootstrap: await addresses });
    for (let isOver = false; !isOver; await pause(200)) {
      const { brokers } = await client.admin().describeCluster();
      for (const { brokerId, demotedFor } of brokers) if (demotedFor !== undefined) demoted.add(`broker-${brokerId}`);
      isOver = outcomes.length === 3;
    }
  };
  const { signal } = new AbortController();
  const [{ verdict, reportFile }] = await Promise.all([
    runChaos({ scenario: scenario({ faults }), directory, signal, note }),
    watch(),
  ]);
  expect(broken(verdict.checks)).toEqual([]);
  expect(outcomes).toEqual([
    { detail: 'the disk of B hangs', isDemoted: true },
    { detail: 'the disk of B delayed by 1500 ms', isDemoted: true },
    { detail: 'links of B to brokers cut', isDemoted: true },
  ]);
  expect(readFileSync(reportFile, 'utf8')).toMatch(/ hangs<.* delayed by 1500 ms<.* to brokers cut</s);
  expect(verdict.checks.find(({ name }) => name === 'demotions')?.detail).toMatch(/^\d+; broker \d was demoted: /);
});

test('chaos run: no broker is demoted with 160 ms between zones', { ...NIGHTLY, timeout: TIMEOUT_MS }, async () => {
  const { checks } = await run(scenario({ ...builtInScenarios().find(({ name }) => name === 'distant-zones') }));
  expect(broken(checks)).toEqual([]);
  expect(checks.find(({ name }) => name === 'demotions')?.detail).toBe('none (goal: at most 0)');
  const { latency } = checkChaos(path.join(directory, 'history.jsonl')).verdict.figures;
  expect(latency.percentile(0.5)).toBeGreaterThan(160);
});

test(
  'chaos run: transactions hold while nodes and processors are killed',
  async () => {
    const { checks } = await run(
      scenario({
        workloads: [
          { kind: 'pipeline', ...load, processors: 2, killEveryMs: 4000 },
          { kind: 'bank', partitions: 3 },
        ],
        faults: [{ kind: 'kill', node: 'leader' }],
      }),
    );
    expect(broken(checks)).toEqual([]);
    expect(checks.filter(({ result }) => result === 'kept').map(({ name }) => name)).toEqual([
      'pipeline 1, inputs',
      'pipeline 1, outputs',
      'bank 2, transfers',
      'bank 2, sum',
      'process exits',
    ]);
  },
  TIMEOUT_MS,
);

test(
  'chaos run on an existing cluster: its nodes keep running, and all topics are removed',
  async () => {
    const data = mkdtempSync(path.join(tmpdir(), 'moldau-named-'));
    const cluster = await LocalCluster.start({ data, brokers: 3, controllers: 1, port: 0, restart: false });
    try {
      await cluster.untilReady();
      const pids = cluster.nodes.map(({ pid }) => pid);
      const { scenario: left, left: names } = fromOutside(scenario({ faults: [{ kind: 'kill', node: 'leader' }] }));
      expect(names).toEqual(['kill leader']);
      const { checks } = await run({ ...left, faults: [{ kind: 'wait', forMs: 500 }] }, cluster.bootstrap);
      expect(broken(checks)).toEqual([]);
      expect(cluster.nodes.map(({ pid }) => pid)).toEqual(pids);
      await using client = createClient({ bootstrap: cluster.bootstrap });
      // A new client may ask a broker that has not applied the deletion yet.
      const traces = async () => (await client.admin().listTopics()).filter((name) => name.startsWith('chaos'));
      await expect.poll(traces, { timeout: 30_000 }).toEqual([]);
    } finally {
      await cluster.close();
      rmSync(data, { recursive: true });
    }
    const file = path.join(directory, 'history.jsonl');
    const lines = readFileSync(file, 'utf8').split('\n');
    // The verdict can be computed again, and depends on the file.
    expect(broken(checkChaos(file).verdict.checks)).toEqual([]);
    writeFileSync(
      file,
      lines.filter((line) => !line.startsWith('{"kind":"found"') || !line.includes('"sequence":1}')).join('\n'),
    );
    expect(broken(checkChaos(file).verdict.checks).map(({ name }) => name)).toEqual(['produce 1']);
    truncateSync(file, 5000);
    expect(() => checkChaos(file)).toThrow('has no end');
  },
  TIMEOUT_MS,
);

test(
  'chaos run: one with a duration outlasts a failed fault, samples heaps, and keeps the logs',
  async () => {
    vi.stubEnv('TMPDIR', directory);
    onTestFinished(() => void vi.unstubAllEnvs());
    const { checks } = await run(
      scenario({
        cluster: { brokers: 1, controllers: 1, spared: ['broker-1'] },
        workloads: [{ kind: 'produce', ...load, replicationFactor: 1 }],
        durationMs: 1,
        sampleMs: 1000,
        faults: [
          { kind: 'kill', node: 'leader' },
          { kind: 'wait', forMs: 2000 },
        ],
      }),
    );
    expect(broken(checks)).toMatchObject([{ name: 'recovery', detail: expect.stringContaining('are spared') }]);
    expect(checks.map(({ name }) => name)).toEqual(
      expect.arrayContaining([
        'gap p50, wait',
        'pause, produce 1 writing',
        'heap, broker-1',
        'external, controller-11',
      ]),
    );
    expect(readFileSync(path.join(directory, 'logs/broker-1/node.log'), 'utf8')).not.toBe('');
  },
  TIMEOUT_MS,
);
