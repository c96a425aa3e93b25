import { tmpdir } from 'node:os';
import { expect, test, vi } from 'vitest';
import { castAround, controllerIn, FAULTS, ZONES } from '../../src/faults/faults.ts';
import { faultsOptions } from '../../src/faults/faults-options.ts';
import { faultsTable, isSound, type TrialResult } from '../../src/faults/report.ts';
import { missingRequirement } from '../../src/faults/requirements.ts';
import { type Acknowledgement, lostOf, outMs, PARTITIONS } from '../../src/faults-run/acknowledgements.ts';

const STEADY = Array.from({ length: 120 }, (_, offset) => offset).flatMap((offset) =>
  PARTITIONS.map(
    (partition): Acknowledgement => ({
      sender: 'probe',
      partition,
      offset,
      name: `${offset}`,
      sentMs: offset * 100 - 5,
      atMs: offset * 100,
    }),
  ),
);
const PERIOD = { startMs: 1_000, endMs: 11_000 };

test.each<[string, [partition: number, fromMs: number, toMs: number][], number]>([
  ['a short pause does not count', [[0, 2_000, 2_700]], 0],
  [
    'the gaps of a partition add up',
    [
      [0, 2_000, 3_000],
      [0, 5_000, 7_000],
    ],
    3_000,
  ],
  [
    'only the worst partition counts',
    [
      [0, 2_000, 3_000],
      [2, 5_000, 7_000],
    ],
    2_000,
  ],
  ['a gap counts only within the fault', [[1, 500, 11_500]], 10_000],
])('time out of service: %s', (_, gaps, expectedMs) => {
  const left = STEADY.filter(
    ({ partition, atMs }) => !gaps.some(([of, fromMs, toMs]) => of === partition && atMs > fromMs && atMs < toMs),
  );
  expect(outMs(left, 'probe', PERIOD)).toBe(expectedMs);
});

test('time out of service: late acknowledgements, and those of other senders, end no gap', () => {
  const late = STEADY.map((each) => ({ ...each, sentMs: each.atMs - 500 }));
  expect([outMs(late, 'probe', PERIOD), outMs(STEADY, 'grpc', PERIOD)]).toEqual([10_000, 10_000]);
});

test('lost records: a record must be in its partition, and at its offset if that was told', () => {
  const record = { partition: 0, offset: 7, name: 'a' };
  const lost = [{ offset: 8 }, { partition: 1 }, { name: 'b' }, { name: 'b', offset: -1 }].map((other) => ({
    ...record,
    ...other,
  }));
  expect(lostOf([record, { ...record, offset: -1 }, ...lost], [record])).toEqual(lost);
});

test.each(ZONES)(
  'faults: with the active controller in zone %i, its disk hangs and another zone loses its broker',
  (zone) => {
    const cast = castAround(controllerIn(zone));
    expect(Object.values(cast).toSorted((a, b) => a - b)).toEqual(ZONES);
    expect(FAULTS.get('controller-disk-hangs-broker-killed')?.(cast)).toEqual([
      { kind: 'disk-hang', node: controllerIn(zone) },
      { kind: 'kill', node: zone === 1 ? 2 : 1 },
    ]);
  },
);

const measured = (fault: string, probe: number, lost = 0): TrialResult => ({
  fault,
  system: 'kafka',
  outcome: {
    kind: 'measured',
    outSeconds: { probe, 'kafka://': 1, librdkafka: 2 },
    acknowledged: 9,
    lost,
    crashes: [],
    caveats: [],
    notes: [],
  },
});
const failed = (fault: string): TrialResult => ({ fault, system: 'kafka', outcome: { kind: 'failed', reason: '' } });

test('table of faults: a cell has the median, and tells of missing runs', () => {
  const { head, rows } = faultsTable([
    measured('a', 45),
    measured('a', 2),
    measured('a', 3),
    measured('b', 4),
    failed('b'),
    failed('c'),
  ]);
  expect([head, ...rows].map((row) => `| ${row.join(' | ')} |`)).toEqual([
    '| fault | kafka, probe | kafka, kafka:// | kafka, librdkafka |',
    '| a | 3.0 | 1.0 | 2.0 |',
    '| b | 4.0 (1 of 2 runs) | 1.0 (1 of 2 runs) | 2.0 (1 of 2 runs) |',
    '| c | failed | failed | failed |',
  ]);
});

test('table of faults: a loss or a failed trial fails the run, and a long gap does not', () => {
  expect([measured('a', 1, 1), failed('a'), measured('a', 45)].map(isSound)).toEqual([false, false, true]);
});

test('table of faults: it tells of crashes and of records given up, and a crash of Moldau fails the run', () => {
  const crashed = (system: TrialResult['system'], caveats: string[]): TrialResult => ({
    fault: 'a',
    system,
    outcome: {
      kind: 'measured',
      outSeconds: {},
      acknowledged: 9,
      lost: 0,
      crashes: [{ node: 2, lastWords: 'bug' }],
      caveats,
      notes: ['why: no problem'],
    },
  });
  const trials = [crashed('moldau', ['grpc gave up records']), crashed('kafka', []), measured('a', 1)];
  expect(trials.map(isSound)).toEqual([false, true, true]);
  expect(faultsTable(trials).notes).toEqual([
    'moldau, a node ended by itself (a), in 1 of 1 runs.',
    'moldau, grpc gave up records (a), in 1 of 1 runs.',
    'kafka, a node ended by itself (a), in 1 of 2 runs.',
  ]);
});

test('options of faults: the default is the whole table', () => {
  expect(faultsOptions([])).toEqual({
    data: tmpdir(),
    runs: 3,
    seconds: 45,
    faults: [...FAULTS.keys()],
    systems: ['moldau', 'kafka'],
  });
});

test.each([
  ['--only', 'disk-hangs,typo'],
  ['--systems', ''],
  ['--runs', '0'],
  ['--data', ''],
  ['--seconds', '601'],
])('options of faults: %s "%s" is rejected', (option, value) => {
  expect(() => faultsOptions([option, value])).toThrow(option);
});

test('requirements of faults: the refusal names what is missing', () => {
  vi.stubEnv('PATH', import.meta.dirname);
  const missing = missingRequirement();
  vi.unstubAllEnvs();
  expect(missing?.message).toMatch(/needs (root on Linux|ip \(package iproute2\), nft \(package nftables\))/);
});
