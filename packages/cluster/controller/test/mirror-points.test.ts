import { present } from '@moldau/base';
import {
  applyBatch,
  type ClusterImage,
  decodeBatch,
  decodeSnapshot,
  diffImages,
  encodeBatch,
  encodeSnapshot,
  imageToBatches,
  isSameCluster,
  topicByName,
} from '@moldau/metadata';
import {
  AlterMirrorPointRequest,
  type AlterMirrorPointResponse,
  AlterMirrorRequest,
  type MetadataRecord,
  type MirrorEvent,
  MirrorMove,
  MirrorScope,
  MirrorTransition,
  NewTopic,
  NextPoint,
  type PointMark,
  type PointPosition,
} from '@moldau/proto';
import { expect, test } from 'vitest';
import { alterMirrorPoint, pointRemovals } from '../src/managers/mirror-points.ts';
import { alterMirror } from '../src/managers/mirrors.ts';
import { createTopics } from '../src/managers/topics.ts';
import { apply, cluster, context, rejected } from './images.ts';

const MIRROR = { name: 'dr', peerClusterId: 'p' };
const COPY = { 'mirror.state': 'mirroring', 'mirror.link': 'dr', 'mirror.source.topic.id': 'source' };

/** A target with the copies `t` and `u`, and its own topic `own`. */
class Target {
  image: ClusterImage = apply(cluster(), [
    { record: { kind: 'featureLevel', value: { name: 'metadata.version', level: 19 } } },
  ]);
  /** The last batch. */
  records: readonly MetadataRecord[] = [];

  constructor() {
    const topics = ['t', 'u', 'own'].map((name) => NewTopic.create({ name, partitions: 2, replicationFactor: 1 }));
    this.write(createTopics(this.image, { topics, validateOnly: false }, context()).records);
    for (const topic of ['t', 'u']) this.configure(topic, COPY);
  }

  /** Returns one that copies, and has a point with a mark and a position in each copy. */
  static withPoint(): Target {
    const target = new Target();
    target.transit('adopt', { phase: 'copying' });
    const [marks, positions] = [
      ['t', 'u'].map((it) => target.mark(it, 5)),
      ['t', 'u'].map((it) => target.position(it)),
    ];
    target.advance({ marks, positions });
    return target;
  }

  write(decided: readonly MetadataRecord[]): void {
    const before = this.image;
    const batch = { version: 1, records: decided, timestampMs: 0 };
    const { image: after, delta } = applyBatch(before, batch, { offset: before.offset + 1, epoch: 1 });
    this.records = [...decided, ...pointRemovals({ before, after }, delta)];
    this.image = apply(before, this.records);
  }

  configure(resourceName: string, configs: Readonly<Record<string, string | undefined>>): void {
    const values = Object.entries(configs).map(([name, value]) => ({ resourceName, name, value }));
    this.write(values.map((each) => ({ record: { kind: 'config', value: { resourceType: 'topic', ...each } } })));
  }

  transit(event: MirrorEvent, fields: Partial<MirrorTransition> = {}): void {
    const turn = this.image.mirrors.get('dr/p')?.target?.turn ?? 0;
    const value = MirrorTransition.create({ event, turn, scope: MirrorScope.create({ topics: ['*'] }), ...fields });
    const request = AlterMirrorRequest.create({ ...MIRROR, change: { kind: 'transition', value } });
    this.write(alterMirror(this.image, request, 1000).records);
  }

  alter(change: Partial<AlterMirrorPointRequest> = {}): AlterMirrorPointResponse {
    const { records, respond } = alterMirrorPoint(this.image, AlterMirrorPointRequest.create({ ...MIRROR, ...change }));
    this.write(records);
    return respond(this.image.offset);
  }

  advance(point: Partial<NextPoint> = {}): boolean {
    return this.alter({ next: NextPoint.create({ number: this.alter().number + 1, ...point }) }).isStored;
  }

  id(topic: string): string {
    return present(topicByName(this.image, topic), 'the topic').topicId;
  }

