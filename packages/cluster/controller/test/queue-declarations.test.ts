import { errorCodeFromNumber, letterTopicsOf, present } from '@moldau/base';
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
import { conversionBatch } from '../src/old-formats/converted-records.ts';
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

  raise(): this {
    this.image = apply(this.image, conversionBatch(this.image));
    return this;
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
  ['group q share.rate.limit 99', /^POLICY_VIOLATION.*needs share.rate.limit=/],
  ['topic q queue.max.bytes 99', /^POLICY_VIOLATION.*needs queue.max.bytes=/],
  ['group q share.delivery.count.limit 9', /^ok/],
  ['group q share.paused true', /^ok/],
  ['topic q queue.id.window.ms 5000', /^ok/],
])('queue declaration: only what it states is protected: %s', (change, outcome) => {
  expect(new Scene().declare(RULES).alter(change)).toMatch(outcome);
});

test('queue declaration: replacing all configs leaves a queue of configs alone', () => {
  const scene = new Scene();
  for (const change of ['topic q queue.groups q', 'group q share.order key', 'topic q retention.ms 5'])
    scene.alter(change);
  for (const change of ['topic q max.message.bytes 2000000', 'group q normal.wait.ms 5'])
    expect(scene.alter(change, { replace: true })).toBe('ok');
  expect(topicConfig(scene.image, 'q')).toMatchObject({ queueGroups: ['q'], retentionMs: 604_800_000 });
  expect(scene.group.isOrderedByKey).toBe(true);
  expect(scene.alter('topic q queue.groups')).toMatch('moldau queue delete');
});

test('queue declaration: its dead-letter topic follows the size of its jobs, and no default of the cluster', () => {
  const scene = new Scene().declare(RULES);
  expect(scene.alter('topic q max.message.bytes 5000000', { replace: true })).toBe('ok');
  expect(scene.alter('cluster  log.retention.bytes 1000')).toBe('ok');
  expect(scene.alter('topic dlq.q segment.ms 100000', { replace: true })).toBe('ok');
  const kept = { maxMessageBytes: 5_016_384, retentionBytes: -1, retentionMs: -1 };
  expect(topicConfig(scene.image, 'dlq.q')).toMatchObject(kept);
});

test('queue declaration: a worker does not go back, and only a replacement removes a rule', () => {
  const scene = new Scene().declare(RULES).declare({ rateLimit: 20 });
  scene
    .declare(RULES, { mode: 'advance' })
    .declare({ rateLimit: 30 }, { mode: 'create' })
    .declare({ rateLimit: 40 }, { validateOnly: true });
  expect(scene.group).toMatchObject({ rateLimit: 20, isOrderedByKey: true });
  scene.declare({ rateLimit: 10 }, { mode: 'replace' }).declare(RULES, { mode: 'advance' });
  expect(scene.group).toMatchObject({ rateLimit: 10, isOrderedByKey: false, deadLetterTopic: 'dlq.q' });
  expect(scene.queue?.maxBytes).toBe(2 ** 30);
});

test('queue declaration: the queues of a topic have their own bytes, and the longest window of ids', () => {
  const scene = new Scene().declare({ maxBytes: 5, idWindowMs: 9000 }, { name: 'a' }).declare({ idWindowMs: 2000 });
  const queues = [{ maxBytes: 5 }, { maxBytes: 2 ** 30 }];
  expect(topicConfig(scene.image, 'q')).toMatchObject({ jobIdWindowMs: 9000, queues });
});

test('queue declaration: a queue of 0.2 migrates with its start, and keeps failed jobs from its first change on', () => {
  const scene = new Scene();
  for (const change of ['group q errors.deadletterqueue.topic.name dlq.q', 'topic q queue.groups q'])
    scene.alter(change);
  expect(scene.declare(RULES, { startsAtEnd: true, mode: 'create' }).queue).toMatchObject({
    isStored: true,
    starts: [],
    keepsFailed: false,
  });
  expect(topicConfig(scene.image, 'dlq.q').retentionMs).toBe(604_800_000);
  expect(scene.declare(RULES, { mode: 'advance' }).queue).toMatchObject({ keepsFailed: true });
  expect(topicConfig(scene.image, 'dlq.q').retentionMs).toBe(-1);
});

test('queue declaration: level 18 stores it for a queue of 0.2, whose clients can still change its limits', () => {
  const scene = new Scene(17);
  for (const change of [
    'topic dlq.q errors.deadletterqueue.group.enable true',
    'group q errors.deadletterqueue.topic.name dlq.q',
    'group q errors.deadletterqueue.copy.record.enable true',
    'group q share.auto.offset.reset earliest',
    'group q share.isolation.level read_committed',
    'group q share.order key',
    'group q share.rate.limit 5',
    'topic q queue.groups q,by-hand',
  ])
    scene.alter(change);
  const queues = [{ isStored: true, keepsFailed: false }, { isStored: false }];
  expect(topicConfig(scene.raise().image, 'q')).toMatchObject({ queues });
  for (const config of ['share.order', 'errors.deadletterqueue.topic.name'])
    expect(scene.alter(`group q ${config}`)).toMatch('POLICY_VIOLATION');
  expect(scene.create('copy', { 'queue.groups': 'q' })).toContain('belongs to topic q');
  expect(scene.alter('group q share.rate.limit 9')).toBe('ok');
});

