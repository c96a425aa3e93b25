import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { createClient, defineQueue, string } from '@moldau/client';
import { createAcls, partsOf } from '@moldau/client/parts';
import { startGateway } from '@moldau/gateway';
import { pinoLogger } from '@moldau/host';
import { startCluster } from '@moldau/testing';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { Collector, runCommand } from './run-command.ts';

const stack = new AsyncDisposableStack();
afterAll(() => stack.disposeAsync());
const settings = {
  'authorizer.class.name': 'StandardAuthorizer',
  'super.users': 'User:ANONYMOUS',
  'offsets.topic.num.partitions': 1,
  'transaction.state.log.num.partitions': 1,
};
const cluster = stack.use(await startCluster({ settings }));
const logger = pinoLogger({ level: 'silent' });
const gateway = stack.use(
  await startGateway({ client: { bootstrap: cluster.bootstrap, logger }, listen: '127.0.0.1:0', logger }),
);
const client = cluster.client({ logger });
const admin = client.admin();
const value = string();
const PATIENT = { timeout: 30_000 };

function moldau(line: string, ...more: string[]) {
  return runCommand(['-b', cluster.bootstrap.join(), ...line.split(' '), ...more], {}, createClient);
}

/** Runs a command on a terminal, and answers its question with yes after `meanwhile` has run. */
async function confirmedAfter(line: string, meanwhile: () => Promise<unknown>, ...more: string[]) {
  const [stdin, err] = [new PassThrough(), new Collector()];
  const argv = ['-b', cluster.bootstrap.join(), ...line.split(' '), ...more];
  const ended = runCommand(argv, { stdin, err, terminal: true }, createClient);
  await expect.poll(() => err.text, PATIENT).toContain('[y/N]');
  await meanwhile();
  stdin.end('y\n');
  return await ended;
}

function conflict(text: string) {
  return { code: 1, err: expect.stringMatching(`has changed since this was planned: .*${text}`) };
}

// biome-ignore lint/suspicious/noExplicitAny: the tests say which shape they expect
async function ask(method: string, path: string, body?: unknown): Promise<{ status: number; json: any }> {
  const content = body !== undefined && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  const response = await fetch(`${gateway.url}/v3/clusters/-${path}`, { method, ...content });
  const text = await response.text();
  return { status: response.status, json: text === '' ? undefined : JSON.parse(text) };
}

function refusal(status: number, text: string) {
  return { status, json: { message: expect.stringContaining(text) } };
}

/** Makes a queue in which these jobs have failed, and returns the path of its letters. */
async function failedQueue(name: string, ids: readonly string[]): Promise<string> {
  const declared = defineQueue(name, { value, retries: 0, partitions: 1 });
  for (const id of ids) await client.queue(declared).send('job', { id });
  await using _ = client.worker(declared, {}, () => Promise.reject(new Error('no')));
  const path = `/queues/${name}/dead-letters`;
  await expect.poll(async () => (await ask('GET', path)).json.count, PATIENT).toBe(ids.length);
  return path;
}

function range(start_offset: number, end_offset: number) {
  return { ranges: [{ partition_id: 0, start_offset, end_offset }] };
}

