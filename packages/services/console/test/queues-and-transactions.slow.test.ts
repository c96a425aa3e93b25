import { createClient, defineQueue, defineTopic, type NewAcl, string } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { startCluster } from '@moldau/testing';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { type ConsoleOptions, startConsole } from '../src/index.ts';
import { CLUSTER, PATIENT, Viewer } from './viewer.ts';

const stack = new AsyncDisposableStack();
afterAll(() => stack.disposeAsync());
const settings = {
  'authorizer.class.name': 'StandardAuthorizer',
  'allow.everyone.if.no.acl.found': true,
  'transaction.state.log.num.partitions': 1,
};
const cluster = stack.use(await startCluster({ settings }));
const logger = pinoLogger({ level: 'silent' });
const client = cluster.client({ logger });
const admin = client.admin();

async function serve(options: Partial<ConsoleOptions> = {}): Promise<Viewer> {
  const base = { client: { bootstrap: cluster.bootstrap }, listen: '127.0.0.1:0', auditLogger: logger };
  return new Viewer(stack.use(await startConsole({ ...base, ...options })).url);
}
const [viewer, second] = [await serve(), await serve()];
const guarded = await serve({ readOnly: true, masks: [{ topic: 'cards', part: 'value', path: '$.card' }] });

async function valuesIn(topic: string): Promise<(string | null)[]> {
  await using consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }], until: 'end', value: string() });
  const values: (string | null)[] = [];
  for await (const { value } of consumer) values.push(value);
  return values;
}

/** Takes all rights to a transactional id away, until the function that it returns is called. */
async function deny(resourceName: string): Promise<() => Promise<unknown>> {
  const acl: NewAcl = { principal: 'User:other', operation: 'all', resourceType: 'transactional-id', resourceName };
  const untilThere = (count: number) => expect.poll(() => admin.describeAcls(acl), PATIENT).toHaveLength(count);
  await admin.createAcls([acl]);
  await untilThere(1);
  return () => admin.deleteAcls([acl]).then(() => untilThere(0));
}

/** Makes a topic and a queue of this name, in which all jobs have failed. */
async function failedQueue(id: string, jobs: readonly string[]) {
  await cluster.createTopic(id, { partitions: 1 });
  await cluster.createTopic(`dlq.${id}`, { partitions: 1, configs: { 'errors.deadletterqueue.group.enable': 'true' } });
  await using producer = client.producer({ value: string() });
  await Promise.all(jobs.map((value) => producer.send(id, { value })));
  const options = { group: id, from: 'earliest', retries: 0, deadLetterTopic: `dlq.${id}`, value: string() } as const;
  await using _ = client.worker(id, options, ({ value }) => Promise.reject(new Error(`cannot do ${value}`)));
  const path = `${CLUSTER}/queues/${id}/dead-letters`;
  const list = async (by = viewer) => (await by.get(path)).json;
  await expect.poll(() => list(), PATIENT).toMatchObject({ count: jobs.length });
  const resend = async (start_offset: number, end_offset: number, by = viewer) =>
    (await by.ask('POST', `${path}:resend`, { ranges: [{ partition_id: 0, start_offset, end_offset }] })).json;
  return { list, resend, sentAgain: async () => (await valuesIn(id)).slice(jobs.length).sort() };
}

