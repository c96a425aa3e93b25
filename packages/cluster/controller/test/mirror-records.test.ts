import { RequestError } from '@moldau/base';
import {
  type ClusterImage,
  checkMirrorGuard,
  closedGroups,
  closesGroup,
  closingMirrors,
  decodeBatch,
  decodeSnapshot,
  diffImages,
  encodeSnapshot,
  failoverProblems,
  topicMirrorState,
} from '@moldau/metadata';
import {
  AlterConfigsRequest,
  AlterMirrorRequest,
  ConfigChange,
  MirrorFence,
  MirrorMove,
  MirrorRecord,
  MirrorScope,
  MirrorTarget,
  MirrorTransition,
  NewTopic,
} from '@moldau/proto';
import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { alterConfigs } from '../src/managers/configs.ts';
import { attempt } from '../src/managers/decision.ts';
import { alterMirror } from '../src/managers/mirrors.ts';
import { createTopics } from '../src/managers/topics.ts';
import { apply, cluster, context } from './images.ts';

const TOPICS = ['t', 'u'];
const scope = MirrorScope.create({ topics: ['*'], groups: ['*'], excludedGroups: ['own'], copiesQueues: true });

function withTopics(): ClusterImage {
  const image = cluster();
  const topics = TOPICS.map((name) => NewTopic.create({ name, partitions: 1, replicationFactor: 1 }));
  return apply(image, createTopics(image, { topics, validateOnly: false }, context()).records);
}

function alter(
  image: ClusterImage,
  change: AlterMirrorRequest['change'],
  peerClusterId = 'p',
  wallMs = 0,
): ClusterImage {
  return apply(
    image,
    alterMirror(image, AlterMirrorRequest.create({ name: 'dr', peerClusterId, change }), wallMs).records,
  );
}

function fenced(image: ClusterImage, fields: Partial<MirrorFence>, peer?: string): ClusterImage {
  return alter(image, { kind: 'fence', value: MirrorFence.create({ scope, ...fields }) }, peer);
}

function transit(image: ClusterImage, fields: Partial<MirrorTransition>, wallMs?: number): ClusterImage {
  const turn = image.mirrors.get('dr/p')?.target?.turn ?? 0;
  return alter(image, { kind: 'transition', value: MirrorTransition.create({ turn, scope, ...fields }) }, 'p', wallMs);
}

const closed = (image: ClusterImage): string[] => TOPICS.filter((topic) => topicMirrorState(image, topic) !== 'none');

test('mirror records: the sample of level 18 is applied, and a snapshot keeps it', () => {
  const sample = '0801 121d d2011a 0a026472 120170 1a06 0804 1003 1805 2209 0807 1a030a012a 2004';
  const image = apply(withTopics(), decodeBatch(Buffer.from(sample.replaceAll(' ', ''), 'hex')).records);
  expect(image.mirrors.get('dr/p')).toMatchObject({
    target: { phase: 'taken-over', turn: 3, generation: 5 },
    fence: { generation: 7, scope: { topics: ['*'] }, state: 'final' },
  });
  const loaded = decodeSnapshot(encodeSnapshot(image));
  expect([diffImages(withTopics(), loaded).mirrors, diffImages(image, loaded).mirrors]).toEqual([['dr/p'], []]);
});