describe('names that match nothing', () => {
  test('they are refused, with the right spelling', async () => {
    const acl = { resource_type: 'TOPIC', resource_name: 'a', pattern_type: 'LITERAL', host: '*', operation: 'READ' };
    const denial = { ...acl, principal: 'user:ann', permission: 'DENY' };
    expect(await ask('POST', '/acls', denial)).toMatchObject(refusal(400, 'write "User:ann"'));
    expect(await ask('PUT', '/users/ann%20', { password: 'x' })).toMatchObject(refusal(400, 'write "ann"'));
    const quota = { entity: [{ type: 'user', name: 'User:ann' }], values: { producer_byte_rate: 1 } };
    expect(await ask('POST', '/quotas:alter', quota)).toMatchObject(refusal(400, 'write "ann"'));
    const member = { team_name: 'ops ', user_names: ['ann'] };
    expect(await ask('POST', '/team-members:add', member)).toMatchObject(refusal(400, 'write "ops"'));
    for (const user of ['ann ', 'user:ann', 'User: ann'])
      expect(await moldau('acl create --deny --read a --dry-run --user', user)).toMatchObject({
        code: 2,
        err: expect.stringContaining('write "User:ann"'),
      });
    expect(await admin.describeAcls()).toEqual([]);
  });

  test('one that a mirror or a tool of Kafka has stored is reported, and can be deleted', async () => {
    const acl = { principal: 'user:ann', operation: 'read', resourceType: 'topic', resourceName: 'a' } as const;
    await createAcls(partsOf(client), [acl], {});
    const unmatched = async () => (await admin.describeProblems()).filter(({ kind }) => kind === 'name-unmatched');
    await expect.poll(unmatched, PATIENT).toMatchObject([{ summary: '1 ACL has a name that matches nothing' }]);
    expect((await moldau('acl list')).err).toContain('write "User:ann"');
    expect((await ask('GET', '/acls')).json.data).toMatchObject([{ problem: expect.stringContaining('"User:ann"') }]);
    expect(await moldau('acl delete --user user:ann -y')).toMatchObject({ code: 0 });
    await expect.poll(unmatched, PATIENT).toEqual([]);
  });
});

