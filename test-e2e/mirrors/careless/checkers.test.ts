import { expect, test } from 'vitest';
import { REPORT_MS } from './checkers/counts.ts';
import { FENCE_MS } from './checkers/forced.ts';
import { CHECKERS } from './checkers/index.ts';
import { UNSURE_MS } from './checkers/jobs.ts';
import { SPREAD_MS } from './checkers/users.ts';
import {
  type Audit,
  type Command,
  emptyAudit,
  emptyHistory,
  type History,
  otherSide,
  SIDES,
  type Side,
  type Write,
} from './history.ts';

/** Each step of a story takes 10 ms. */
type Step = (history: History, atMs: number) => unknown;
type Story = readonly (Step | number)[];

const TOPIC = 'app.t';
const SAVED = `__failback.1.${TOPIC}`;
const from = (startMs: number) => ({ startMs, endMs: Infinity });

const write =
  (side: Side, more: Partial<Write> = {}, list: 'writes' | 'markers' = 'writes'): Step =>
  (history, atMs) => {
    const { topic = TOPIC } = more;
    const stays = [{ side, topic, ...from(atMs) }];
    history[list].push({
      side,
      topic,
      partition: 0,
      offset: history.writes.length,
      atMs,
      isTransactional: false,
      isAcknowledged: list === 'writes',
      stays,
      ...more,
    });
  };
const [east, west, marker] = [write('east'), write('west'), write('east', {}, 'markers')];
const unanswered = write('east', { isAcknowledged: false });
const inNewTopic = write('east', { topic: 'app.new' });
const IN_SAVED: Partial<Write> = { stays: [{ side: 'east', topic: SAVED, ...from(0) }] };
const copy: Step = ({ writes }, atMs) =>
  writes.map(({ side, topic, stays }) => stays.push({ side: otherSide(side), topic, ...from(atMs) }));
const save: Step = ({ writes }, atMs) =>
  writes.map(({ side, stays }) => stays.push({ side, topic: SAVED, ...from(atMs) }));
const remove =
  (side: Side, isExpired = false): Step =>
  ({ writes }, endMs) => {
    for (const stay of writes.flatMap(({ stays }) => stays))
      if (stay.side === side && stay.topic === TOPIC) Object.assign(stay, { endMs, isExpired });
  };

const type =
  (side: Side, words: string, more: Partial<Command> = {}): Step =>
  ({ commands }, startMs) =>
    commands.push({ side, line: `mirror ${words}`, startMs, endMs: startMs + 5, code: 0, out: '', err: '', ...more });
const [planned, forced] = [type('west', 'failover dr'), type('west', 'failover dr --force')];
const failback = type('east', 'failback dr');
const REFUSED = { code: 1, err: 'nothing was failed over' };
const killedReturn = type('east', 'failover dr', { code: undefined });
const says = (err: string, more = {}): Step => type('west', 'failover dr', { err, ...more });
const shows = (cell: string): Step => says('unknown', { out: `TOPIC  PARTITION  MISSING\n${TOPIC}  0  ${cell}` });
const tail = (count: number): Step =>
  type('east', 'failback dr', { out: `TOPIC  PARTITION  FROM  END  RECORDS\n${TOPIC}  0  0  9  ${count}` });
const saved = (count: number): Step =>
  type('east', 'failback dr', { err: `saved ${count} records of ${TOPIC}: moldau consume ${SAVED}` });
const noLag = (err = '', state = 'active'): Step =>
  type('west', 'status dr', { err, out: `TOPIC  STATE  LAG\n${TOPIC}  ${state}  0` });

const copier =
  (side: Side = 'west', ms = Infinity): Step =>
  ({ copiers }, startMs) =>
    copiers.push({ side, startMs, endMs: startMs + ms });
const cut: Step = ({ cuts }, startMs) => cuts.push({ startMs, endMs: startMs + 1_000 });

const grant: Step = ({ rights }, atMs) =>
  rights.push({ user: 'User:ann', topic: TOPIC, allowed: SIDES.map((side) => ({ side, ...from(atMs) })) });
const drop =
  (side: Side): Step =>
  ({ rights, passwords }, endMs) => {
    for (const span of [...rights, ...passwords].flatMap(({ allowed }) => allowed))
      if (span.side === side) span.endMs = endMs;
  };