test('queue declaration: a dead-letter topic that is created later keeps the failed jobs', () => {
  const scene = new Scene().declare({ deadLetterTopic: 'dlq.later' });
  expect(scene.create('dlq.later', { 'retention.ms': '5000' })).toContain('needs retention.ms=-1');
  scene.create('dlq.later');
  expect(topicConfig(scene.image, 'dlq.later')).toMatchObject({ retentionMs: -1 });
});

test('queue declaration: the copy of a mirror does not change a queue of its name on another topic', () => {
  const scene = new Scene().declare(RULES);
  scene.create('far', { 'mirror.state': 'mirroring' });
  const copy = QueueRecord.create({ rules: QueueRules.create({ rateLimit: 99 }) });
  expect(() => scene.declare({}, { topic: 'far', copy })).toThrow('belongs to topic q');
});

test('queue declaration: the copy of a mirror gets no queue of its own', () => {
  const scene = new Scene();
  scene.create('far', { 'mirror.state': 'mirroring' });
  expect(() => scene.declare({}, { topic: 'far' })).toThrow('read the copy with a consumer');
});

test('queue declaration: a topic that is made anew keeps failed jobs, also if its creator declares second', () => {
  const scene = new Scene();
  for (const change of ['group q errors.deadletterqueue.topic.name dlq.q', 'topic q queue.groups q'])
    scene.alter(change);
  expect(
    scene.declare(RULES, { mode: 'create' }).declare(RULES, { mode: 'create', isTopicNew: true }).queue?.keepsFailed,
  ).toBe(true);
});

test('queue declaration: a new queue does not inherit the limits of a deleted one', () => {
  const { group, queue } = new Scene().declare(RULES).delete().declare({});
  expect([group.rateLimit, queue?.maxBytes]).toEqual([0, 2 ** 30]);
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
});

test('queue declaration: a snapshot has it, and shows its change as one of its topic', () => {
  const scene = new Scene().declare(RULES);
  const before = scene.image;
  const loaded = decodeSnapshot(encodeSnapshot(scene.declare({ timeoutMs: 5 }).image));
  expect(loaded.queues).toEqual(scene.image.queues);
  expect(diffImages(before, loaded).configs).toEqual([{ type: 'topic', name: 'q' }]);
});

test('queue declaration: the format of level 18', () => {
  const hex = 'da012f0a01711201741a170801100218032004280530063807400848095201645801220210012a0608011002180330013801';
  const rules = { isOrderedByKey: true, deliveries: 2, timeoutMs: 3, rateLimit: 4, rateWindowMs: 5, idWindowMs: 6 };
  expect(MetadataRecord.decode(Buffer.from(hex, 'hex')).record).toEqual({
    kind: 'queue',
    value: {
      name: 'q',
      topicId: 't',
      rules: { ...rules, maxBytes: 7, maxFailed: 8, fateWindowMs: 9, deadLetterTopic: 'd', isFixed: true },
      formerRules: [{ deliveries: 1 }],
      starts: [{ offset: 1, historyEnd: 2, leaderEpoch: 3 }],
      keepsFailed: true,
      isDeleted: true,
    },
  });
});

test('queue declarations: a former dead-letter topic is not forgotten while it exists', () => {
  const scene = new Scene().declare(RULES);
  const move = (deadLetterTopic: string, rateLimit = 1): void => {
    scene.create(deadLetterTopic);
    scene.declare({ deadLetterTopic, rateLimit }, { mode: 'replace' }, ['q', deadLetterTopic]);
  };
  for (let rateLimit = 1; rateLimit <= 20; rateLimit++) move('dlq.0', rateLimit);
  for (let number = 1; number < 16; number++) move(`dlq.${number}`);
  expect(() => move('dlq.16')).toThrow('at most 16 former dead-letter topics. Delete one, such as dlq.q.');
});

test.each([
  ['its first declaration', []],
  ['a later declaration', [{ deliveries: 3 }]],
])('queue declarations: a queue of 0.2 remembers the dead-letter topic that %s replaces', (_, earlier) => {
  const scene = new Scene();
  scene.create('dlq.old', { 'errors.deadletterqueue.group.enable': 'true' });
  expect(scene.alter('group q errors.deadletterqueue.topic.name dlq.old')).toBe('ok');
  expect(scene.alter('topic q queue.groups q')).toBe('ok');
  for (const rules of [...earlier, RULES]) scene.declare(rules, { mode: 'update' }, ['q', 'dlq.q', 'dlq.old']);
  expect(queueRecordsOf(scene.image, 'q').flatMap(letterTopicsOf)).toEqual(['dlq.q', 'dlq.old']);
});