describe('internal state', () => {
  test('the group that remembers resent letters has no lag and stays, so that no job runs twice', async () => {
    const letters = await failedQueue('mails', ['a', 'b', 'c']);
    expect((await ask('POST', `${letters}:resend`, range(1, 2))).json).toMatchObject({ sent_count: 1 });
    const group = '/consumer-groups/moldau-resent-dlq.mails';
    expect((await ask('GET', `${group}/summary`)).json).toMatchObject({ lag: 0, owner: { kind: 'dead-letters' } });
    expect(await ask('DELETE', group)).toMatchObject(refusal(400, 'moldau dead-letter resend dlq.mails'));
    expect((await moldau('group delete moldau-resent-dlq.mails -y')).code).not.toBe(0);
    expect((await ask('POST', `${letters}:resend`, range(0, 3))).json).toMatchObject({ sent_count: 2 });
  });

  test('the dead-letter topic of a queue is left to dead-letter, until the queue has another or is deleted', async () => {
    await failedQueue('fines', ['a']);
    const advice = 'moldau dead-letter discard dlq.fines';
    for (const line of ['topic delete dlq.fines', 'topic delete-records dlq.fines --before end'])
      expect((await moldau(`${line} -y`)).err).toContain(advice);
    expect(await ask('DELETE', '/topics/dlq.fines')).toMatchObject(refusal(400, advice));
    await client.ensureQueue(defineQueue('fines', { value, deadLetterTopic: 'dlq.other' }), { force: true });
    await expect.poll(() => moldau('topic delete dlq.fines -y'), PATIENT).toMatchObject({ code: 0 });
    expect((await moldau('topic delete dlq.other -y')).err).toContain('the queue fines');
    await expect.poll(() => moldau('queue delete fines -y'), PATIENT).toMatchObject({ code: 0 });
    await expect.poll(() => moldau('topic delete dlq.other -y'), PATIENT).toMatchObject({ code: 0 });
  });

  test('the group and the topics of a stream application are left to streams reset', async () => {
    const configs = { 'cleanup.policy': 'compact', 'segment.bytes': '67108864' };
    await admin.createTopics([
      { name: 'sales', partitions: 1 },
      ...['totals-topology', 'totals-sum-changelog', 'price-changelog'].map((name) => ({ name, configs })),
    ]);
    await admin.alterGroupOffsets('totals', [{ topic: 'sales', partition: 0, offset: 0n, metadata: 'streamTimeMs=1' }]);
    const reset = { to: { type: 'EARLIEST' }, validate_only: true };
    const refused = refusal(400, 'moldau streams reset totals');
    expect(await ask('POST', '/consumer-groups/totals/offsets:reset', reset)).toMatchObject(refused);
    expect(await ask('DELETE', '/topics/totals-sum-changelog')).toMatchObject(refused);
    for (const line of ['group seek totals --to start', 'group delete totals', 'topic delete totals-topology'])
      expect((await moldau(`${line} -y`)).err).toContain('moldau streams reset totals');
    expect(await moldau('group seek totals --to start --allow-internal -y')).toMatchObject({ code: 0 });
    expect(await ask('DELETE', '/topics/price-changelog')).toMatchObject({ status: 204 });
    expect(await ask('DELETE', '/topics/totals-sum-changelog?allow_internal=true')).toMatchObject({ status: 204 });
  });

  test('a config that loses records of an owned topic, or its mark, is refused', async () => {
    const configs = { 'cleanup.policy': 'compact', 'segment.bytes': '67108864' };
    const topic = 'cents-sum-changelog';
    await admin.createTopics(['cents-topology', topic].map((name) => ({ name, partitions: 1, configs })));
    const advice = 'moldau streams reset cents';
    for (const change of ['cleanup.policy=delete retention.ms=1s', 'cleanup.policy=', 'segment.bytes=1MiB'])
      expect((await moldau(`topic config set ${topic} ${change}`)).err).toContain(advice);
    const [base, data] = [`/topics/${topic}/configs`, [{ name: 'cleanup.policy', value: 'delete' }]];
    for (const verb of ['plan', 'alter'])
      expect(await ask('POST', `${base}:${verb}`, { data })).toMatchObject(refusal(400, advice));
    expect(await ask('PUT', `${base}/cleanup.policy`, { value: 'delete' })).toMatchObject(refusal(400, advice));
    expect(await ask('DELETE', `${base}/cleanup.policy`)).toMatchObject(refusal(400, advice));
    using directory = mkdtempDisposableSync(path.join(tmpdir(), 'owned-'));
    const file = path.join(directory.path, 'cluster.json');
    writeFileSync(file, JSON.stringify({ topics: [{ name: topic, config: { 'cleanup.policy': 'delete' } }] }));
    expect((await moldau('cluster apply', file)).err).toContain(advice);
    expect(await moldau('cluster apply --allow-internal --dry-run', file)).toMatchObject({ code: 0 });
    expect(await moldau(`topic config set ${topic} max.compaction.lag.ms=1h`)).toMatchObject({ code: 0 });
    expect(await moldau(`topic config unset ${topic} segment.bytes --allow-internal --dry-run`)).toMatchObject({
      code: 0,
    });
    expect(await ask('POST', `${base}:alter?allow_internal=true`, { data })).toMatchObject({ status: 204 });
  });

  test('the configs that the manual changes on owned topics are not refused', async () => {
    await client.ensureQueue(defineQueue('bills', { value, partitions: 1 }));
    expect(await moldau('topic config set bills retention.ms=1h')).toMatchObject({ code: 0 });
    expect((await moldau('topic config set bills cleanup.policy=compact')).code).not.toBe(0);
    await cluster.createTopic('_schemas', { partitions: 1 });
    expect((await moldau('topic config set _schemas retention.ms=1s')).err).toContain('moldau schema delete');
    expect(await moldau('topic config set _schemas cleanup.policy=compact')).toMatchObject({ code: 0 });
  });

  test('the group and the topics of a queue are left to its commands, and its topic is free afterwards', async () => {
    const queue = client.queue(defineQueue('reports', { value, partitions: 1 }));
    await queue.send('job');
    await queue.schedules.set('daily', { every: '1d', value: 'job' });
    const { topic } = client.schedules('reports');
    for (const line of ['group delete reports', 'topic delete-records reports --before end', `topic delete ${topic}`])
      expect((await moldau(`${line} -y`)).err).toContain('moldau queue delete reports');
    expect(await moldau('queue delete reports -y')).toMatchObject({ code: 0 });
    await expect.poll(() => moldau('topic delete reports -y'), PATIENT).toMatchObject({ code: 0 });
  });

  test('nobody joins the group of a sink or of a stream application, which would miss the records', async () => {
    await cluster.createTopic('copied', { partitions: 1 });
    await client.producer({ value }).send('copied', { value: 'x' });
    for (const [group, metadata, advice] of [
      ['connect-sink', 'moldau-connect', 'moldau connect offsets'],
      ['counts', 'streamTimeMs=1', 'moldau streams reset counts'],
    ] as const) {
      await admin.alterGroupOffsets(group, [{ topic: 'copied', partition: 0, offset: 0n, metadata }]);
      expect.soft((await moldau(`consume copied -g ${group} -n 1`)).err).toContain(advice);
      const offsets = [{ topic_name: 'copied', partition_id: 0, offset: 1 }];
      for (const [verb, more] of Object.entries({ 'poll?wait_ms=0': {}, ack: { offsets } })) {
        const response = await fetch(`${gateway.url}/groups/${group}/consumers/one/${verb}`, {
          method: 'POST',
          headers: { 'content-type': 'application/json' },
          body: JSON.stringify({ topics: ['copied'], ...more }),
        });
        expect.soft([response.status, await response.text()]).toEqual([400, expect.stringContaining(advice)]);
      }
      expect(await admin.listGroupOffsets(group)).toMatchObject([{ offset: 0n, metadata }]);
    }
    expect(await moldau('consume copied -g counts -n 1 --allow-internal')).toMatchObject({ code: 0 });
  });

  test('waiting jobs are not taken for dead letters', async () => {
    await client.queue(defineQueue('waits', { value, partitions: 1 })).send('job');
    await cluster.createTopic('aside', { partitions: 1 });
    for (const line of ['resend waits --to aside --dry-run', 'discard waits -y'])
      expect.soft((await moldau(`dead-letter ${line} --without-headers`)).err).toContain('moldau queue purge waits');
    expect(await admin.listOffsets([{ topic: 'waits', partition: 0, at: 'earliest' }])).toMatchObject([{ offset: 0n }]);
  });

  test('a discard whose filter selects no letter fails, and an empty search is refused', async () => {
    await cluster.createTopic('dlq.kept', { partitions: 1 });
    await client.producer({ value }).send('dlq.kept', { value: 'x', headers: { '__dlq.errors.topic': 'kept' } });
    const discard = (...more: string[]) => moldau('dead-letter discard dlq.kept -y', ...more);
    expect.soft(await discard('-g', 'nobody')).toMatchObject({ code: 1, err: expect.stringContaining('no effect') });
    expect(await discard('--search', '')).toMatchObject({ code: 2, err: expect.stringContaining('is empty') });
  });

  test('the owners of many topics cost as many requests as those of one', async () => {
    const configs = { 'errors.deadletterqueue.group.enable': 'true' };
    const names = ['dlq.a', 'dlq.b', 'dlq.c'];
    await admin.createTopics(names.map((name) => ({ name, partitions: 1, configs })));
    const requestsFor = async (topics: readonly string[]) => {
      const spied = cluster.client({ logger });
      const own = spied.admin();
      vi.spyOn(spied, 'admin').mockReturnValue(own);
      const spies = [vi.spyOn(own, 'describeConfigs'), vi.spyOn(own, 'describeQueues')];
      const argv = ['-b', cluster.bootstrap.join(), 'topic', 'delete', ...topics, '--dry-run'];
      expect(await runCommand(argv, {}, () => spied)).toMatchObject({ code: 0 });
      return spies.map(({ mock }) => mock.calls.length);
    };
    expect(await requestsFor(names)).toEqual(await requestsFor(['dlq.a']));
    // A missing topic hides no other.
    await client.ensureQueue(defineQueue('hidden', { value, partitions: 1 }));
    expect((await moldau('topic delete missing hidden --dry-run')).err).toContain('moldau queue delete hidden');
  });

  test('the plans for a topic of a user name the queues that lose their jobs', async () => {
    await cluster.createTopic('bought', { partitions: 1, configs: { 'queue.groups': 'receipts' } });
    await client.producer({ value }).send('bought', { value: 'job' });
    for (const line of ['topic delete-records bought --before end', 'topic delete bought'])
      expect.soft((await moldau(`${line} --dry-run`)).err).toMatch(/unfinished jobs.* queue receipts/);
    const cut = await ask('POST', '/topics/bought/records:delete', { partitions: 'all', validate_only: true });
    expect(cut.json.loss).toContain('queue receipts');
  });
});

