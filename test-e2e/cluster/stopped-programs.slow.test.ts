/** Each kind of program is stopped for days while its input goes on. It must then be exactly right, or stop with the cause. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { startCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import {
  consumerLoop,
  consumerRun,
  declaredQueue,
  exactlyOnceRun,
  type Program,
  type Site,
  sinkConnector,
  sourceConnector,
  streamApplication,
  tableReader,
  topicWorker,
} from './stopped-programs.ts';

const DAY_MS = 86_400_000;
const WAIT = { timeout: 20_000, interval: 200 };
const LOST = /has lost \d+ records of .* by retention .*moldau group seek/;

/** `cause` is why the program stops after 40 days. Retention deletes whole segments, and so none of the input within 8. */
const KINDS: readonly { kind: string; create: (site: Site) => Promise<Program>; cause?: RegExp }[] = [
  { kind: 'a loop over a consumer', create: consumerLoop, cause: LOST },
  { kind: 'consumer.run', create: consumerRun, cause: LOST },
  { kind: 'consumer.run with exactly-once', create: exactlyOnceRun, cause: LOST },
  {
    kind: 'a reader of a compacted topic',
    create: tableReader,
    cause: /may have missed deletions in prices.*moldau group seek/,
  },
  { kind: 'a worker on a topic', create: topicWorker },
  { kind: 'a declared queue', create: declaredQueue },
  { kind: 'a stream application', create: streamApplication, cause: LOST },
  { kind: 'a sink connector', create: sinkConnector, cause: LOST },
  { kind: 'a source connector', create: sourceConnector },
];

/** Runs the program until it has the right results of this day, or stops by itself. */
async function run(program: Program, day: number): Promise<{ results: unknown; failure: string | undefined }> {
  const running = await program.start();
  let failure: string | undefined;
  try {
    await vi.waitFor(async () => {
      failure = await running.failure();
      const results = await program.results();
      if (failure === undefined && !isDeepStrictEqual(results, program.expected(day)))
        throw new Error(
          `it runs on with ${JSON.stringify(results)} instead of ${JSON.stringify(program.expected(day))}`,
        );
    }, WAIT);
  } finally {
    await running.close();
  }
  return { results: await program.results(), failure };
}

describe.each([1, 8, 40])('stopped programs: after %i days', (days) => {
  const programs = new Map<string, Program>();
  let site: Site;

  beforeAll(async () => {
    const cluster = await startCluster();
    site = { cluster, client: cluster.client(), folder: await mkdtemp(join(tmpdir(), 'moldau-stopped-')) };
    for (const { kind, create } of KINDS) programs.set(kind, await create(site));
    const all = [...programs.values()];
    await Promise.all(
      all.map(async (program) => {
        await program.feed(0);
        expect(await run(program, 0)).toEqual({ results: program.expected(0) });
      }),
    );
    for (let day = 1; day <= days; day++) {
      await cluster.clock.advance(DAY_MS);
      await Promise.all(all.map((program) => program.feed(day)));
    }
  }, 120_000);

  afterAll(async () => {
    await site.cluster.close();
    await rm(site.folder, { recursive: true });
  });

  test.concurrent.for(KINDS)('$kind is exactly right, or stops with the cause', async ({ kind, cause }) => {
    const program = programs.get(kind) ?? expect.unreachable();
    const stops = days === 40 && cause !== undefined;
    expect(await run(program, days)).toEqual(
      stops
        ? { results: program.expected(0), failure: expect.stringMatching(cause) }
        : { results: program.expected(days) },
    );
  });
});
