import { HeartbeatRequest, Stalls } from '@moldau/proto';
import { expect, test } from 'vitest';
import { fenceBroker, setDemotion } from '../../src/managers/brokers.ts';
import { Demotions } from '../../src/sick-parts/demotions.ts';
import { apply, cluster } from '../images.ts';

const HANGS = { diskMs: 2000 };

/** Three brokers that send a heartbeat at each tick. */
class Watched {
  image = cluster(3);
  limitMs = 2000;
  patienceMs = 0;
  handoverMs = 0;
  /** The brokers that send no heartbeats, and the one that gets no responses. */
  silentIds: number[] = [];
  unansweredId = -1;
  readonly demotions = new Demotions(300);

  /** Returns the changes of this time: `-2 4000` is a demotion with its delay, and `+2` a reinstatement. */
  run(ms: number, stalls: Record<number, Partial<Stalls>> = {}): string[] {
    const changes: string[] = [];
    for (let tick = 0; tick < ms / 100; tick++) {
      for (const { brokerId, brokerEpoch } of this.image.brokers.values()) {
        if (this.silentIds.includes(brokerId)) continue;
        const unanswered = brokerId === this.unansweredId;
        const own = Stalls.create(stalls[brokerId] ?? {});
        this.demotions.heard(HeartbeatRequest.create({ brokerId, brokerEpoch, stalls: own, unanswered }));
      }
      for (const { brokerId, demotion } of this.demotions.tick(this.image, {
        elapsedMs: 100,
        limitMs: this.limitMs,
        patienceMs: this.patienceMs,
        handoverMs: this.handoverMs,
      })) {
        changes.push(demotion ? `-${brokerId} ${demotion.delayMs}` : `+${brokerId}`);
        this.image = apply(this.image, setDemotion(this.image, brokerId, demotion && { ...demotion, sinceMs: tick }));
      }
    }
    return changes;
  }
}

test('demotions: a healthy cluster has no suspects, and a wait makes both of its ends suspects for a while', () => {
  const watched = new Watched();
  watched.run(1000);
  expect(watched.demotions.suspectIds).toEqual([]);
  watched.run(100, { 3: { awaitedIds: [1] } });
  expect(watched.demotions.suspectIds).toEqual([1, 3]);
  expect(watched.run(5000)).toEqual([]);
  expect(watched.demotions.suspectIds).toEqual([]);
});

test('demotions: the delay doubles up to a minute, and starts again after ten minutes', () => {
  const watched = new Watched();
  const delays = Array.from({ length: 7 }, () => [...watched.run(100, { 2: HANGS }), ...watched.run(60_000)].join());
  expect(delays).toEqual([2, 4, 8, 16, 32, 60, 60].map((seconds) => `-2 ${seconds * 1000},+2`));
  watched.run(600_000);
  expect(watched.run(100, { 2: HANGS })).toEqual(['-2 2000']);
});

test('demotions: a stall during the delay starts it again', () => {
  const watched = new Watched();
  watched.run(100, { 2: HANGS });
  expect([...watched.run(1500), ...watched.run(100, { 2: { diskMs: 500 } }), ...watched.run(1900)]).toEqual([]);
  expect(watched.run(100)).toEqual(['+2']);
});

test('demotions: a second broker of three is demoted only in place of one that is healthy again', () => {
  const watched = new Watched();
  watched.run(100, { 2: HANGS });
  expect(watched.run(1000, { 2: HANGS, 3: HANGS })).toEqual([]);
  expect(watched.run(100, { 3: HANGS })).toEqual(['+2', '-3 2000']);
});

test.each([
  { others: { metadataMs: 500, metadataBurdenMs: 400 }, limitMs: 3000 },
  { others: { metadataBurdenMs: 900 }, limitMs: 2700 },
  { others: { metadataBurdenMs: 200 }, limitMs: 2000 },
  { others: {}, limitMs: 2000 },
])('demotions: a wait for metadata has a limit of $limitMs ms beside $others', (of) => {
  const watched = new Watched();
  const waiting = (ms: number) => ({ 1: { metadataMs: ms, metadataBurdenMs: ms }, 3: of.others });
  expect(watched.run(200, waiting(of.limitMs - 100))).toEqual([]);
  expect(watched.run(100, waiting(of.limitMs))).toEqual(['-1 2000']);
});

