import { Stalls } from '@moldau/proto';
import { expect, test } from 'vitest';
import { weighStalls } from '../../src/sick-parts/weigh-stalls.ts';

const LONG = 2000;
const SHORT = 500;

type Report =
  | 'late'
  | {
      readonly disk?: number;
      readonly burden?: number;
      readonly metadata?: number;
      readonly patience?: number;
      readonly slow?: number[];
      readonly pings?: Record<number, number>;
    };

/** The brokers are numbered from 1. Returns the sick ones, each with its part. */
function sickOf(reports: readonly Report[], domainOf = (brokerId: number) => brokerId): string {
  const witnesses = reports.map((report, index) => {
    if (report === 'late') return { brokerId: index + 1, stalls: undefined, isDemoted: false };
    const peers = [
      ...(report.slow ?? []).map((brokerId) => ({ brokerId, stalledMs: 0, burdenMs: 300, isOver: true })),
      ...Object.entries(report.pings ?? {}).map(([id, ms]) => ({
        brokerId: Number(id),
        stalledMs: ms,
        burdenMs: ms,
        isOver: false,
      })),
    ];
    const stalls = Stalls.create({
      diskMs: report.disk ?? 0,
      diskBurdenMs: report.burden ?? report.disk ?? 0,
      metadataMs: report.metadata ?? 0,
      metadataBurdenMs: report.metadata ?? 0,
      peers,
    });
    return { brokerId: index + 1, stalls, isDemoted: false, patienceMs: report.patience ?? 0 };
  });
  return [...weighStalls(witnesses, LONG, domainOf).sick]
    .map(([id, { part }]) => `${id} ${part}`)
    .sort()
    .join(', ');
}

test.each<[string, Report[], string]>([
  ['a healthy cluster has no sick broker', [{}, {}, {}], ''],
  ['a disk that has stalled for the limit is sick', [{}, { disk: LONG }, {}], '2 disk'],
  ['a shorter stall is not enough', [{}, { disk: LONG - 100 }, {}], ''],
  ['so is a broker that gets no metadata', [{ metadata: LONG }, {}, {}], '1 metadata'],
  ['nobody is sick if most disks are slow', [{ disk: SHORT }, { disk: LONG }, {}], ''],
  ['a busy disk is not sick beside an idle one as slow', [{ burden: 200 }, { disk: LONG, burden: 400 }, {}], ''],
  ['it is if it takes far longer', [{ burden: 200 }, { disk: LONG, burden: 800 }, { burden: 200 }], '2 disk'],
  ['three times as long is enough', [{ burden: 250 }, { disk: LONG, burden: 750 }, {}], '2 disk'],
  ['it is if most are fast', [{ burden: 400 }, { disk: LONG, burden: 400 }, {}, {}, {}], '2 disk'],
  ['a broker that two others cannot reach is sick', [{ pings: { 2: LONG } }, {}, { pings: { 2: LONG } }], '2 contact'],
  ['a broker that blames all others is the sick one', [{}, { pings: { 1: LONG, 3: LONG } }, {}], '2 contact'],
  ['one end of a single bad link gives way', [{ pings: { 2: LONG } }, { pings: { 1: LONG } }, {}], '1 link'],
  ['one witness is believed only about itself', [{}, { pings: { 1: LONG } }, {}], '2 link'],
  ['the end with another slow link gives way', [{}, { pings: { 1: LONG }, slow: [1] }, { slow: [1] }], '1 link'],
  ['a third broker that is far from both changes nothing', [{}, { pings: { 1: LONG } }, { slow: [1, 2] }], '2 link'],
  ['two brokers alone cannot tell a bad link from a bad peer', [{}, { pings: { 1: LONG } }], ''],
  [
    'the other end of a link gives way if a second witness doubts it',
    [{ pings: { 2: LONG } }, {}, { pings: { 2: SHORT } }],
    '2 link',
  ],
  ['a disk that hangs is found among busy ones', [{ disk: SHORT }, { disk: 3 * LONG }, { disk: LONG }], '2 disk'],
  ['it is not found among others that exceed the limit', [{}, { disk: 2 * LONG }, { disk: LONG + 100 }], ''],
  ['the active controller is a witness', [{ pings: { 2: LONG } }, 'late', {}], '2 contact'],
  ['it is not enough alone', [{}, 'late', {}], ''],
  ['an overloaded broker is a witness against itself', [{ pings: { 2: 1500 } }, { patience: LONG }, {}], '2 contact'],
  ['a slight overload is none', [{ pings: { 2: 1500 } }, { patience: LONG - 100 }, {}], ''],
  ['an overload is not enough alone', [{ pings: { 2: SHORT } }, { patience: 10 * LONG }, {}], ''],
  [
    'it does not count against a broker whose peer is sick',
    [{ pings: { 3: LONG } }, { patience: LONG, pings: { 3: LONG } }, {}],
    '3 contact',
  ],
  ['nobody is sick if most heartbeats are late', [{ pings: { 2: LONG, 3: LONG } }, 'late', 'late'], ''],
  [
    'the first report of a slow network blames nobody',
    [{ pings: { 2: LONG, 3: LONG } }, { pings: { 3: SHORT } }, {}],
    '',
  ],
  [
    'the word of a sick broker counts against nobody',
    [{ pings: { 2: LONG, 3: LONG, 4: LONG, 5: LONG } }, { pings: { 3: LONG } }, {}, {}, {}],
    '1 contact, 2 link',
  ],
  ['two of five can be sick', [{ disk: LONG }, { pings: { 3: LONG, 4: LONG } }, {}, {}, {}], '1 disk, 2 contact'],
  ['three of five cannot', [{ disk: LONG }, { disk: LONG }, { disk: LONG }, {}, {}], ''],
  ['a short stall of another part hides no disk', [{ metadata: SHORT }, { disk: LONG }, {}], '2 disk'],
  ['a broker of 0.3.0 is found without a burden', [{}, { disk: LONG, burden: 0 }, { burden: 600 }], '2 disk'],
  [
    'a link that hangs does not put its healthy end before a broker with several bad links',
    [{ pings: { 2: 5 * LONG, 3: LONG } }, { pings: { 4: LONG, 5: LONG } }, { pings: { 4: LONG, 5: LONG } }, {}, {}],
    '2 contact, 3 contact',
  ],
  ['one of two can', [{ disk: LONG }, {}], '1 disk'],
  ['the only broker cannot', [{ disk: LONG }], ''],
])('weighing stalls: %s', (_, reports, sick) => {
  expect(sickOf(reports)).toBe(sick);
});

test('weighing stalls: the shards of a unit are one witness, and one sick part', () => {
  const unitOfThree = (brokerId: number): number => (brokerId <= 3 ? 1 : brokerId);
  const blamesOne = { pings: { 4: LONG } };
  expect(sickOf([blamesOne, blamesOne, blamesOne, {}, {}], unitOfThree)).toBe('1 link, 2 link, 3 link');
  expect(sickOf([{ disk: LONG }, { disk: LONG }, { disk: LONG }, {}, {}], unitOfThree)).toBe('1 disk, 2 disk, 3 disk');
});