const revoke =
  (side: Side): Step =>
  (history, atMs) => {
    drop(side)(history, atMs);
    for (const right of [...history.rights, ...history.passwords]) right.revoked = { side, startMs: atMs, endMs: atMs };
  };
const regain: Step = ({ rights }, atMs) => rights[0]?.allowed.push({ side: 'west', ...from(atMs) });
const REVOKED = [grant, east, revoke('east'), east];

const end =
  (standby: Side | undefined, ...others: (readonly [Side, string])[]): Step =>
  (history, probedMs) => {
    const partitions = [...SIDES.map((side) => [side, TOPIC] as const), ...others].map(([side, topic]) => ({
      side,
      topic,
      partition: 0,
    }));
    history.ending = { standby, probedMs, partitions };
  };
const HEALTHY = [end('west'), east, copy];

const audit =
  (found: Partial<Audit>): Step =>
  (history) => {
    history.audit = { ...emptyAudit(), ...history.audit, ...found };
  };
const deliver =
  (list: 'reads' | 'jobRuns', side: Side, isDone = true): Step =>
  (history, atMs) =>
    history[list].push({ side, atMs, topic: TOPIC, value: 'v', ...(isDone && { doneMs: atMs + 1 }) });
const [readEast, readWest] = [deliver('reads', 'east'), deliver('reads', 'west')];
const [runEast, runWest] = [deliver('jobRuns', 'east'), deliver('jobRuns', 'west')];
const kill: Step = ({ programKills }, atMs) => programKills.push(atMs);

const setPassword =
  (...sides: readonly Side[]): Step =>
  ({ passwords }, atMs) =>
    passwords.push({
      user: 'ann',
      topic: TOPIC,
      iterations: 4_096,
      allowed: sides.map((side) => ({ side, ...from(atMs) })),
      granted: { side: 'east', startMs: atMs, endMs: atMs },
    });
const doubt: Step = ({ passwords }, doubtedMs) => passwords.map((each) => Object.assign(each, { doubtedMs }));
const UNCOPIED_USER = [east, setPassword('east'), east, SPREAD_MS];

const register =
  (side: Side, id: number, schema: string): Step =>
  ({ registrations }, atMs) =>
    registrations.push({ side, atMs, id, schema });
const serves = (inEast: readonly string[], inWest: readonly string[]): Step =>
  audit({ schemas: { east: new Map(inEast.entries()), west: new Map(inWest.entries()) } });

const transfer =
  (side: Side, isAcknowledged = true): Step =>
  ({ transfers }, atMs) =>
    transfers.push({ side, atMs, id: 0, isAcknowledged });
const entries = (...amounts: readonly number[]): Step =>
  audit({ entries: amounts.map((amount) => ({ transfer: 0, account: 'ann', amount })) });
const warned = type('west', 'failover dr --force', { err: 'transactions of producer 7 may be split' });
const atPoint = type('west', 'failover dr --force', {
  err: 'transactions continue from the consistent point of 12:00',
});
const sums = (sum: number, ...transfers: readonly number[]): Step =>
  audit({ balances: new Map([['ann', { sum, transfers }]]) });
const refusal: Step = ({ refusals }, atMs) => refusals.push({ side: 'west', atMs, message: 'cannot start' });

