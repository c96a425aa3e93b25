import path from 'node:path';
import { createClient, defineQueue, MoldauError, string } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { nativeChecksum } from '@moldau/host';
import {
  alterShareGroupOffsets,
  deleteGroups,
  findCoordinator,
  initProducerId,
  offsetCommit,
  produce,
} from '@moldau/kafka-protocol';
import { BatchBuilder, DELIVER_AT } from '@moldau/records';
import type { NodeInfo } from '@moldau/server';
import { NIGHTLY } from '@moldau/sim-host/test-tier';
import { expect, onTestFinished, test, vi } from 'vitest';
import { KafkaWire } from '../support/kafka-wire.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { until } from '../support/until.ts';

/* Each budget is filled with many small entries, because long texts are counted with more than they take. */

const HEAP_MIB = 256;
const NAME = 'full';
const PARTITIONS = 100;
const JOBS_PER_STEP = 20_000;
const STEPS_MAX = 10_000;
const ALL = Array.from({ length: PARTITIONS }, (_, index) => index);
const ERRORS = { noCoordinator: 15, offsetSize: 28, policy: 44 };
/** The coordinator loads, is not available, has moved, or has not stored the last change of the id. */
const PASSING_ERRORS = [14, 15, 16, 51];
const later = defineQueue('later', { value: string(), partitions: 1 });

test('budgets: a node with both roles serves and restarts while all are full', {
  ...NIGHTLY,
  timeout: 1_200_000,
}, async ({ annotate }) => {
  vi.stubEnv('NODE_OPTIONS', `--max-old-space-size=${HEAP_MIB} --max-semi-space-size=4`);
  const nodes = new LoneNodes();
  onTestFinished(() => nodes.close());
  const given = combined(await freePort(), path.join(nodes.root, NAME));
  const properties = {
    ...given,
    listeners: `${given['listeners']},KAFKA://127.0.0.1:0`,
    'authorizer.class.name': 'StandardAuthorizer',
    'allow.everyone.if.no.acl.found': 'true',
  };
  const first = nodes.start(NAME, properties);
  let info = await nodes.untilReady(NAME, first);
  const note = async (what: string): Promise<void> => {
    const text = await (await fetch(`http://${info.admin}/metrics`)).text();
    const bytes = Number(/^nodejs_heap_size_used_bytes\S* (\d+)$/m.exec(text)?.[1]);
    await annotate(`${what}: ${Math.round(bytes / 2 ** 20)} of ${HEAP_MIB} MiB`);
  };
  await note('empty');
  await fillAll(info, note);
  await expectServed(info, 'before');
  await first.kill();
  const second = nodes.start(NAME, properties);
  info = await nodes.untilReady(NAME, second);
  await expectServed(info, 'after');
  await note('restarted');
  expect(second.child.exitCode).toBeNull();
});

async function fillAll({ grpc, kafka = '' }: NodeInfo, note: (what: string) => Promise<void>): Promise<void> {
  await using client = createClient({ bootstrap: [grpc] });
  const admin = client.admin();
  const wire = await KafkaWire.open(kafka);
  // The requests of one connection wait for each other.
  const wires = await Promise.all(ALL.map(() => KafkaWire.open(kafka)));
  const eachWire = (at: number, ask: (wire: KafkaWire, name: string) => Promise<number>): Promise<number>[] =>
    wires.map((each, index) => ask(each, `g${at * PARTITIONS + index}`));
  await admin.createTopics([{ name: 'orders', partitions: PARTITIONS }]);
  await client.ensureQueue(later);
  for (const keyType of [0, 1])
    await until(
      'a coordinator is found',
      async () => (await wire.ask(findCoordinator, 3, { key: 'x', keyType })).errorCode === 0,
    );
  await until('the coordinators serve', async () => {
    const codes = await Promise.all([...eachWire(0, addGroup), ...eachWire(0, initialize)]);
    return [...codes, await startShareGroup(wire, 'q0')].every((code) => code === 0);
  });
  await note('in use');
  const fill = async (what: string, size: number, step: (at: number) => Promise<boolean>): Promise<void> => {
    let at = 0;
    while (at < STEPS_MAX && (await step(at))) at++;
    expect(at, what).toBeLessThan(STEPS_MAX);
    await note(`${at * size} ${what}`);
  };
  const accepts = async (refusal: number, requests: readonly Promise<number>[]): Promise<boolean> => {
    const codes = await Promise.all(requests);
    expect(codes.filter((code) => code !== 0 && code !== refusal)).toEqual([]);
    return !codes.includes(refusal);
  };
  // The leader reads the delayed jobs only for a worker.
  await using _worker = client.worker(later, {}, () => undefined);
  const jobs = delayedJobs();
  await fill('delayed jobs', JOBS_PER_STEP, () => accepts(ERRORS.policy, [append(wire, jobs)]));
  await fill('transactional ids', PARTITIONS, (at) => accepts(ERRORS.policy, eachWire(at, initialize)));
  await fill('ACLs', PARTITIONS, (at) => {
    const allowed = { principal: 'User:a', resourceType: 'group', operation: 'read' } as const;
    return isAllowed(admin.createAcls(ALL.map((each) => ({ ...allowed, resourceName: `other-${at}-${each}` }))));
  });
  await fill('replicas', PARTITIONS, (at) =>
    isAllowed(admin.createTopics([{ name: `t${at}`, partitions: PARTITIONS }])),
  );
  await fill('share states', PARTITIONS, async (at) => {
    // A write that takes too long has the same error as a refusal.
    if (await accepts(ERRORS.noCoordinator, [startShareGroup(wire, `q${at}`)])) return true;
    return !(await admin.describeProblems()).some(({ summary }) => summary.endsWith('more share states'));
  });
  // Groups need an offset, so their budget comes first.
  await fill('groups', PARTITIONS, (at) => accepts(ERRORS.offsetSize, eachWire(at, addGroup)));
  await fill('offsets', 10 * PARTITIONS, (at) =>
    accepts(
      ERRORS.offsetSize,
      wires.slice(0, 10).map((each, index) => commit(each, `g${10 * at + index}`, ALL)),
    ),
  );
  // That leaves room for the members of later workers.
  await wire.ask(deleteGroups, 2, { groupsNames: ALL.slice(-10).map((at) => `g${1000 + at}`) });
  for (const each of [wire, ...wires]) await each.close();
}