describe('a change names its state', () => {
  test('creating a user replaces no password, also if two do it at once', async () => {
    const create = (password: string) => ask('PUT', '/users/bob', { password, expected_exists: false });
    expect((await Promise.all([create('one'), create('two')])).map(({ status }) => status).sort()).toEqual([200, 409]);
    expect(await create('three')).toMatchObject(refusal(409, 'user bob exists already'));
    expect(await ask('PUT', '/users/gone', { password: 'x', expected_exists: true })).toMatchObject({ status: 409 });
  });

  test('a user that has got another password since it was shown is not deleted', async () => {
    const renew = (password: string) => admin.setPassword({ name: 'eve', password });
    const deletion = async () => `/users/eve?expected_version=${(await ask('GET', '/users/eve')).json.version}`;
    await renew('one');
    const outdated = await deletion();
    expect(await confirmedAfter('user delete eve', () => renew('two'))).toMatchObject(conflict('another password'));
    expect(await ask('DELETE', outdated)).toMatchObject(refusal(409, 'another password'));
    // A script with an unset variable sends these.
    for (const path of ['/users/eve?expected_version=', '/topics/any?expected_topic_id='])
      expect(await ask('DELETE', path)).toMatchObject(refusal(400, 'expected_'));
    expect(await ask('DELETE', await deletion())).toMatchObject({ status: 204 });
  });

  test.for(['discard', 'resend'])('dead-letter %s takes no letter that was not shown', async (verb) => {
    const [topic, origin] = [`dlq.of-${verb}`, `of-${verb}`];
    await cluster.createTopic(origin, { partitions: 1 });
    await using producer = client.producer({ value });
    const write = () => producer.send(topic, { value: 'x', headers: { '__dlq.errors.topic': origin } });
    const create = () => cluster.createTopic(topic, { partitions: 1 }).then(write);
    const line = `dead-letter ${verb} ${topic}`;
    await create();
    const replace = () => admin.deleteTopics([topic]).then(create);
    expect(await confirmedAfter(line, replace)).toMatchObject(conflict('created again'));
    expect(await confirmedAfter(line, write)).toMatchObject({
      code: 0,
      err: expect.stringMatching(/(sent|discarded) 1 letter/),
    });
    expect(await admin.listOffsets([{ topic, partition: 0, at: 'earliest' }])).toMatchObject([{ offset: 1n }]);
  });

  test('cluster apply replaces nothing that has changed since its plan', async () => {
    using folder = mkdtempDisposableSync(path.join(tmpdir(), 'moldau-guards-'));
    const file = path.join(folder.path, 'cluster.json');
    // The loss of this ACL makes the command ask.
    await admin.createAcls([{ principal: 'User:zed', operation: 'read', resourceType: 'topic', resourceName: 'a' }]);
    const apply = (declared: object, meanwhile: () => Promise<unknown>) => {
      writeFileSync(file, JSON.stringify({ ...declared, users: [{ name: 'zed', acls: [] }] }));
      return confirmedAfter('cluster apply', meanwhile, file);
    };
    const name = 'applied';
    const create = () => cluster.createTopic(name, { partitions: 1 });
    await create();
    const keep = () => admin.alterConfigs([{ type: 'topic', name, setting: 'retention.ms', value: '-1' }]);
    expect(await apply({ topics: [{ name, config: { 'retention.ms': '1h' } }] }, keep)).toMatchObject(
      conflict('"-1" now'),
    );
    const replace = () => admin.deleteTopics([name]).then(create);
    expect(await apply({ topics: [{ name, partitions: 2 }] }, replace)).toMatchObject(conflict('created again'));
    const limit = () => admin.alterQuotas([{ entity: { user: 'zed' }, values: { producer_byte_rate: 5 } }]);
    const quotas = [{ user: 'zed', config: { producer_byte_rate: 1000 } }];
    expect(await apply({ quotas }, limit)).toMatchObject(conflict('5 now'));
    const declare = () => client.ensureQueue(defineQueue('declared', { value, partitions: 1, retries: 7 }));
    expect(await apply({ queues: [{ name: 'declared', retries: 1 }] }, declare)).toMatchObject(conflict('7 now'));
  });

  test('a quota takes units, and is not replaced unseen', async () => {
    const entity = [{ type: 'user', name: 'bob' }];
    const set = (producer_byte_rate: string) =>
      ask('POST', '/quotas:alter', {
        entity,
        values: { producer_byte_rate },
        expected_values: { producer_byte_rate: null },
      });
    expect(await set('2.5')).toMatchObject(refusal(400, 'such as 10MiB or 800000'));
    expect((await Promise.all([set('10MiB'), set('20MiB')])).map(({ status }) => status).sort()).toEqual([204, 409]);
    expect(await set('1MiB')).toMatchObject(refusal(409, 'now, not unset'));
    expect((await moldau('quota set --user bob producer_byte_rate=1MiB')).err).toMatch(
      /old producer_byte_rate is \d{8}/,
    );
  });

  test('a group that has read on since it was shown is not deleted', async () => {
    await cluster.createTopic('read', { partitions: 1 });
    const commit = (offset: bigint) => admin.alterGroupOffsets('reader', [{ topic: 'read', partition: 0, offset }]);
    const deletion = async () =>
      `/consumer-groups/reader?expected_offsets_version=${(await ask('GET', '/consumer-groups/reader/summary')).json.offsets_version}`;
    await commit(0n);
    const outdated = await deletion();
    await commit(1n);
    expect(await ask('DELETE', outdated)).toMatchObject(refusal(409, 'other offsets'));
    expect(await ask('DELETE', await deletion())).toMatchObject({ status: 204 });
  });

  test('jobs that were sent after a preview outlive the purge, and stop the deletion', async () => {
    const queue = client.queue(defineQueue('late', { value, partitions: 1 }));
    await queue.send('shown', { id: 'shown' });
    const { state: expected_state } = (await ask('POST', '/queues/late/purge', { validate_only: true })).json;
    await queue.send('unseen', { id: 'unseen' });
    expect(await ask('POST', '/queues/late/delete', { expected_state })).toMatchObject(
      refusal(409, '2 unfinished jobs'),
    );
    expect(await ask('POST', '/queues/late/purge', { expected_state })).toMatchObject({ status: 200 });
    expect((await queue.jobs()).jobs).toMatchObject([{ id: 'unseen' }]);
    expect(await ask('POST', '/queues/late/delete', { expected_state })).toMatchObject(refusal(409, 'new jobs'));
    const ofOtherTopic = { job_id: '@0:1', expected_topic_id: 'AAAAAAAAAAAAAAAAAAAAAg' };
    expect(await ask('POST', '/queues/late/jobs:cancel', ofOtherTopic)).toMatchObject({ status: 409 });

    await queue.schedules.set('tick', { every: '1d', value: 'a' });
    const [{ version }] = (await ask('GET', '/queues/late/schedules')).json.data;
    await queue.schedules.set('tick', { every: '1d', value: 'b' });
    const removal = { schedule_name: 'tick', expected_version: version };
    expect(await ask('POST', '/queues/late/schedules:remove', removal)).toMatchObject(refusal(409, 'another job'));
  });
});