test('mirror records: each field of level 18 is read as it was stored', () => {
  const sample =
    '0a0264721201701a460802100218032004280530063a0e0a01611201621a016322016428014201654a0166520e0a016712016818' +
    '012000280730015808620208096801720169780180010a8a01016a2216080b100c1a030a016b20032a016c32016d3a016e400d';
  const { target, fence } = MirrorRecord.decode(Buffer.from(sample, 'hex'));
  expect(target).toMatchObject({
    ...{ phase: 'handing-over', turn: 2, generation: 3, takeoverGeneration: 4, term: 5, endedTakeover: 6 },
    scope: { topics: ['a'], excludedTopics: ['b'], groups: ['c'], excludedGroups: ['d'], copiesQueues: true },
    move: { topics: ['g'], groups: ['h'], acceptsLoss: true, fences: false, timeoutMs: 7, isForced: true },
    ...{ movedTopics: ['e'], movedGroups: ['f'], deadlineMs: 8, wantedFence: { generation: 9 }, isFenceDue: true },
    ...{ runner: 'i', isRunning: true, renewedMs: 10, failure: 'j' },
  });
  expect(fence).toMatchObject({
    ...{ generation: 11, term: 12, scope: { topics: ['k'] }, state: 'closed' },
    ...{ movedTopics: ['l'], keptTopics: ['m'], openedTopics: ['n'], storedMs: 13 },
  });
  const { itemEpochs } = MirrorTarget.decode(Buffer.from('920106080510021803', 'hex'));
  expect(itemEpochs).toEqual([{ kind: 'group-configs', epoch: 2, listOffset: 3 }]);
});

test('mirror records: a raised epoch refuses the earlier requests of its kind, and no others', () => {
  const raised = (image: ClusterImage, [epoch, listOffset]: readonly [number, number]): ClusterImage =>
    transit(image, { event: 'raise-epoch', turn: 0, itemEpoch: { kind: 'acls', epoch, listOffset } });
  // The offsets fall when `__mirrors` is created again. The last request is late.
  const second = raised(raised(transit(withTopics(), { event: 'adopt', phase: 'copying' }), [1, 900]), [2, 7]);
  const image = raised(second, [1, 900]);
  expect(image.mirrors.get('dr/p')?.target?.itemEpochs).toEqual([{ kind: 'acls', epoch: 2, listOffset: 7 }]);
  const check = (kind: 'acls' | 'users', epoch: number) => () =>
    checkMirrorGuard(image, { name: 'dr', peerClusterId: 'p', turn: 1, itemEpoch: { kind, epoch, listOffset: 0 } });
  expect(check('acls', 1)).toThrow('has read its source again');
  expect(check('acls', 2)).not.toThrow();
  expect(check('users', 0)).not.toThrow();
  expect(() => transit(image, { event: 'raise-epoch' })).toThrow('which epoch');
});

test('mirror records: queues stop before groups, and an excluded group goes on', () => {
  const stopped = (state: MirrorFence['state'], group: string): string[] =>
    (['queues', 'groups'] as const).filter((kind) =>
      closesGroup(closedGroups(fenced(withTopics(), { generation: 1, state }), 't', kind), group),
    );
  expect([stopped('closing', 'g'), stopped('final', 'g'), stopped('final', 'own')]).toEqual([
    ['queues'],
    ['queues', 'groups'],
    [],
  ]);
});

test('mirror records: an abort opens nothing that another mirror, an earlier one or an older command has closed', () => {
  const closing = fenced(withTopics(), { generation: 1, state: 'closing' });
  const abort = { generation: 3, state: 'open' } as const;
  expect(closed(fenced(closing, abort))).toEqual([]);
  expect(closed(fenced(closing, abort, 'other'))).toEqual(TOPICS);
  expect(closed(fenced(closing, { ...abort, term: 2 }))).toEqual(TOPICS);
  expect(closed(fenced(fenced(closing, { generation: 2, state: 'final' }, 'other'), abort))).toEqual(TOPICS);
  expect(() => fenced(closing, { generation: 2, state: 'closing' }, 'other')).toThrow('two clusters');
  const changes = [
    ConfigChange.create({ resourceType: 'topic', resourceName: 't', name: 'mirror.state', value: 'stopped' }),
  ];
  const { records } = alterConfigs(closing, AlterConfigsRequest.create({ changes }), context());
  expect(closed(fenced(apply(closing, records), abort))).toEqual(['t']);
});