describe('dead letters', () => {
  test('each is sent back once, however the requests repeat and race', async () => {
    const { list, resend, sentAgain } = await failedQueue('mails', ['a', 'b', 'c', 'd']);
    expect(await resend(1, 2)).toEqual({
      sent_count: 1,
      is_transactional: true,
      other_readers: { consumer_groups: [], queues: [], gaps: [] },
      error: null,
    });
    expect(await list()).toMatchObject({ count: 3, data: [{ offset: 3 }, { offset: 2 }, { offset: 0 }] });
    expect(await resend(1, 2, second)).toMatchObject({ sent_count: 0 });
    await Promise.all([viewer, second, viewer, second].map((by) => resend(0, 99, by)));
    expect(await list()).toMatchObject({ count: 0, is_count_exact: true });
    await expect.poll(sentAgain, PATIENT).toEqual(['a', 'b', 'c', 'd']);
    expect((await viewer.get('/api/audit')).json.data.at(-1)).toMatchObject({
      action: 'resendDeadLetters',
      resource: 'queue_id=mails [{"partition_id":0,"start_offset":1,"end_offset":2}]',
      outcome: 'done',
    });
  });

  test('without the right to a transaction they are sent without one, and only to topics of the queue', async () => {
    const { resend, sentAgain } = await failedQueue('plain', ['a']);
    await deny('moldau-resent-dlq.plain');
    expect([await resend(0, 1), await resend(0, 1)]).toMatchObject([
      { sent_count: 1, is_transactional: false },
      { sent_count: 0 },
    ]);
    const headers = { '__dlq.errors.topic': 'mails', '__dlq.errors.group': 'plain' };
    await client.producer({ value: string() }).send('dlq.plain', { value: 'stray', headers });
    expect((await resend(0, 2)).message).toContain('is for none of the topics plain');
    expect(await sentAgain()).toEqual(['a']);
  });

  test('what a filter of the command line has sent stays sent, and a slow filter is stopped', async () => {
    const { list } = await failedQueue('filtered', ['ann', 'bob']);
    const store = (filter: string) => {
      const metadata = JSON.stringify([{ start: 0, end: 2, of: { filter } }]);
      return admin.alterGroupOffsets('moldau-resent-dlq.filtered', [
        { topic: 'dlq.filtered', partition: 0, offset: 2n, metadata },
      ]);
    };
    await store('value_text == "ann"');
    expect((await list()).data).toMatchObject([{ reason: 'Error: cannot do bob', attempts: 1 }]);
    await store(`${'[0,1,2,3,4,5,6,7,8,9].all(x, '.repeat(9)}true${')'.repeat(9)}`);
    expect((await list()).message).toContain('take too long');
  });

  test('they have the masks of their job, and a read-only console sends none', async () => {
    const { list, resend, sentAgain } = await failedQueue('cards', ['{"card":"secret","to":"ann"}']);
    const shown = await list(guarded);
    expect(shown.data).toMatchObject([{ reason: null, value: { data: expect.stringContaining('ann') } }]);
    expect(JSON.stringify(shown)).not.toContain('secret');
    expect(shown.data).toMatchObject([{ job_id: '@0:0' }]);
    const withoutHeaders = await serve({ masks: [{ topic: 'cards', part: 'headers' }] });
    expect((await list(withoutHeaders)).data).toMatchObject([{ job_id: null }]);
    for (const topic of ['cards', 'dlq.cards']) {
      const events = (await guarded.get(`/api/topics/${topic}/scan?field=value.card&field=value.to`)).bytes.toString();
      expect([/"fields":\[.*,"\\"ann\\""\]/.test(events), events.includes('secret')], topic).toEqual([true, false]);
    }
    expect((await guarded.get('/api/topics/dlq.cards/scan?text=secret')).bytes.toString()).toMatch(
      /event: end\n.*\n.*"scanned_records":1,.*"matched_records":0/,
    );
    expect([(await resend(0, 1, guarded)).code, await sentAgain()]).toEqual(['READ_ONLY', []]);
  });
});