/** For each rule and each exception: a story that passes, and a close one that fails. A number is a wait in ms. */
const STORIES: Record<keyof typeof CHECKERS, Record<string, readonly [passes: Story, fails: Story]>> = {
  oneWriter: {
    'the new side has all records': [
      [east, copy, planned, west],
      [east, planned, west],
    ],
    'the old side does not go on': [
      [east, copy, west, west],
      [east, copy, west, east],
    ],
    'a record without an acknowledgement may stay behind': [
      [unanswered, west],
      [east, west],
    ],
    'a tail counts until it is removed': [
      [east, save, remove('east'), west],
      [east, save, west],
    ],
    'a forced failover excuses only later records': [
      [east, forced, west],
      [east, west, forced],
    ],
    'a refused one excuses nothing': [
      [east, type('west', 'failover dr --force', { code: 1 }), west],
      [east, type('west', 'failover dr --force', REFUSED), west],
    ],
    'one by topic excuses only its topics': [
      [east, type('west', `failover dr --force --topics ${TOPIC}`), west],
      [east, type('west', 'failover dr --force --topics app.u'), west],
    ],
  },
  fencedAfterForce: {
    'a copier has a limited time': [
      [copier(), forced, west, FENCE_MS - 100, east],
      [copier(), forced, west, FENCE_MS, east],
    ],
    'only records from before the fence may be missing': [
      [copier(), forced, east, FENCE_MS, west],
      [copier(), forced, FENCE_MS, east, west],
    ],
    'the time begins when the link heals': [
      [copier(), forced, cut, west, FENCE_MS, east],
      [copier(), forced, cut, west, FENCE_MS + 1_000, east],
    ],
    'it needs a copier of the new side': [
      [copier('east'), forced, west, FENCE_MS, east],
      [forced, west, copier(), FENCE_MS, east],
    ],
    'that copier must last': [
      [forced, copier('west', FENCE_MS - 1), west, FENCE_MS, east],
      [forced, copier('west', FENCE_MS), west, FENCE_MS, east],
    ],
    'a failback fences too': [
      [forced, west, type('east', 'failback dr', { code: 1 }), east],
      [forced, west, failback, east],
    ],
  },
  sourceStaysClosed: {
    'exit code 0 closes new topics too': [
      [says('', { code: 1 }), inNewTopic],
      [planned, inNewTopic],
    ],
    'other names stay open': [
      [planned, write('east', { topic: 'extra' })],
      [planned, east],
    ],
    'a step closes only its topics': [
      [type('west', 'failover dr --topics app.new'), east],
      [type('west', 'failover dr --topics app.new'), inNewTopic],
    ],
    'a failover opens it again': [
      [planned, type('east', 'failover dr'), east],
      [planned, type('east', 'failover dr', REFUSED), east],
    ],
    'a killed one takes effect once': [
      [killedReturn, planned, east],
      [killedReturn, east, planned, east],
    ],
    'a failback opens no names': [
      [planned, failback],
      [planned, failback, inNewTopic],
    ],
  },
  countsAreTrue: {
    'a cell is not too low': [
      [east, shows('1')],
      [east, shows('0')],
    ],
    'a cell is not too high': [
      [east, marker, shows('2')],
      [east, shows('2')],
    ],
    'a lower bound is one': [
      [east, east, shows('1+')],
      [east, east, shows('3+')],
    ],
    'only the word unknown claims nothing': [
      [east, shows('unknown')],
      [east, shows('-')],
    ],
    'a success has a sum': [[says('0 records missing')], [says('done')]],
    'a sum includes topics without a row': [
      [inNewTopic, says('at least 0 records missing')],
      [inNewTopic, says('0 records missing')],
    ],
    'a sum may leave out what has moved before': [
      [east, west, says('0 records missing')],
      [east, says('0 records missing'), west],
    ],
    'a marker is not a record': [
      [east, marker, says('2 offsets missing')],
      [east, marker, says('2 records missing')],
    ],
    'a record may come while the command runs': [
      [says('1 record missing', { endMs: 100 }), east],
      [says('1 record missing'), east],
    ],
    'a copied record is not missing': [
      [east, copy, shows('0')],
      [east, copy, shows('1')],
    ],
    'an emptied copy lacks its records, an expired one does not': [
      [east, copy, remove('west', true), shows('0')],
      [east, copy, remove('west'), shows('0')],
    ],
    'a tail has its size': [
      [east, east, tail(2)],
      [east, east, tail(1)],
    ],
    'a saved record that a failover has aborted does not count': [
      [
        write('west', { ...IN_SAVED, isTransactional: true }),
        write('west', { ...IN_SAVED, isAbort: true }, 'markers'),
        saved(0),
      ],
      [write('west', { ...IN_SAVED, isTransactional: true }), write('west', IN_SAVED, 'markers'), saved(0)],
    ],
    'saved records are there': [
      [east, east, save, saved(2)],
      [east, save, east, saved(2)],
    ],
    'a lag may be a little old': [
      [east, REPORT_MS - 100, noLag()],
      [east, REPORT_MS, noLag()],
    ],
    'an older lag needs a note': [
      [east, REPORT_MS, noLag('the lag may be larger')],
      [east, REPORT_MS, noLag('another note')],
    ],
    'a topic that has moved has no lag': [
      [east, REPORT_MS, noLag('', 'failed-over')],
      [east, REPORT_MS, noLag('', 'paused')],
    ],
  },
  noRecordVanishes: {
    'one side is enough': [
      [east, copy, remove('west')],
      [east, copy, remove('west'), remove('east')],
    ],
    'a record is saved first': [
      [east, save, remove('east')],
      [east, remove('east'), save],
    ],
    'only acknowledged records count': [
      [unanswered, remove('east')],
      [east, remove('east')],
    ],
  },
  revokedStaysRevoked: {
    'the next side in use knows it': [
      [...REVOKED, drop('west'), west],
      [...REVOKED, west, drop('west')],
    ],
    'the standby knows it in the end': [
      [...REVOKED, drop('west'), end('west')],
      [...REVOKED, end('west')],
    ],
    'it counts only on the side in use': [
      [grant, east, revoke('east'), west],
      [...REVOKED, west],
    ],
    'a forced failover loses it only before it is copied': [
      [...REVOKED, forced, west],
      [...REVOKED, drop('west'), forced, regain, west],
    ],
    'a password is a right too': [
      [setPassword(...SIDES), east, revoke('east'), east, drop('west'), west],
      [setPassword(...SIDES), east, revoke('east'), east, west],
    ],
    'a new mirror keeps the passwords of its target': [
      [setPassword(...SIDES), east, revoke('east'), east, type('west', 'create dr'), end('west')],
      [type('west', 'create dr'), setPassword(...SIDES), east, revoke('east'), east, end('west')],
    ],
    'an old source learns it only by a failback': [
      [grant, forced, west, revoke('west'), west, east],
      [grant, forced, west, revoke('west'), west, failback, east],
    ],
  },
  adviceLeadsToAMirror: {
    'there is a mirror': [HEALTHY, [end(undefined), east, copy]],
    'the source is writable': [HEALTHY, [east, copy, end('west')]],
    'the standby is not': [HEALTHY, [...HEALTHY, west, copy]],
    'the mirror copies': [HEALTHY, [...HEALTHY, east]],
    'the copy has no other records': [
      [west, ...HEALTHY],
      [west, end('west'), east, ({ writes }, atMs) => copy({ ...emptyHistory(), writes: writes.slice(1) }, atMs)],
    ],
    'a topic that only the standby has is not judged': [
      [end('west', ['west', 'app.u']), east, copy],
      [end('west', ['east', 'app.u']), east, copy],
    ],
  },
  commitsHold: {
    'a record without a commit may be read again': [
      [deliver('reads', 'east', false), planned, readWest],
      [readEast, planned, readWest],
    ],
    'a forced failover loses commits before it': [
      [readEast, forced, readWest],
      [readEast, readWest, forced],
    ],
    'it loses only those of the old source': [
      [forced, readEast, readWest],
      [forced, readWest, readWest],
    ],
    'it loses none after the fence': [
      [forced, readEast, failback, readEast],
      [forced, failback, readEast, readEast],
    ],
  },
  groupSkipsNothing: {
    'not even after a forced failover': [
      [readEast, forced, audit({ records: ['v'] })],
      [readEast, forced, audit({ records: ['v', 'w'] })],
    ],
  },
  finishedJobsStayFinished: {
    'only a forced failover repeats a job': [
      [runEast, forced, runWest],
      [runEast, planned, runWest],
    ],
    'a fault loses only the last acknowledgements': [
      [runEast, UNSURE_MS - 100, cut, runEast],
      [runEast, UNSURE_MS, cut, runEast],
    ],
    'so does the end of the worker': [
      [runEast, kill, runEast],
      [runEast, UNSURE_MS, kill, runEast],
    ],
  },
  noJobIsLost: {
    'an attempt is not enough': [
      [runEast, forced, audit({ jobs: ['v'] })],
      [deliver('jobRuns', 'east', false), forced, audit({ jobs: ['v'] })],
    ],
  },
  passwordsStay: {
    'the next side in use has it': [
      [east, setPassword(...SIDES), east, SPREAD_MS, planned, west],
      [...UNCOPIED_USER, planned, west],
    ],
    'a forced failover may lose it': [
      [...UNCOPIED_USER, forced, west],
      [...UNCOPIED_USER, west, forced],
    ],
    'an old source lacks it until its fence': [
      [type('east', 'failover dr --force'), ...UNCOPIED_USER, west],
      [type('east', 'failover dr --force'), ...UNCOPIED_USER, type('west', 'failback dr'), west],
    ],
    'it holds until somebody revokes it': [
      [...UNCOPIED_USER, doubt, drop('east'), east],
      [...UNCOPIED_USER, drop('east'), east],
    ],
    'it counts only on the side in use': [
      [east, setPassword('east'), SPREAD_MS, west],
      [...UNCOPIED_USER, west],
    ],
  },
  idMeansOneSchema: {
    'not even a forced failover gives it out twice': [
      [register('east', 0, 'a'), forced, register('west', 1, 'b')],
      [register('east', 0, 'a'), forced, register('west', 0, 'b')],
    ],
    'each registry serves that schema': [
      [register('east', 0, 'a'), serves(['a'], [])],
      [register('east', 0, 'a'), serves(['a'], ['b'])],
    ],
  },
  schemasStay: {
    'both registries have it': [
      [register('east', 0, 'a'), serves(['a'], ['a'])],
      [register('east', 0, 'a'), serves(['a'], [])],
    ],
    'a forced failover loses only those of the old source': [
      [forced, register('east', 0, 'a'), serves([], [])],
      [forced, register('west', 0, 'a'), serves([], [])],
    ],
  },
  transfersAreWhole: {
    'a planned failover splits none': [
      [transfer('east'), planned, entries(-5, 5)],
      [transfer('east'), planned, entries(-5)],
    ],
    'only one without an acknowledgement may be absent': [
      [transfer('east', false), entries()],
      [transfer('east'), entries()],
    ],
    'a forced failover loses only those of the old source': [
      [forced, transfer('east'), entries()],
      [forced, transfer('west'), entries()],
    ],
    'it warns of a split': [
      [transfer('east'), warned, entries(-5)],
      [transfer('east'), forced, entries(-5)],
    ],
    'a killed command cannot warn': [
      [transfer('east'), type('west', 'failover dr --force', { code: undefined }), entries(-5)],
      [transfer('east'), type('west', 'failover dr', { code: undefined }), entries(-5)],
    ],
    'nothing is stored twice': [
      [transfer('east'), warned, entries(-5, 5)],
      [transfer('east'), warned, entries(-5, 5, -5, 5)],
    ],
  },
  sumsAgree: {
    'a consistent point keeps them': [
      [transfer('east'), forced, entries(5), sums(10, 0, 0)],
      [transfer('east'), atPoint, entries(5), sums(10, 0, 0)],
    ],
    'no entry is skipped': [
      [transfer('east'), planned, entries(5), sums(5, 0)],
      [transfer('east'), planned, entries(5)],
    ],
    'only a forced failover adds one twice': [
      [transfer('east'), forced, entries(5), sums(10, 0, 0)],
      [transfer('east'), planned, entries(5), sums(10, 0, 0)],
    ],
    'an entry after the fence counts once': [
      [forced, transfer('west'), failback, entries(5), sums(10, 0, 0)],
      [forced, failback, transfer('west'), entries(5), sums(10, 0, 0)],
    ],
    'an aborted entry does not count': [
      [transfer('east', false), entries(), sums(0)],
      [transfer('east', false), entries(), sums(5, 0)],
    ],
    'the sum is that of its entries': [
      [transfer('east'), entries(5), sums(5, 0)],
      [transfer('east'), entries(5), sums(6, 0)],
    ],
  },
  applicationGoesOn: {
    'also after a forced failover': [[forced], [forced, refusal]],
  },
};

function historyOf(story: Story): History {
  const history = emptyHistory();
  let nowMs = 0;
  for (const step of story) {
    nowMs += typeof step === 'number' ? step : 10;
    if (typeof step !== 'number') step(history, nowMs);
  }
  return history;
}

for (const [name, check] of Object.entries(CHECKERS))
  test.each(Object.entries(STORIES[name as keyof typeof CHECKERS]))(
    `careless operators, ${name}: %s`,
    (_, [passes, fails]) => {
      expect([...check(historyOf(passes))]).toEqual([]);
      expect([...check(historyOf(fails))]).not.toEqual([]);
    },
  );