test('mirror records: a commit has no effect in another turn, and is refused long after its deadline', () => {
  const copying = transit(withTopics(), { event: 'adopt', phase: 'copying' });
  const begun = transit(copying, { event: 'begin', move: MirrorMove.create({ timeoutMs: 1_000 }) });
  expect(transit(begun, { event: 'commit', turn: 1 }).mirrors).toBe(begun.mirrors);
  expect(() => transit(begun, { event: 'commit' }, 86_400_000)).toThrow('passed the time');
});

test('mirror records: in any order of late fences, the source ends closed for exactly what moves or has moved', () => {
  const random = new SimRandom(1);
  const any = <T>(items: readonly T[]): T => items[random.uint32() % items.length] as T;
  const empty = withTopics();
  for (let run = 0; run < 300; run++) {
    let [source, target] = [empty, transit(empty, { event: 'adopt', phase: 'copying' })];
    const sent: MirrorFence[] = [];
    for (let step = 0; step < 20; step++) {
      const event = any([
        'begin',
        'begin',
        'close-groups',
        'compare',
        'await-records',
        'commit',
        'abort',
        'abort',
        'force',
        'opened',
      ] as const);
      const move = MirrorMove.create({ topics: any([[], ['t'], ['t'], ['u']]) });
      const next = attempt(() => transit(target, { event, move }));
      if (!(next instanceof RequestError)) target = next;
      const state = target.mirrors.get('dr/p')?.target;
      if (state?.wantedFence === undefined) continue;
      sent.push(state.wantedFence);
      source = fenced(source, any(sent));
      const named = state.move?.topics.length ? state.move.topics : TOPICS;
      const due = [...state.movedTopics, ...(state.phase === 'copying' ? [] : named)];
      expect(closed(fenced(source, state.wantedFence))).toEqual(TOPICS.filter((topic) => due.includes(topic)));
    }
  }
});

test('mirror records: a fence of one topic from the future does not outrank that of the whole mirror', () => {
  const narrow = MirrorScope.create({ topics: ['u'] });
  const taken = fenced(withTopics(), { generation: 1e9, term: 9, scope: narrow, state: 'open' });
  expect(closed(fenced(taken, { generation: 1, state: 'final' }))).toEqual(TOPICS);
});

test('mirror records: a step closes 10,000 topics in one batch, and they can be opened by name', () => {
  const topics = Array.from({ length: 10_000 }, (_, index) => `topic-${index}`);
  const image = apply(
    withTopics(),
    topics.map((name) => ({ record: { kind: 'topic', value: { topicId: name, name } } })),
  );
  const step = { scope: MirrorScope.create({ topics }) };
  const closing = fenced(image, { ...step, generation: 1, state: 'closing' });
  const moved = fenced(closing, { ...step, generation: 2, state: 'open', movedTopics: topics });
  expect([topics.filter((topic) => topicMirrorState(moved, topic) !== 'stopped'), closed(moved)]).toEqual([[], []]);
  expect(topicMirrorState(opened(moved, topics), 'topic-9999')).toBe('none');
});

const only = (topic: string): MirrorScope => MirrorScope.create({ topics: [topic] });
const opened = (image: ClusterImage, topics: string[]) => alter(image, { kind: 'opening', value: { topics } });

test.each([[[]], [['t']]])('mirror records: later steps leave alone what an operator has opened: %j', (topics) => {
  const moved = fenced(withTopics(), { generation: 1, state: 'open', scope: only('t'), movedTopics: ['t'] });
  const next = fenced(opened(moved, topics), { generation: 2, state: 'closing', scope: only('u'), movedTopics: ['t'] });
  const last = fenced(next, { generation: 3, state: 'open', scope: only('u'), movedTopics: ['t', 'u'] });
  expect([closed(next), closed(last)]).toEqual([['u'], ['u']]);
  expect(closed(fenced(last, { generation: 4, term: 4, state: 'final' }))).toEqual(TOPICS);
});

test('mirror records: a topic that was opened on its own is open again after the abort of another mirror', () => {
  const open = opened(fenced(withTopics(), { generation: 1, state: 'final' }), ['t']);
  const closing = fenced(open, { generation: 2, state: 'closing', scope: only('t') }, 'other');
  expect(closed(fenced(closing, { generation: 3, state: 'open', scope: only('t') }, 'other'))).toEqual(['u']);
});