describe('open transactions', () => {
  const listed = async () => (await viewer.get(`${CLUSTER}/open-transactions`)).json?.data;
  const abort = (producer_id: number, by = viewer) =>
    by.ask('POST', `${CLUSTER}/open-transactions:abort`, { producer_id });
  const skipped: string[] = [];

  /** Leaves a transaction open in a new topic, with a plain record after it. Returns its producer id. */
  async function leaveOpen(id: string): Promise<number> {
    await cluster.createTopic(id, { partitions: 1 });
    const [written, ended] = [Promise.withResolvers(), Promise.withResolvers<void>()];
    const work = client.producer({ transactionalId: id, value: string() }).transaction((transaction) => {
      written.resolve(transaction.send(id, { value: 'open' }));
      return ended.promise;
    });
    onTestFinished(async () => {
      ended.resolve();
      await expect(work).rejects.toMatchObject({ name: 'MoldauError' });
    });
    await written.promise;
    await client.producer({ value: string() }).send(id, { value: 'after' });
    return (await admin.describeTransaction(id)).producerId;
  }

  /** Makes the coordinator forget the transaction that began last, as an operator does with a damaged record. */
  async function orphan(): Promise<void> {
    const [end] = await admin.listOffsets([{ topic: '__transaction_state', partition: 0, at: 'latest' }]);
    skipped.push(`__transaction_state:0:${Number(end?.offset) - 1}`);
    await admin.alterConfigs([
      { type: 'cluster', name: '', setting: 'coordinator.skipped.records', value: skipped.join() },
    ]);
    await expect.poll(listed, PATIENT).toMatchObject([{ state: 'ORPHANED', transactional_id: null }]);
  }

  test('one is aborted in its partition only if certainly no coordinator knows it', async () => {
    const producerId = await leaveOpen('pay');
    await admin.alterGroupOffsets('books', [{ topic: 'pay', partition: 0, offset: 0n }]);
    expect(await listed()).toMatchObject([
      { state: 'ONGOING', consumer_groups: ['books'], queues: [], partitions: [{ held_offsets_count: 2 }] },
    ]);
    expect((await abort(producerId)).json.message).toContain('no orphaned transaction');
    const allow = await deny('pay');
    expect(await listed()).toMatchObject([{ state: 'UNKNOWN', transactional_id: null }]);
    expect((await abort(producerId)).json.message).toContain('a coordinator may still commit');
    await allow();
    await orphan();
    expect([(await abort(producerId, guarded)).json.code, await valuesIn('pay')]).toEqual(['READ_ONLY', []]);
    expect([(await abort(producerId)).status, await valuesIn('pay'), await listed()]).toEqual([204, ['after'], []]);
    expect((await viewer.get('/api/audit')).json.data[0]).toMatchObject({
      action: 'abortOrphanedTransaction',
      outcome: 'done',
    });
  });

  test('with the Kafka protocol an orphan must have been silent for 15 minutes', async () => {
    const producerId = await leaveOpen('old');
    await orphan();
    await using kafka = createClient({ bootstrap: [`kafka://${cluster.kafka[0]}`] });
    await expect(kafka.admin().abortOrphanedTransaction(producerId)).rejects.toThrow('silent for 15 minutes');
    using _ = vi.spyOn(kafka.ports.clock, 'wallMs').mockReturnValue(Date.now() + 960_000);
    await kafka.admin().abortOrphanedTransaction(producerId);
    expect(await valuesIn('old')).toEqual(['after']);
  });
});