  mark(topic: string, offset: number, partition = 0): PointMark {
    return { topicId: this.id(topic), partition, startOffset: 0, stableOffset: offset, endOffset: offset };
  }

  position(topic: string, groupId = 'g', metadata = ''): PointPosition {
    return { groupId, topicId: this.id(topic), partition: 0, offset: 3, metadata };
  }

  /** The point as `NUMBER | TOPIC@MARK ... | GROUP:TOPIC ...`. */
  get text(): string {
    const { number, marks, positions } = this.alter();
    const nameOf = (topicId: string): string | undefined => this.image.topics.get(topicId)?.name;
    const ofMarks = marks.map(({ topicId, stableOffset }) => `${nameOf(topicId)}@${stableOffset}`);
    const ofGroups = positions.map(({ topicId, groupId }) => `${groupId}:${nameOf(topicId)}`);
    return [number, '|', ...ofMarks.sort(), '|', ...ofGroups.sort()].join(' ');
  }
}

const move = (fields: Partial<MirrorMove>) => ({ move: MirrorMove.create({ timeoutMs: 1000, ...fields }) });

test('mirror points: the sample of level 19 is applied, and a snapshot keeps it', () => {
  const sample =
    '0801 1233 ea0130 0a026472 120170 2007 28e807 320b 0a0154 1001 1802 2003 2804 3a0d 0a0167 120154 1801 2005 2a016d 4203 0a0155 52016c';
  const { records } = decodeBatch(Buffer.from(sample.replaceAll(' ', ''), 'hex'));
  const image = decodeSnapshot(encodeSnapshot(apply(new Target().image, records)));
  expect(alterMirrorPoint(image, AlterMirrorPointRequest.create(MIRROR)).respond(0)).toMatchObject({
    number: 7,
    timeMs: 1000,
    leftOutTopics: ['l'],
    marks: [{ topicId: 'T', partition: 1, startOffset: 2, stableOffset: 3, endOffset: 4 }],
    positions: [{ groupId: 'g', topicId: 'T', partition: 1, offset: 5, metadata: 'm' }],
  });
});

test('mirror points: only the following number is stored, and its record has only the changes', () => {
  const target = Target.withPoint();
  for (const number of [0, 1, 3]) expect(target.advance({ number, marks: [target.mark('t', 9)] })).toBe(false);
  expect(target.text).toBe('1 | t@5 u@5 | g:t g:u');
  const before = target.image;
  const marks = [target.mark('t', 9), target.mark('u', 5)];
  target.advance({ timeMs: 7, marks, positions: [target.position('t'), target.position('u', 'h')] });
  expect(target.records.map(({ record }) => record?.value)).toMatchObject([
    { timeMs: 7, marks: [marks[0]], positions: [{ groupId: 'h' }], removedPositions: [{ groupId: 'g' }] },
  ]);
  expect([isSameCluster(before, target.image), target.text]).toEqual([true, '2 | t@9 u@5 | g:t h:u']);
  target.advance({ releasedTopicIds: [target.id('u')] });
  expect(target.text).toBe('3 | t@9 |');
  target.configure('own', { 'retention.ms': '5' });
  expect(isSameCluster(before, target.image)).toBe(false);
});

test('mirror points: a first mark replaces none, and only running copies of the mirror get marks', () => {
  const target = Target.withPoint();
  target.configure('u', { 'mirror.state': 'stopped' });
  const ignored = [target.mark('own', 1), target.mark('u', 1, 1), target.mark('t', 1, 2)];
  target.alter({ firstMarks: [target.mark('t', 1), target.mark('t', 2, 1), ...ignored] });
  target.alter({ name: 'other', firstMarks: [target.mark('t', 0)] });
  target.advance({ marks: [target.mark('u', 9), ...ignored], positions: [target.position('own')] });
  expect([target.text, target.image.mirrorPoints.size]).toEqual(['2 | t@2 t@5 u@5 |', 1]);
});

