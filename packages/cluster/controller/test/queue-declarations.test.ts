import { errorCodeFromNumber, present } from '@moldau/base';
import {
  type ClusterImage,
  declaredQueue,
  decodeSnapshot,
  diffImages,
  encodeSnapshot,
  queueRecordsOf,
  shareGroupConfig,
  topicConfig,
} from '@moldau/metadata';
import {
  AlterConfigsRequest,
  ConfigChange,
  DeclareQueueRequest,
  MetadataRecord,
  NewTopic,
  QueueRecord,
  QueueRules,
} from '@moldau/proto';
import { expect, test } from 'vitest';
import { alterConfigs } from '../src/managers/configs.ts';
import type { Decision } from '../src/managers/decision.ts';
import { deleteQueue, storeQueue } from '../src/managers/queue-declarations.ts';
import { createTopics } from '../src/managers/topics.ts';
import { apply, cluster, context } from './images.ts';

const RULES = { isOrderedByKey: true, deliveries: 8, rateLimit: 10, maxBytes: 500, deadLetterTopic: 'dlq.q' };
const endAt = (offset: number) => [{ offset, historyEnd: offset, leaderEpoch: 0 }];

/** A cluster with the topics `q` and `dlq.q`. */
class Scene {
  image: ClusterImage;
  readonly #context = context();

  constructor(level = 18) {
    this.image = apply(cluster(), [{ record: { kind: 'featureLevel', value: { name: 'metadata.version', level } } }]);
    for (const name of ['q', 'dlq.q']) this.create(name);
  }

  get group() {
    return shareGroupConfig(this.image, 'q');
  }

  get queue() {
    return declaredQueue(this.image, 'q', 'q');
  }

  create(name: string, configs: Record<string, string> = {}): string | undefined {
    const topic = { name, partitions: 1, replicationFactor: 1, configs: new Map(Object.entries(configs)) };
    const request = { topics: [NewTopic.create(topic)], validateOnly: false };
    return this.#take(createTopics(this.image, request, this.#context)).topics[0]?.outcome?.message;
  }

  declare(rules: Partial<QueueRules>, more: Partial<DeclareQueueRequest> = {}, alterableTopics = ['q', 'dlq.q']): this {
    const declaration = DeclareQueueRequest.create({ name: 'q', topic: 'q', rules: QueueRules.create(rules), ...more });
    const topicId = this.idOf(declaration.topic);
    this.#take(storeQueue(this.image, { declaration, topicId, ends: endAt(50), alterableTopics }));
    return this;
  }

  delete(name = 'q'): this {
    this.#take(deleteQueue(this.image, { name, topicId: this.idOf('q'), ends: endAt(30) }));
    return this;
  }

  /** @param words `TYPE NAME CONFIG VALUE`; without the value it is unset */
  alter(words: string, { replace = false } = {}): string {
    const [resourceType, resourceName, name, value] = words.split(' ');
    const change = ConfigChange.create({ resourceType, resourceName, name, value } as ConfigChange);
    const request = AlterConfigsRequest.create({ changes: [change], resources: [{ ...change, replace }] });
    const [outcome] = this.#take(alterConfigs(this.image, request, this.#context)).outcomes;
    return outcome?.errorCode ? `${errorCodeFromNumber(outcome.errorCode)} ${outcome.message}` : 'ok';
  }

  idOf(topic: string): string {
    return present(this.image.topicIds.get(topic), 'the topic');
  }

  #take<Response>({ records, respond }: Decision<Response>): Response {
    this.image = apply(this.image, records);
    return respond(0);
  }
}

test.each([
  ['topic q queue.groups', /^POLICY_VIOLATION .* moldau queue delete q/],
  ['topic q queue.groups other', /moldau queue delete q/],
  ['group q share.order none', /^POLICY_VIOLATION .* defineQueue/],
  ['group q share.isolation.level', /read_committed/],
  ['group q share.delivery.count.limit 7', /=8 or more/],
  ['group q errors.deadletterqueue.topic.name', /=dlq.q/],
  ['topic dlq.q retention.ms 5000', /failed jobs/],
  ['topic dlq.q cleanup.policy compact', /failed jobs/],
  ['topic dlq.q queue.groups q', /belongs to topic q/],
  // After these two codes a client of 0.2 goes on.
  ['group q share.rate.limit 99', /^GROUP_AUTHORIZATION_FAILED/],
  ['topic q queue.max.bytes 99', /^TOPIC_AUTHORIZATION_FAILED/],
  ['group q share.delivery.count.limit 9', /^ok/],
  ['group q share.paused true', /^ok/],
  ['topic q queue.id.window.ms 5000', /^ok/],
])('queue declaration: only what it states is protected: %s', (change, outcome) => {
  expect(new Scene().declare(RULES).alter(change)).toMatch(outcome);
});

test.each([17, 18])('queue declaration: replacing all configs leaves a queue of configs alone at level %i', (level) => {
  const scene = new Scene(level);
  for (const change of ['topic q queue.groups q', 'group q share.order key', 'topic q retention.ms 5'])
    scene.alter(change);
  for (const change of ['topic q max.message.bytes 2000000', 'group q normal.wait.ms 5'])
    expect(scene.alter(change, { replace: true })).toBe('ok');
  expect(topicConfig(scene.image, 'q')).toMatchObject({ queueGroups: ['q'], retentionMs: 604_800_000 });
  expect(scene.group.isOrderedByKey).toBe(true);
  expect(scene.alter('topic q queue.groups')).toMatch(level === 17 ? 'ok' : 'moldau queue delete');
});