/** Returns a batch of jobs that are due tomorrow, each at another time. */
function delayedJobs(): Uint8Array {
  const builder = new BatchBuilder();
  for (let at = 0; at < JOBS_PER_STEP; at++) {
    const headers = [{ name: DELIVER_AT, value: Buffer.from(`${Date.now() + 86_400_000 + at}`) }];
    builder.append({ key: null, value: Buffer.from('v'), headers }, Date.now());
  }
  return builder.finish(nativeChecksum);
}

async function append(wire: KafkaWire, records: Uint8Array): Promise<number> {
  const topicData = [{ name: 'later', partitionData: [{ index: 0, records }] }];
  const { responses } = await wire.ask(produce, 9, { acks: -1, timeoutMs: 30_000, topicData });
  return firstError(responses.flatMap((topic) => topic.partitionResponses));
}

async function expectServed({ grpc, kafka = '' }: NodeInfo, value: string): Promise<void> {
  await using client = createClient({ bootstrap: [grpc] });
  await until('the full budgets are named', async () => {
    const problems = await client.admin().describeProblems();
    return problems.filter(({ kind }) => kind === 'memory-full').length === 4;
  });
  const wire = await KafkaWire.open(kafka);
  await until(
    'a known group and id go on',
    async () => (await commit(wire, 'g1', ALL)) + (await initialize(wire, 'g1')) === 0,
  );
  await wire.close();
  const done: (string | null)[] = [];
  await using _worker = client.worker(later, {}, (job) => done.push(job.value));
  await client.queue(later).send(value);
  await until('a job behind the delayed ones runs', () => done.includes(value), { deadlineMs: 300_000 });
  await using producer = client.producer({ value: string() });
  await producer.send('orders', { value, partition: 0 });
  await using consumer = client.consumer({
    assignments: [{ topic: 'orders', partition: 0, from: 'earliest' }],
    until: 'end',
    value: string(),
  });
  expect((await Array.fromAsync(consumer)).at(-1)?.value).toBe(value);
}

async function isAllowed(call: Promise<unknown>): Promise<boolean> {
  try {
    await call;
    return true;
  } catch (error) {
    if (error instanceof MoldauError && error.code === 'POLICY_VIOLATION') return false;
    throw error;
  }
}

async function commit(wire: KafkaWire, groupId: string, indexes: readonly number[]): Promise<number> {
  const partitions = indexes.map((partitionIndex) => ({ partitionIndex, committedOffset: 7, committedMetadata: '' }));
  return await retried(async () => {
    const { topics } = await wire.ask(offsetCommit, 8, { groupId, topics: [{ name: 'orders', partitions }] });
    return firstError(topics.flatMap((topic) => topic.partitions));
  });
}

function addGroup(wire: KafkaWire, groupId: string): Promise<number> {
  return commit(wire, groupId, [0]);
}

async function initialize(wire: KafkaWire, transactionalId: string): Promise<number> {
  const request = { transactionalId, transactionTimeoutMs: 60_000 };
  return await retried(async () => (await wire.ask(initProducerId, 4, request)).errorCode);
}

/** Repeats a request while its coordinator loads or is slow, as clients do. */
async function retried(ask: () => Promise<number>): Promise<number> {
  let code = 0;
  await until('the coordinator answers', async () => {
    code = await ask();
    return !PASSING_ERRORS.includes(code);
  });
  return code;
}

async function startShareGroup(wire: KafkaWire, groupId: string): Promise<number> {
  const partitions = ALL.map((partitionIndex) => ({ partitionIndex, startOffset: 0 }));
  const response = await wire.ask(alterShareGroupOffsets, 0, {
    groupId,
    topics: [{ topicName: 'orders', partitions }],
  });
  return firstError([response, ...response.responses.flatMap((topic) => topic.partitions)]);
}

function firstError(results: readonly { readonly errorCode: number }[]): number {
  return results.find(({ errorCode }) => errorCode !== 0)?.errorCode ?? 0;
}
