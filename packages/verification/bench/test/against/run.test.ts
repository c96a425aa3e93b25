import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DevError } from '@moldau/local-cluster';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { NoSuchLoadError } from '../../src/against/clients/load-client.ts';
import { NatsClient } from '../../src/against/clients/nats-client.ts';
import type { Contestant } from '../../src/against/contestants/contestant.ts';
import type { Row } from '../../src/against/rows/row.ts';
import { measureAll, type Run } from '../../src/against/run.ts';

let data = '';
let events: string[] = [];

beforeEach(() => {
  data = mkdtempSync(path.join(tmpdir(), 'moldau-bench-'));
  events = [];
});
afterEach(() => rmSync(data, { recursive: true }));

/** System without processes. The tests check the order of the starts, and that everything is closed. */
function contestant(name: string, start: () => void = () => undefined): Contestant {
  return {
    name,
    system: 'moldau',
    validatesBatches: true,
    start: async (_directory, signal) => {
      events.push(`start ${name}`);
      start();
      const client = new NatsClient({ servers: [], programs: '', signal, untilInSync: async () => undefined });
      client.deleteTopics = async () => {
        events.push(`delete ${name}`);
      };
      return {
        client,
        brokerPids: () => [],
        pids: () => [],
        untilReady: async () => undefined,
        close: async () => {
          events.push(`close ${name}`);
        },
        restartBroker: async () => undefined,
      };
    },
  };
}

function row(measure: Row['measure'], producedBytes = 0): Row {
  const figures = [{ title: 'figure', unit: 's', better: 'less' }] as const;
  return { name: 'row', cluster: 'new', figures, producedBytes: () => producedBytes, measure };
}

/** Row on a warm cluster whose load is steady from its first second. `onLoad` is called after each measurement. */
function warmRow(name: string, onLoad: () => void = () => undefined): Row {
  const measure: Row['measure'] = async ({ meter }) => {
    for (let ms = 0; ms <= meter.durationMs; ms += meter.intervalMs) meter.onProgress({ bytes: ms, elapsedMs: ms });
    if (meter.intervalMs === meter.durationMs) onLoad();
    events.push(`${name} ${meter.durationMs / 1000} s`);
    return [1];
  };
  return { ...row(measure), name, cluster: 'warm' };
}

function run(more: Pick<Run, 'contestants' | 'rows'> & Partial<Run>): Run {
  return {
    rounds: 1,
    firstLoad: warmRow('first'),
    times: {
      firstWarmUpMs: 100_000,
      warmUpMs: 20_000,
      durationMs: 5_000,
      historyBytes: 0,
      restartBytes: 0,
      storedBytes: 0,
      addedPartitions: 0,
    },
    data,
    signal: new AbortController().signal,
    onMeasured: () => undefined,
    ...more,
  };
}

test('run: the first contestant changes with each round, and each measurement has a new cluster', async () => {
  let measured = 0;
  const rows = [row(async () => [++measured])];
  const {
    figures: [figure],
  } = await measureAll(run({ contestants: [contestant('a'), contestant('b')], rows, rounds: 2 }));
  expect(events.filter((event) => event.startsWith('start'))).toEqual(['start a', 'start b', 'start b', 'start a']);
  expect(events.filter((event) => event.startsWith('close'))).toHaveLength(4);
  expect(figure?.entries.map(({ values }) => values)).toEqual([
    [1, 4],
    [2, 3],
  ]);
});

test('run: the failure of a system is a result, and the others are measured', async () => {
  const rejects = contestant('a', () => {
    throw new DevError('not installed: no java');
  });
  const {
    figures: [figure],
  } = await measureAll(run({ contestants: [rejects, contestant('b')], rows: [row(async () => [7])] }));
  expect(figure?.entries.map(({ values, missing }) => ({ values, missing }))).toEqual([
    { values: [], missing: 'not installed: no java' },
    { values: [7], missing: undefined },
  ]);
});

test('run: a row that could fill the disk does not start', async () => {
  const {
    figures: [figure],
  } = await measureAll(run({ contestants: [contestant('a')], rows: [row(async () => [7], 1e18)] }));
  expect(figure?.entries[0]?.missing).toMatch(
    /^needs 3000000005\.0 GB of free disk space, but only [\d.]+ GB are free$/,
  );
  expect(events).toEqual([]);
});

test('run: a signal or a bug ends the run, closes the cluster and deletes its files', async () => {
  const stop = new AbortController();
  const stopped = row(async () => {
    stop.abort(new DevError('stopped by SIGINT'));
    throw new DevError('a tool was killed');
  });
  const contestants = [contestant('a')];
  await expect(measureAll(run({ contestants, rows: [stopped], signal: stop.signal }))).rejects.toThrow('by SIGINT');
  const bug = row(() => Promise.reject(new TypeError('a bug')));
  await expect(measureAll(run({ contestants, rows: [bug] }))).rejects.toThrow('a bug');
  expect(events).toEqual(['start a', 'close a', 'start a', 'close a']);
  expect(readdirSync(data)).toEqual([]);
});

test('run: a warm cluster starts once, and its topics are deleted after each load unless the row keeps them', async () => {
  const rows = [warmRow('full'), { ...warmRow('paced'), keepsTopics: true }];
  await measureAll(run({ contestants: [contestant('a')], rows, rounds: 2 }));
  expect(events.join(', ')).toBe(
    [
      'start a, first 10 s, delete a, first 10 s, delete a, first 10 s, delete a',
      'full 10 s, delete a, full 5 s, delete a, full 5 s, delete a, delete a',
      'paced 10 s, paced 5 s, paced 5 s, delete a, close a',
    ].join(', '),
  );
});

test('run: all are warm before they take turns, and each result is passed on at once', async () => {
  const firstLoad = warmRow('first');
  const lines: string[] = [];
  const onMeasured: Run['onMeasured'] = (line, { figures }) =>
    lines.push(`${line}; ${figures.flatMap(({ entries }) => entries.flatMap(({ values }) => values)).length}`);
  const contestants = [contestant('a'), contestant('b')];
  await measureAll(run({ contestants, rows: [firstLoad], firstLoad, rounds: 2, onMeasured }));
  expect(lines).toEqual([
    'warm-up, first, b: steady after 30 s; 0',
    'warm-up, first, a: steady after 30 s; 0',
    'round 1 of 2, first, a: 1.00 s; 1',
    'round 1 of 2, first, b: 1.00 s; 2',
    'round 2 of 2, first, b: 1.00 s; 3',
    'round 2 of 2, first, a: 1.00 s; 4',
  ]);
});

test.each([
  [new DevError('broker-1 is not running'), 2],
  [new NoSuchLoadError(), 1],
])('run: after "%s" the next row is measured on a warm cluster', async (error, starts) => {
  const failing = warmRow('failing', () => {
    throw error;
  });
  const { figures, warmUps } = await measureAll(
    run({ contestants: [contestant('a')], rows: [failing, warmRow('next')] }),
  );
  expect(figures.map(({ entries }) => entries[0]?.missing ?? entries[0]?.values)).toEqual([error.message, [1]]);
  expect(events.filter((event) => event === 'start a')).toHaveLength(starts);
  expect(warmUps.filter((warmUp) => warmUp.row === 'first')).toHaveLength(starts);
});