test('previews: the gateway and a dry run say the same of a lower retention and of more partitions', async () => {
  await cluster.createTopic('kept', { partitions: 1, configs: { 'retention.ms': '-1' } });
  const lower = (await ask('POST', '/topics/kept/configs:plan', { data: [{ name: 'retention.ms', value: '1h' }] }))
    .json;
  expect(lower.effects).toEqual([expect.stringContaining('older than 1 h')]);
  expect((await moldau('topic config set kept retention.ms=1h --dry-run')).err).toContain(lower.effects[0]);
  const grown = (await ask('PATCH', '/topics/kept', { partitions_count: 2, validate_only: true })).json;
  expect((await moldau('topic add-partitions kept --to 2 --dry-run')).err).toContain(grown.effects.join('\n'));
  expect((await ask('GET', '/topics/kept')).json.partitions_count).toBe(1);
  expect((await ask('GET', '/topics/kept/configs/retention.ms')).json.value).toBe('-1');
});

test('a terminal is asked before a config loses records', async () => {
  await cluster.createTopic('asked', { partitions: 1, configs: { 'retention.ms': '-1' } });
  const inForce = async () => (await ask('GET', '/topics/asked/configs/retention.ms')).json.value;
  const unchanged = async () => expect(await inForce()).toBe('-1');
  const ended = await confirmedAfter('topic config set asked retention.ms=1h', unchanged);
  expect(ended).toMatchObject({ code: 0, err: expect.stringContaining('cannot be undone. Continue?') });
  await expect.poll(inForce, PATIENT).toBe('3600000');
});