test.each([
  { othersMs: 0, changes: ['-1 2000'] },
  { othersMs: 1000, changes: [] },
])('demotions: metadata that keeps stuttering leads to $changes while others wait $othersMs ms at times', (of) => {
  const stutters = { 1: { metadataMs: 3000, metadataBurdenMs: 2500 }, 2: { metadataBurdenMs: of.othersMs } };
  expect(new Watched().run(40_000, stutters)).toEqual(of.changes);
});

test('demotions: a broker that waits for metadata stays demoted and suspected, also while most others wait', () => {
  const watched = new Watched();
  watched.run(100, { 2: HANGS });
  expect(watched.run(10_000, { 2: { metadataMs: 1900 }, 3: { metadataMs: 500 } })).toEqual([]);
  expect(watched.demotions.suspectIds).toEqual([2, 3]);
});

const lost = (...ids: number[]): Partial<Stalls> => ({
  peers: ids.map((brokerId) => ({ brokerId, stalledMs: 2000, burdenMs: 0, isOver: false })),
});

const burdened = (brokerId: number, burdenMs: number): Partial<Stalls> => ({
  peers: [{ brokerId, stalledMs: 0, burdenMs, isOver: true }],
});

test.each([
  ['a disk that hangs', { metadataMs: 1600 }, HANGS],
  ['a frozen broker', { metadataMs: 1600, ...lost(2) }, {}],
])('demotions: %s is found at the limit while the others wait for metadata', (_, others, own) => {
  expect(new Watched().run(100, { 1: others, 2: own, 3: others })).toEqual(['-2 2000']);
});

test('demotions: slow metadata excuses no broker that hears no controller', () => {
  const watched = new Watched();
  watched.run(100, { 1: { metadataMs: 500 }, 3: { metadataMs: 500 } });
  watched.unansweredId = 2;
  expect(watched.run(2000)).toEqual(['-2 2000']);
});

test('demotions: a broker that hears no controller gets more time while a handover may help it', () => {
  const watched = Object.assign(new Watched(), { unansweredId: 2, handoverMs: 2000 });
  expect(watched.run(3900)).toEqual([]);
  expect(watched.run(100)).toEqual(['-2 2000']);
});

test('demotions: a new controller does not blame the first broker that reports its dead peers', () => {
  const watched = new Watched();
  watched.image = cluster(5);
  watched.silentIds = [1, 2, 4, 5];
  expect(watched.run(200, { 3: lost(2, 5) })).toEqual([]);
  watched.silentIds = [2, 5];
  expect(watched.run(100, { 1: lost(2, 5), 3: lost(2, 5), 4: lost(2, 5) })).toEqual(['-2 2000', '-5 2000']);
});

test('demotions: a controller that is cut off is no witness against the first broker that it misses', () => {
  const watched = new Watched();
  const stalls = { 1: { peers: [{ brokerId: 2, stalledMs: 1500, burdenMs: 0, isOver: false }] } };
  watched.run(2000);
  watched.silentIds = [2];
  watched.run(400);
  watched.silentIds = [2, 3];
  expect(watched.run(2000, stalls)).toEqual([]);
  watched.silentIds = [2];
  // After the cut, TCP brings the connections back at different times.
  expect(watched.run(900, stalls)).toEqual([]);
  expect(watched.run(100, stalls)).toEqual(['-2 2000']);
});

test('demotions: a new controller is a witness against a silent broker only after the usual time', () => {
  const watched = Object.assign(new Watched(), { silentIds: [2] });
  expect(watched.run(900, { 1: lost(2) })).toEqual([]);
  expect(watched.run(100, { 1: lost(2) })).toEqual(['-2 2000']);
});

test.each<[string, (isOver: boolean) => Partial<Stalls>]>([
  ['a disk', (isOver) => ({ ...HANGS, isDiskStallOver: isOver })],
  ['the metadata', (isOver) => ({ metadataMs: 2000, isMetadataStallOver: isOver })],
  ['one link', (isOver) => ({ peers: [{ brokerId: 1, stalledMs: 2000, burdenMs: 0, isOver }] })],
  [
    'two links',
    (isOver) => ({
      peers: [
        { brokerId: 1, stalledMs: 2000, burdenMs: 0, isOver: true },
        { brokerId: 3, stalledMs: 2000, burdenMs: 0, isOver },
      ],
    }),
  ],
])('demotions: a stall of %s that is over begins no demotion, and ends none', (_, stall) => {
  const watched = new Watched();
  expect(watched.run(3000, { 2: stall(true) })).toEqual([]);
  expect(watched.run(100, { 2: stall(false) })).toEqual(['-2 2000']);
  expect(watched.run(3000, { 2: stall(true) })).toEqual([]);
});