test('mirror points: a mirror without a record has a point, and keeps it when it gets one', () => {
  const target = new Target();
  target.advance({ marks: [target.mark('t', 5)] });
  target.transit('adopt', { phase: 'copying' });
  expect(target.text).toBe('1 | t@5 |');
});

test('mirror points: a forced failover freezes the point, and keeps its positions until it has opened', () => {
  const target = Target.withPoint();
  target.transit('force', move({ isForced: true, topics: ['t'] }));
  expect(target.advance()).toBe(false);
  target.configure('t', { 'mirror.state': 'stopped' });
  expect(target.text).toBe('1 | t@5 u@5 | g:t g:u');
  target.configure('t', { 'mirror.state': undefined });
  expect(target.text).toBe('1 | u@5 | g:t g:u');
  target.transit('opened');
  expect([target.text, target.advance()]).toEqual(['1 | u@5 | g:u', true]);
  target.transit('force', move({ isForced: true }));
  target.transit('opened');
  expect([target.advance(), target.text]).toEqual([false, '0 | |']);
});

test('mirror points: a planned failover does not freeze the point', () => {
  const target = Target.withPoint();
  target.transit('begin', move({ topics: ['t'] }));
  expect(target.advance()).toBe(true);
  target.transit('commit');
  expect(target.advance()).toBe(true);
});

test('mirror points: a topic leaves the point when it is deleted, or becomes the copy of another mirror', () => {
  const target = Target.withPoint();
  target.write([{ record: { kind: 'removeTopic', value: { topicId: target.id('t') } } }]);
  expect(target.text).toBe('1 | u@5 | g:u');
  target.configure('u', { 'mirror.link': 'other' });
  expect(target.text).toBe('1 | |');
});

test('mirror points: a deleted mirror takes no late marks, and a new one begins without a point', () => {
  const target = Target.withPoint();
  target.transit('delete');
  expect(target.advance({ marks: [target.mark('t', 5)] })).toBe(false);
  expect(rejected(() => target.alter({ firstMarks: [target.mark('t', 5)] })).message).toContain('no longer copies');
  target.transit('adopt', { phase: 'copying' });
  expect([target.text, target.advance()]).toEqual(['0 | |', true]);
});

test('mirror points: a failback begins without a point, and its repetition keeps the first marks', () => {
  const target = new Target();
  target.advance({ marks: [target.mark('t', 5)] });
  target.transit('fail-back', { generation: 9 });
  expect([target.advance(), target.text]).toEqual([false, '0 | |']);
  target.alter({ firstMarks: [target.mark('u', 1)] });
  target.transit('fail-back', { generation: 9 });
  target.transit('failed-back');
  expect([target.text, target.advance()]).toEqual(['0 | u@1 |', true]);
});

test('mirror points: a large point is divided in a snapshot, and one beyond the budget is refused', () => {
  const target = Target.withPoint();
  const positions = (count: number): PointPosition[] =>
    Array.from({ length: count }, (_, index) => target.position('t', `g${index}`, 'm'.repeat(1000)));
  expect(rejected(() => target.advance({ positions: positions(3000) })).message).toContain('and may take 3145728');
  target.advance({ positions: positions(1000) });
  const { image } = target;
  const sizes = [...imageToBatches(image)].map(({ records }) => encodeBatch(records, 0).length);
  expect(Math.max(...sizes)).toBeLessThan(270_000);
  expect(diffImages(image, decodeSnapshot(encodeSnapshot(image))).mirrorPoints).toEqual([]);
  target.advance({ releasedTopicIds: [target.id('t'), target.id('u')] });
  expect(target.image.mirrorPoints.get('dr/p')?.bytes).toBe(0);
});

test('mirror points: a wrong name, mark or level is refused', () => {
  const target = new Target();
  for (const change of [{ name: 'a/b' }, { firstMarks: [{ ...target.mark('t', 5), endOffset: 4 }] }])
    expect(rejected(() => target.alter(change)).code).toBe('INVALID_REQUEST');
  target.image = cluster();
  expect(rejected(() => target.alter()).code).toBe('UNSUPPORTED_VERSION');
});
