import { readFile } from 'node:fs/promises';
import { platformOf } from '@moldau/host/platform';
import { expect, test } from 'vitest';
import { runChaos } from '../src/chaos.ts';
import { fromOutside } from '../src/named-cluster.ts';
import { oldServerFile } from '../src/own-cluster/old-version.ts';
import { builtInScenarios, findScenario } from '../src/scenarios/find-scenario.ts';
import { checkOwnNodes, readScenario } from '../src/scenarios/read-scenario.ts';
import { schedule } from '../src/scenarios/schedule.ts';

const read = (scenario: object) => readScenario(JSON.stringify({ name: 'x', ...scenario }), 'x.json');
const find = (name: string) => findScenario(name, '.', (file) => readFile(file, 'utf8'));
const produce = [{ kind: 'produce' }];

test('scenarios: built-in ones are valid and named like their files', async () => {
  const names = builtInScenarios().map(({ name }) => name);
  expect(names).toContain('kill-leader');
  for (const name of names) expect((await find(name)).name).toBe(name);
});

test('scenarios: missing fields have defaults', () => {
  expect(read({ workloads: produce, faults: [{ kind: 'kill', node: 'broker-2' }] })).toEqual({
    name: 'x',
    about: '',
    cluster: { brokers: 3, controllers: 3, locked: false, zones: false, backups: false, spared: [], settings: {} },
    workloads: [
      {
        kind: 'produce',
        client: 'moldau',
        partitions: 6,
        replicationFactor: 3,
        recordsPerSecond: 1000,
        keys: 64,
        segmentBytes: 0,
        retentionMs: 0,
        measuresGaps: true,
        configs: {},
        properties: {},
        valueBytes: 100,
        sendEveryMs: 2,
      },
    ],
    cycles: 1,
    durationMs: 0,
    quietMs: 500,
    everyMs: 0,
    sampleMs: 0,
    opening: [],
    faults: [{ kind: 'kill', node: 'broker-2', downMs: 500 }],
    goals: {},
  });
});

test.each([
  ['{', 'x.json is not valid JSON'],
  ['[]', 'x.json must be an object, not []'],
  ['{}', 'x.json: name is missing'],
])('scenarios: the text %s is rejected', (text, message) => {
  expect(() => readScenario(text, 'x.json')).toThrow(message);
});

test.each([
  [{ workloads: [] }, 'workloads must contain a "produce"'],
  [{ workloads: [{ kind: 'bank', accounts: 1 }] }, 'accounts must be a whole number from 2 to 10000, not 1'],
  [{ workloads: [{ kind: 'pipeline', processors: 0 }] }, 'processors must be a whole number from 1 to 20, not 0'],
  [{ workloads: produce, cycle: 2 }, 'x.json has an unknown field "cycle"; known fields: name, about, cluster'],
  [{ workloads: produce, durationMs: 1 }, 'durationMs repeats the faults, but there are none'],
  [{ workloads: produce, cycles: 0 }, 'cycles must be a whole number from 1 to 10000, not 0'],
  [{ workloads: produce, cycles: '2' }, 'cycles must be a whole number from 1 to 10000, not "2"'],
  [
    { workloads: [{ kind: 'nope' }] },
    'workloads[0]: kind must be one of produce, group, compaction, pipeline, bank, admin, stream, queue, mirror, not "nope"',
  ],
  [{ workloads: produce, faults: {} }, 'faults must be a list of at most 100, not {}'],
  [{ workloads: produce, faults: [{ kind: 'kill' }] }, 'faults[0]: node is missing'],
  [{ workloads: produce, faults: [{ kind: 'kill', node: '../x' }] }, 'or a name such as broker-1, not "../x"'],
  [
    { workloads: produce, faults: [{ kind: 'wipe-disk', node: 'controller' }] },
    'a broker such as broker-1, not "controller"',
  ],
  [{ workloads: produce, faults: [{ kind: 'kill', node: 'leader', forMs: 1 }] }, 'has an unknown field "forMs"'],
  [{ workloads: produce, faults: [{ kind: 'reassign' }] }, 'a reassignment needs more brokers than replicas'],
  [
    { workloads: [{ kind: 'produce', client: 'kafka' }], faults: [{ kind: 'cut', node: 'leader', peers: 'all' }] },
    'links of Kafka clients cannot be cut',
  ],
  [
    { workloads: produce, faults: [{ kind: 'disk-slow', node: 'controller', delayMs: 0 }] },
    'delayMs must be a whole number from 1 to 10000, not 0',
  ],
  [
    {
      workloads: produce,
      cluster: { settings: { 'broker.shards': '2' } },
      faults: [{ kind: 'disk-hang', node: 'any' }],
    },
    'disk-hang does not reach the processes of shards',
  ],
  [{ workloads: produce, cluster: { brokers: 2 } }, 'replicationFactor is 3, but there are only 2 brokers'],
  [{ workloads: produce, cluster: { controllers: 2 } }, 'controllers must be 1, 3 or 5'],
  [{ workloads: produce, faults: [{ kind: 'upgrade' }] }, 'only once, in opening'],
  [{ workloads: produce, opening: [{ kind: 'disk-hang', node: 'any' }, { kind: 'upgrade' }] }, 'after the upgrade'],
  [{ workloads: produce, faults: [{ kind: 'deploy', workload: 1 }] }, 'at least two processors or workers'],
  [{ workloads: produce, faults: [{ kind: 'command', run: 'dev up' }] }, 'a command that begins with one of'],
  [{ workloads: [{ kind: 'produce', properties: { acks: '1' } }] }, 'only for the client kafka'],
  [
    { workloads: produce, cluster: { spared: ['broker-1'] }, faults: [{ kind: 'kill', node: 'all-brokers' }] },
    'would restart a spared node',
  ],
  [{ workloads: produce, name: '<b>' }, 'name must have 1 to 60 letters'],
])('scenarios: %j is rejected with a message that names the place', (scenario, message) => {
  expect(() => read(scenario)).toThrow(message);
});