test('run a schedule: requests with one id send one job', async () => {
  const queue = client.queue(defineQueue('sweeps', { value, partitions: 4 }));
  await queue.schedules.set('daily', { every: '1d', value: 'job' });
  const run = async () =>
    (await ask('POST', '/queues/sweeps/schedules:run', { schedule_name: 'daily', job_id: 'once' })).json;
  const answers = await Promise.all([run(), run(), run()]);
  expect(answers.map(({ is_duplicate }) => is_duplicate).sort()).toEqual([false, true, true]);
  expect((await moldau('queue schedule run sweeps daily --id once')).err).toContain('nothing was sent');
  expect((await queue.jobs()).jobs).toMatchObject([{ id: 'once' }]);
});

test('dead letters: one is discarded once, and is not sent back with the others', async () => {
  const letters = await failedQueue('bills', ['a', 'b', 'c']);
  const request = { ...range(1, 2), expected_topic_id: (await ask('GET', letters)).json.topic_id };
  expect(await ask('POST', `${letters}:discard`, { ...request, expected_topic_id: 'other' })).toMatchObject({
    status: 409,
  });
  for (const discarded_count of [1, 0])
    expect((await ask('POST', `${letters}:discard`, request)).json).toEqual({ discarded_count });
  expect((await ask('POST', `${letters}:resend`, range(0, 3))).json).toMatchObject({ sent_count: 2 });
});

test('run now: the job is due since that request, not since it was sent', async () => {
  const queue = client.queue(defineQueue('later', { value, partitions: 1 }));
  await queue.send('job', { id: 'a', delay: '1d' });
  await cluster.clock.advance(3_600_000);
  await queue.runNow('a');
  const [job] = (await queue.jobs()).jobs;
  expect((job?.dueMs ?? 0) - (job?.timestamp ?? 0)).toBeGreaterThanOrEqual(3_600_000);
  expect((await queue.counts()).oldestSeconds).toBeLessThan(600);
});