describe('declared queues', () => {
  test('a letter goes back only to its queue, and not while a consumer group would get it too', async () => {
    const topic = defineTopic('sales', { value: string(), partitions: 1 });
    await client.ensureQueue(defineQueue('stock', { topic }));
    await admin.alterGroupOffsets('archive', [{ topic: 'sales', partition: 0, offset: 0n }]);
    await client.producer({ value: string() }).send('sales', { value: 'order' });
    const ran: bigint[] = [];
    await using _ = client.worker(defineQueue('bills', { topic, retries: 0 }), {}, ({ offset }) => {
      if (ran.push(offset) === 1) throw new Error('down');
    });
    const path = `${CLUSTER}/queues/bills/dead-letters`;
    await expect.poll(async () => (await viewer.get(path)).json.count, PATIENT).toBe(1);
    const { ranges } = (await viewer.get(path)).json;
    const resend = async (validate_only: boolean) =>
      (await viewer.ask('POST', `${path}:resend`, { ranges, validate_only })).json;
    expect(await resend(true)).toMatchObject({
      sent_count: 0,
      other_readers: { consumer_groups: ['archive'], queues: [], gaps: [] },
    });
    expect(await resend(false)).toMatchObject({ code: 'RESEND_REFUSED', message: expect.stringContaining('archive') });
    await admin.deleteGroup('archive');
    expect(await resend(false)).toMatchObject({ sent_count: 1 });
    await expect.poll(() => ran, PATIENT).toEqual([0n, 1n]);
    expect((await admin.listJobs({ group: 'stock', topic: 'sales' })).jobs).toMatchObject([{ offset: 0n }]);
  });

  test('a letter does not go back when its id was sent again', async () => {
    const fines = defineQueue('fines', { value: string(), retries: 0 });
    await client.queue(fines).send('old', { id: 'a' });
    const worker = client.worker(fines, {}, () => Promise.reject(new Error('down')));
    const path = `${CLUSTER}/queues/fines/dead-letters`;
    await expect.poll(async () => (await viewer.get(path)).json.count, PATIENT).toBe(1);
    await worker.close();
    await expect.poll(() => client.queue(fines).send('new', { id: 'a' }), PATIENT).toMatchObject({ duplicate: false });
    const { ranges } = (await viewer.get(path)).json;
    expect((await viewer.ask('POST', `${path}:resend`, { ranges })).json).toMatchObject({
      code: 'RESEND_REFUSED',
      message: expect.stringContaining('--reused-ids'),
    });
    expect(await valuesIn('fines')).toEqual(['old', 'new']);
  });

  test('a mask on a queue or its dead letters hides why a job has failed', async () => {
    const loans = defineQueue('loans', { value: string(), retries: 0 });
    const { id } = await client.queue(loans).send('secret');
    await using _ = client.worker(loans, {}, ({ value }) => Promise.reject(new Error(value)));
    const path = `${CLUSTER}/queues/loans/job?job_id=`;
    await expect.poll(async () => (await viewer.get(path + id)).json.reason, PATIENT).toContain('secret');
    for (const topic of ['loans', 'dlq.loans']) {
      const masked = await serve({ masks: [{ topic, part: 'value' }] });
      expect((await masked.get(`${path}@0:0`)).json).toMatchObject({ job_id: '@0:0', state: 'failed', reason: null });
      expect((await masked.get(path + id)).status).toBe(topic === 'loans' ? 403 : 200);
    }
  });

  test('masks, read-only mode, rights and the audit log apply to jobs and schedules', async () => {
    const queue = client.queue(
      defineQueue('charges', { topic: defineTopic('fee', { value: string(), partitions: 1 }) }),
    );
    const value = '{"card":"secret"}';
    await queue.send(value, { id: 'secret' });
    await queue.send(JSON.stringify({ card: 'secret', cut: 'x'.repeat(70_000) }));
    await queue.schedules.set('daily', { every: '1d', value });
    const masked = await serve({
      masks: [
        { topic: 'fee', part: 'value', path: '$.card' },
        { topic: 'fee', part: 'headers' },
      ],
    });
    const path = `${CLUSTER}/queues/charges`;
    for (const [list, secret] of [
      [`${path}/jobs`, 'secret'],
      [`${path}/schedules`, 'secret'],
      ['/api/topics/charges.schedules/partitions/0/records?offset=0', btoa(value)],
    ] as const) {
      expect(JSON.stringify((await viewer.get(list)).json)).toContain(secret);
      const text = JSON.stringify((await masked.get(list)).json);
      expect(text).toContain('"masked":true');
      expect(text).not.toContain(secret);
    }
    expect((await masked.ask('POST', `${path}/jobs:cancel`, { job_id: 'secret' })).json.code).toBe('MASKING');
    const [job, schedule] = [{ job_id: '@0:0' }, { schedule_name: 'daily' }];
    const changes = {
      pause: undefined,
      resume: undefined,
      purge: {},
      delete: {},
      'jobs:cancel': job,
      'jobs:run': job,
      'schedules:run': schedule,
      'schedules:remove': schedule,
    };
    for (const [below, body] of Object.entries(changes))
      expect((await guarded.ask('POST', `${path}/${below}`, body)).json.code).toBe('READ_ONLY');
    const cancel = () => viewer.ask('POST', `${path}/jobs:cancel`, job);
    await cancel();
    await cancel();
    const acl: NewAcl = {
      principal: 'User:ANONYMOUS',
      operation: 'describe',
      resourceType: 'group',
      resourceName: 'charges',
    };
    await admin.createAcls([acl]);
    await expect.poll(() => admin.describeAcls(acl), PATIENT).toHaveLength(1);
    await cancel();
    expect((await viewer.get('/api/audit')).json.data.slice(0, 3)).toMatchObject(
      ['denied', 'failed', 'done'].map((outcome) => ({
        action: 'cancelJob',
        resource: 'queue_id=charges {"job_id":"@0:0"}',
        outcome,
      })),
    );
  });
});