test.each(['broker-4', 'broker-0', 'controller-1000'])(
  'scenarios: only an existing cluster can have %s',
  async (node) => {
    const scenario = read({ workloads: produce, faults: [{ kind: 'kill', node }] });
    const run = runChaos({ scenario, directory: '', signal: AbortSignal.abort(), note: () => undefined });
    await expect(run).rejects.toThrow(`there is no ${node}`);
  },
);

test('scenarios: an unknown name or file is rejected', async () => {
  await expect(find('nope')).rejects.toThrow('there is no scenario "nope"');
  await expect(find('./nope.json')).rejects.toThrow('there is no file');
});

test('scenarios: a freeze of a local node is rejected on Windows', () => {
  const check = (platform: string) => (): void => {
    for (const each of builtInScenarios()) checkOwnNodes(each, platformOf({ platform, arch: 'x64' }));
  };
  expect(check('win32')).toThrow('a freeze needs SIGSTOP');
  expect(check('darwin')).not.toThrow();
});

test('scenarios: an upgrade needs an old installation and the run’s own cluster', async () => {
  const long = await find('long-run');
  expect(() => oldServerFile(long, undefined)).toThrow('begins on an old version');
  expect(() => oldServerFile(long, import.meta.dirname)).toThrow('has none of');
  expect(() => oldServerFile(read({ workloads: produce }), '.')).toThrow('needs a scenario with an upgrade');
  expect(() => fromOutside(long)).toThrow('an existing cluster cannot have');
});

test('schedule: the opening happens once, and the faults keep their interval until the duration is over', () => {
  const faults = [{ kind: 'wait' }, { kind: 'rolling-restart' }];
  const times = { everyMs: 60, quietMs: 5, durationMs: 270 };
  const begun: string[] = [];
  let nowMs = 0;
  const scenario = read({ workloads: produce, opening: [{ kind: 'upgrade' }], faults, ...times });
  for (const { fault, afterMs } of schedule(scenario, () => nowMs)) {
    nowMs += afterMs;
    begun.push(`${nowMs} ${fault.kind}`);
    nowMs += fault.kind === 'upgrade' ? 100 : 10;
  }
  expect(begun).toEqual(['60 upgrade', '165 wait', '225 rolling-restart', '285 wait']);
});

test.each(['locked', 'zones', 'backups'])('scenarios: an existing cluster cannot have cluster.%s', (field) => {
  expect(() => fromOutside(read({ workloads: produce, cluster: { [field]: true } }))).toThrow(`cluster.${field}`);
});