test('queue declaration: its dead-letter topic follows the size of its jobs, and no default of the cluster', () => {
  const scene = new Scene().declare(RULES);
  expect(scene.alter('topic q max.message.bytes 5000000', { replace: true })).toBe('ok');
  expect(scene.alter('cluster  log.retention.bytes 1000')).toBe('ok');
  expect(scene.alter('topic dlq.q segment.ms 100000', { replace: true })).toBe('ok');
  const kept = { maxMessageBytes: 5_016_384, retentionBytes: -1, retentionMs: -1 };
  expect(topicConfig(scene.image, 'dlq.q')).toMatchObject(kept);
});

test('queue declaration: only a replacement goes back, or removes a rule', () => {
  const scene = new Scene().declare(RULES).declare({ rateLimit: 20 });
  scene
    .declare(RULES)
    .declare({ rateLimit: 30 }, { mode: 'create' })
    .declare({ rateLimit: 40 }, { validateOnly: true });
  expect(scene.group).toMatchObject({ rateLimit: 20, isOrderedByKey: true });
  scene.declare({ rateLimit: 10 }, { mode: 'replace' }).declare(RULES);
  expect(scene.group).toMatchObject({ rateLimit: 10, isOrderedByKey: false, deadLetterTopic: 'dlq.q' });
  expect(scene.queue?.maxBytes).toBe(2 ** 30);
});

test('queue declaration: the queues of a topic have their own bytes, and the longest window of ids', () => {
  const scene = new Scene().declare({ maxBytes: 5, idWindowMs: 9000 }, { name: 'a' }).declare({ idWindowMs: 2000 });
  const queues = [{ maxBytes: 5 }, { maxBytes: 2 ** 30 }];
  expect(topicConfig(scene.image, 'q')).toMatchObject({ jobIdWindowMs: 9000, queues });
});

test('queue declaration: a queue of 0.2 migrates with its start, and keeps failed jobs only if it asks', () => {
  const scene = new Scene();
  for (const change of ['group q errors.deadletterqueue.topic.name dlq.q', 'topic q queue.groups q'])
    scene.alter(change);
  expect(scene.declare(RULES, { startsAtEnd: true }).queue).toMatchObject({
    isStored: true,
    starts: [],
    keepsFailed: false,
  });
  expect(topicConfig(scene.image, 'dlq.q').retentionMs).toBe(604_800_000);
  expect(scene.declare({ maxFailed: 5 }).queue).toMatchObject({ keepsFailed: true, failedMax: 5 });
});

test('queue declaration: after a deletion any client begins at its offsets', () => {
  const scene = new Scene().declare(RULES).delete();
  expect(scene.queue).toBeUndefined();
  scene.alter('topic q queue.groups q');
  expect(scene.queue).toMatchObject({ isStored: false, starts: [{ offset: 30 }] });
  expect(scene.delete().declare({}).queue?.starts).toMatchObject([{ offset: 30, historyEnd: 50 }]);
});

test('queue declaration: a topic forgets its oldest deleted queues, and a deleted topic all', () => {
  const scene = new Scene();
  for (let index = 0; index < 257; index++) scene.declare({}, { name: `g${index}` }).delete(`g${index}`);
  const records = queueRecordsOf(scene.image, 'q');
  expect([records.length, records[0]?.name]).toEqual([256, 'g1']);
  expect(
    apply(scene.image, [{ record: { kind: 'removeTopic', value: { topicId: scene.idOf('q') } } }]).queues.size,
  ).toBe(0);
});

test('queue declaration: wrong ones are refused', () => {
  const scene = new Scene();
  expect(() => scene.declare(RULES, {}, ['q'])).toThrow('configs of topic dlq.q');
  expect(() => scene.declare({}, { name: 'a' }).declare({ maxBytes: 1 }, { name: 'a' }, [])).toThrow('of topic q');
  expect(() => scene.declare({}, { name: 'a,b' })).toThrow('no comma');
  expect(() => scene.declare({ rateWindowMs: 1 })).toThrow('from 100');
  expect(() => scene.declare({ deadLetterTopic: 'failed' })).toThrow('does not begin with');
  expect(() => scene.declare({}, { copy: QueueRecord.create({}) })).toThrow('no copy of a mirror');
  expect(() => scene.declare({}).declare({}, { topic: 'dlq.q' })).toThrow('belongs to topic q');
  expect(scene.create('copy', { 'queue.groups': 'q' })).toContain('belongs to topic q');
  expect(() => new Scene(17).declare({})).toThrow('level 18');
});

test('queue declaration: a snapshot has it, and shows its change as one of its topic', () => {
  const scene = new Scene().declare(RULES);
  const before = scene.image;
  const loaded = decodeSnapshot(encodeSnapshot(scene.declare({ timeoutMs: 5 }).image));
  expect(loaded.queues).toEqual(scene.image.queues);
  expect(diffImages(before, loaded).configs).toEqual([{ type: 'topic', name: 'q' }]);
});

test('queue declaration: the format of level 18', () => {
  const hex = 'da012d0a01711201741a15080110021803200428053006380740084809520164220210012a0608011002180330013801';
  const rules = { isOrderedByKey: true, deliveries: 2, timeoutMs: 3, rateLimit: 4, rateWindowMs: 5, idWindowMs: 6 };
  expect(MetadataRecord.decode(Buffer.from(hex, 'hex')).record).toEqual({
    kind: 'queue',
    value: {
      name: 'q',
      topicId: 't',
      rules: { ...rules, maxBytes: 7, maxFailed: 8, fateWindowMs: 9, deadLetterTopic: 'd' },
      formerRules: [{ deliveries: 1 }],
      starts: [{ offset: 1, historyEnd: 2, leaderEpoch: 3 }],
      keepsFailed: true,
      isDeleted: true,
    },
  });
});
