import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DevError } from '@moldau/local-cluster';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { NatsClient } from '../../src/against/clients/nats-client.ts';
import type { Contestant } from '../../src/against/contestants/contestant.ts';
import type { Row } from '../../src/against/rows.ts';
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
    start: async (_directory, signal) => {
      events.push(`start ${name}`);
      start();
      return {
        client: new NatsClient({ servers: [], programs: '', signal, untilInSync: async () => undefined }),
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
  return { name: 'row', figures, producedBytes: () => producedBytes, measure };
}

function run(more: Pick<Run, 'contestants' | 'rows'> & Partial<Run>): Run {
  return {
    rounds: 1,
    times: { warmUpMs: 0, durationMs: 0, historyBytes: 0, restartBytes: 0, storedBytes: 0, addedPartitions: 0 },
    data,
    signal: new AbortController().signal,
    onMeasured: () => undefined,
    ...more,
  };
}

test('run: the first contestant changes with each round, and each measurement has a new cluster', async () => {
  let measured = 0;
  const rows = [row(async () => [++measured])];
  const [figure] = await measureAll(run({ contestants: [contestant('a'), contestant('b')], rows, rounds: 2 }));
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
  const [figure] = await measureAll(run({ contestants: [rejects, contestant('b')], rows: [row(async () => [7])] }));
  expect(figure?.entries.map(({ values, missing }) => ({ values, missing }))).toEqual([
    { values: [], missing: 'not installed: no java' },
    { values: [7], missing: undefined },
  ]);
});

test('run: a row that could fill the disk does not start', async () => {
  const [figure] = await measureAll(run({ contestants: [contestant('a')], rows: [row(async () => [7], 1e18)] }));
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
