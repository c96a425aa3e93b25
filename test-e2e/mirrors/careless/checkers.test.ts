import { expect, test } from 'vitest';
import { REPORT_MS } from './checkers/counts.ts';
import { FENCE_MS } from './checkers/forced.ts';
import { CHECKERS } from './checkers/index.ts';
import { type Command, emptyHistory, type History, otherSide, SIDES, type Side, type Write } from './history.ts';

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
  ({ rights }, endMs) => {
    for (const span of rights.flatMap(({ allowed }) => allowed)) if (span.side === side) span.endMs = endMs;
  };
const revoke =
  (side: Side): Step =>
  (history, atMs) => {
    drop(side)(history, atMs);
    for (const right of history.rights) right.revoked = { side, startMs: atMs, endMs: atMs };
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
      [write('west', { ...IN_SAVED, isTransactional: true }), write('east', IN_SAVED, 'markers'), saved(0)],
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
