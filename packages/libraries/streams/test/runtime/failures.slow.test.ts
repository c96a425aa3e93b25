import { utf8Encode } from '@moldau/base';
import { MoldauError, Producer, partitionOfKey } from '@moldau/client';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { counting, idsOf, metric, stage, until } from './stage.ts';

type Stage = Awaited<ReturnType<typeof stage>>;

const KEYS = 'abcdefgh';

/** Sends all keys again and again. `end` checks that each was counted exactly once. */
function load({ say, totals, counts }: Stage) {
  let rounds = 0;
  let isEnded = false;
  const sending = (async () => {
    for (; !isEnded; rounds++) await Promise.all([say(KEYS), new Promise((resolve) => setTimeout(resolve, 10))]);
  })();
  onTestFinished(async () => {
    isEnded = true;
    await sending;
  });
  return {
    /** Waits until records that are sent from now on are counted. */
    async progress() {
      const sent = rounds + 1;
      await until(() => [...KEYS].every((key) => (totals()[key] ?? 0) > sent)).toBe(true);
    },
    async end() {
      isEnded = true;
      await sending;
      await until(totals).toEqual(Object.fromEntries([...KEYS].map((key) => [key, rounds])));
      const ofA = counts.flatMap(({ key, value }) => (key === 'a' ? Number(value) : []));
      expect(ofA).toEqual([...new Set(ofA)].sort((left, right) => left - right));
    },
  };
}

describe.each(['grpc', 'kafka'])('exactly once over %s', (protocol) => {
  test('while instances come, warm up, and leave', async () => {
    const on = await stage({ protocol, partitions: 4 });
    const work = load(on);
    // The session also limits a transaction. A stall of the machine must not abort one.
    const options = { queries: {}, sessionTimeoutMs: 6_000 };
    const first = await on.run(counting(), options);
    await work.progress();
    const second = await on.run(counting(), options);
    await until(() => [first, second].map((app) => idsOf(app, 'running').length)).toEqual([2, 2]);
    expect(on.logged('streams.assigned').some(({ warmUps }) => String(warmUps) !== '')).toBe(true);
    await work.progress();
    const hosts = [0, 1, 2, 3].map((partition) => second.hosts('totals', partition).active);
    expect(hosts).toEqual(
      [0, 1, 2, 3].map((at) => (first.local('totals', at)?.state === 'running' ? first.url : second.url)),
    );
    await first.close();
    await work.end();
    expect(metric(first, 'recoveries_total') + metric(second, 'recoveries_total')).toBe(0);
  });

  test('when an instance dies in a transaction, and its standby takes over', async () => {
    const on = await stage({ protocol });
    const client = on.connect();
    const options = { standbyCount: 1, sessionTimeoutMs: 1_000, commitIntervalMs: 300 };
    const [dying, heir] = await Promise.all([on.run(counting(), { ...options, client }), on.run(counting(), options)]);
    await until(() => [idsOf(heir, 'standby').length, idsOf(dying, 'running').length]).toEqual([1, 1]);
    const work = load(on);
    await work.progress();
    const partition = dying.local('totals', 0)?.state === 'running' ? 0 : 1;
    const key = [...KEYS].map(utf8Encode).find((each) => partitionOfKey(each, 2) === partition) ?? new Uint8Array();
    await until(() => heir.local('totals', partition)?.store.get(key)).toBeDefined();
    await client.close({ drain: false });
    await expect(dying.closed).rejects.toMatchObject({ code: 'CLOSED' });
    await work.progress();
    await work.end();
  });

  test('when it is fenced, is removed from its group, and loses a broker', async () => {
    const on = await stage({ protocol, brokers: 3 });
    const work = load(on);
    const app = await on.run(counting());
    await work.progress();
    const [{ transactionalId = '' } = {}] = await on.admin.listTransactions();
    await on.client.producer({ transactionalId }).transaction(() => undefined);
    // That producer repeats its request after the abort, and may fence the recovered instance again.
    await until(() => on.logged('streams.work_discarded')[0]).toMatchObject({ err: { code: 'PRODUCER_FENCED' } });
    await work.progress();
    // A heartbeat may arrive before the coordinator has seen the new time.
    const memberId = async () => (await on.admin.describeGroup('app')).members[0]?.memberId;
    const removed = await memberId();
    while ((await memberId()) === removed) await on.cluster.clock.advance(3_000);
    await work.progress();
    await on.cluster.kill((await on.admin.describeTransaction(transactionalId)).coordinatorId);
    await work.progress();
    await work.end();
    expect(metric(app, 'recoveries_total')).toBeGreaterThanOrEqual(2);
  });
});

test('exactly once: a commit whose response is lost is not repeated', async () => {
  const on = await stage();
  const work = load(on);
  const app = await on.run(counting());
  await work.progress();
  // The cluster commits, and the caller learns nothing. No fault of the cluster can cause this in less than 30 s.
  const { transaction } = Producer.prototype;
  const spy = vi.spyOn(Producer.prototype, 'transaction').mockImplementationOnce(async function (this: Producer, run) {
    await transaction.call(this, run);
    throw new MoldauError('OUTCOME_UNKNOWN', 'no response to the commit');
  });
  onTestFinished(() => spy.mockRestore());
  await until(() => metric(app, 'restored_records_total')).toBeGreaterThan(0);
  await work.end();
});

test('at least once: a rejected commit loses no record', async () => {
  const { run, say, totals, cluster } = await stage({ protocol: 'kafka' });
  const app = await run(counting(), { guarantee: 'at-least-once' });
  await say('a');
  await until(totals).toEqual({ a: 1 });
  await until(() => app.tasks().map(({ lag }) => lag)).toEqual([0, 0]);
  cluster.inject({ api: 'OffsetCommit', error: 'ILLEGAL_GENERATION' });
  await say('b');
  await until(() => metric(app, 'recoveries_total')).toBeGreaterThan(0);
  await say('c');
  await until(() => Object.keys(totals()).sort()).toEqual(['a', 'b', 'c']);
});

test('runtime: an error that no retry can mend stops the instance', async () => {
  const { run, say, cluster } = await stage({ protocol: 'kafka' });
  await say('a');
  const app = await run(counting());
  cluster.inject({ api: 'Produce', error: 'TOPIC_AUTHORIZATION_FAILED', times: Infinity });
  await expect(app.closed).rejects.toMatchObject({ code: 'TOPIC_AUTHORIZATION_FAILED' });
});