test.each([[[]], [['v']]])('mirror records: an old fence stays void for what has come back: %j', (topics) => {
  const move = MirrorMove.create({ topics });
  let image = fenced(withTopics(), { generation: 1, state: 'final' }, 'other');
  for (const event of ['adopt', 'force', 'opened', 'delete'] as const)
    image = transit(image, { event, phase: 'copying', move });
  expect([closingMirrors(image, 'v').length, closingMirrors(image, 'w').length]).toEqual([0, topics.length]);
});

test('mirror records: a fence closes a former copy that was opened by its config', () => {
  const value = { resourceType: 'topic', resourceName: 't', name: 'mirror.source.topic.id', value: 'x' } as const;
  const closing = fenced(apply(withTopics(), [{ record: { kind: 'config', value } }]), {
    generation: 1,
    state: 'closing',
  });
  expect([closed(closing), closed(fenced(closing, { generation: 2, state: 'open' }))]).toEqual([TOPICS, []]);
});

test.each([-3_600_000, 3_600_000])('mirror records: a source times a fence by its own clock: %i ms', (skewMs) => {
  const value = MirrorFence.create({ scope, generation: 1e9 + skewMs, state: 'closing' });
  const records = [...alter(withTopics(), { kind: 'fence', value }, 'p', 1e9).mirrors.values()];
  const counts = [1_000, 31_000, -86_400_000].map(
    (ms) => records.flatMap((each) => failoverProblems(each, 1e9 + ms)).length,
  );
  expect(counts).toEqual([0, 1, 1]);
});

test('mirror records: opening a standby advises a failover', () => {
  expect(() => opened(transit(withTopics(), { event: 'adopt', phase: 'copying' }), [])).toThrow('failover dr --force');
});

test('mirror records: a failover that has failed stays a problem while a copier tries again', () => {
  let image = withTopics();
  for (const event of ['adopt', 'begin', 'release', 'claim'] as const)
    image = transit(image, { event, phase: 'copying', failure: 'the source does not answer' });
  const problems = [...image.mirrors.values()].flatMap((each) => failoverProblems(each, 0));
  expect(problems).toMatchObject([{ nextStep: expect.stringContaining('--force') }]);
});

test.each([
  { event: 'force', move: { isForced: true }, advice: 'dr --force again' },
  { event: 'force', move: { isForced: true, fences: false }, advice: 'dr --force --no-fence again' },
  {
    event: 'begin',
    move: { topics: ['t'], fences: true, acceptsLoss: true },
    advice: 'dr --topics t --fence --accept-loss again. If the source is gone, add --force',
  },
] as const)('mirror records: the advice repeats a failover with its flags: $advice', ({ event, move, advice }) => {
  let image = withTopics();
  for (const each of ['adopt', event, 'release'] as const)
    image = transit(image, { event: each, phase: 'copying', move: MirrorMove.create(move) });
  const problems = [...image.mirrors.values()].flatMap((each) => failoverProblems(each, 0));
  expect(problems).toMatchObject([{ nextStep: `run moldau mirror failover ${advice}` }]);
});

test('mirror records: opening a source includes a step from before level 18', () => {
  const changes = Object.entries({ 'mirror.state': 'stopped', 'mirror.link': 'dr' }).map(([name, value]) =>
    ConfigChange.create({ resourceType: 'topic', resourceName: 't', name, value }),
  );
  const old = apply(
    withTopics(),
    alterConfigs(withTopics(), AlterConfigsRequest.create({ changes }), context()).records,
  );
  const moved = fenced(old, { generation: 1, state: 'final', scope: { ...scope, excludedTopics: ['t'] } });
  expect([closed(moved), closed(opened(moved, [])), closed(opened(moved, ['t']))]).toEqual([TOPICS, [], ['u']]);
});