test('demotions: the same end of a bad link stays demoted, and gets a new reason if more links fail', () => {
  const watched = new Watched();
  // A second witness may still lose broker 1.
  expect(watched.run(900, { 2: lost(1) })).toEqual([]);
  expect(watched.run(100, { 2: lost(1) })).toEqual(['-2 2000']);
  expect(watched.run(10_000, { 1: lost(2), 2: lost(1) })).toEqual([]);
  expect(watched.run(1000, { 1: lost(2), 3: lost(2) })).toEqual(['-2 4000']);
  expect(watched.image.brokers.get(2)?.demotion?.part).toBe('contact');
});

test.each([
  { stalledMs: 1000, blamed: '-2 2000' },
  { stalledMs: 500, blamed: '-1 2000' },
])('demotions: an earlier stall of $stalledMs ms against a slow link now gives $blamed', ({ stalledMs, blamed }) => {
  const watched = new Watched();
  watched.run(100);
  expect(watched.run(1000, { 1: lost(2), 2: burdened(3, stalledMs), 3: burdened(1, 600) })).toEqual([blamed]);
});

test('demotions: the other end of a bad link takes the blame when a second witness loses it', () => {
  const watched = new Watched();
  watched.run(1000, { 2: lost(1) });
  expect(watched.run(100, { 2: lost(1), 3: lost(1) })).toEqual(['+2', '-1 2000']);
});

test('demotions: an overloaded controller excuses a wait for its metadata, but no disk', () => {
  const watched = new Watched();
  watched.patienceMs = 10_000;
  expect(watched.run(1000, { 1: { metadataMs: 5000 }, 2: HANGS })).toEqual(['-2 2000']);
});

test('demotions: a wait that an overload has excused does not count when the limit falls', () => {
  const watched = new Watched();
  watched.limitMs = 22_000;
  watched.run(100, { 2: HANGS });
  watched.limitMs = 2000;
  expect(watched.run(4900, { 2: HANGS })).toEqual([]);
  expect(watched.run(100, { 2: HANGS })).toEqual(['-2 2000']);
});

test('demotions: when another broker goes down, a demoted one returns as soon as it is healthy, once', () => {
  const watched = new Watched();
  watched.run(100, { 2: HANGS });
  watched.image = apply(watched.image, fenceBroker(watched.image, 3));
  expect(watched.run(1000, { 2: HANGS })).toEqual([]);
  expect(watched.run(100)).toEqual(['+2']);
  expect([...watched.run(100, { 2: HANGS }), ...watched.run(3900)]).toEqual(['-2 4000']);
});

test('demotions: a demoted broker that was itself down waits for its delay', () => {
  const watched = new Watched();
  watched.run(100, { 2: HANGS });
  const whileActive = watched.image;
  watched.image = apply(watched.image, fenceBroker(watched.image, 2));
  watched.run(1000);
  watched.image = whileActive;
  expect(watched.run(1900)).toEqual([]);
  expect(watched.run(100)).toEqual(['+2']);
});

test.for([
  { burdenMs: 150, change: '-1 2000' },
  { burdenMs: 0, change: '-2 2000' },
])(
  'demotions: of a bad link, the end whose other link has a burden of $burdenMs ms: $change',
  ({ burdenMs, change }) => {
    expect(new Watched().run(120_000, { 2: lost(1), 3: burdened(1, burdenMs) })).toEqual([change]);
  },
);

test('demotions: the demoted end of a bad link keeps the blame during a hiccup of the other end', () => {
  const watched = new Watched();
  watched.run(1000, { 2: lost(1) });
  expect(watched.run(5000, { 2: lost(1), 3: burdened(1, 1000) })).toEqual([]);
});

test('demotions: a burden alone makes no suspect', () => {
  const watched = new Watched();
  watched.run(100, { 1: { ...burdened(2, 1000), diskBurdenMs: 1000 } });
  expect([watched.demotions.suspectIds, watched.demotions.hasSlowDisk]).toEqual([[], false]);
});

test('demotions: a demoted broker with short stalls makes room for one that hangs', () => {
  const watched = new Watched();
  watched.run(100, { 2: HANGS });
  expect(watched.run(100, { 2: { diskMs: 500 }, 3: { diskMs: 3000 } })).toEqual(['+2', '-3 2000']);
});
