/** Draws a replay in two backlogs. The first ends with a record whose time is ahead of all others, but in the past. */
import { present } from '@moldau/base';
import { SimRandom, WALL_ORIGIN_MS } from '@moldau/sim-host';
import type { Input } from './batch-model.ts';
import { type Action, type Case, drawCase, TROUBLES } from './cases.ts';
import { joinsComputedTable, stepsOf } from './plan.ts';
import { faultOf, type Outcome } from './verdict.ts';

const WRONG_MS = WALL_ORIGIN_MS - 40_000;

/** Returns a case that is a plain backlog of old records, and joins a computed table. */
function drawReplay(seed: number): Case {
  for (let next = seed * 1_000 * TROUBLES.length + TROUBLES.indexOf('none'); ; next += TROUBLES.length) {
    const drawn = drawCase(next);
    const isOld = drawn.inputs.every(({ timeMs }) => timeMs < WRONG_MS - drawn.graceMs);
    // A dead letter must stand for all that its input becomes.
    const isOneToOne = stepsOf(drawn.plan).every(({ step }) => !step.startsWith('flat'));
    if (!drawn.isLive && isOld && isOneToOne && joinsComputedTable(drawn.plan)) return drawn;
  }
}

export function drawTwoBacklogs(seed: number): Case {
  const replay = drawReplay(seed);
  const random = new SimRandom(seed).fork('two backlogs');
  // Between a record and a single other one, nothing tells which is wrong.
  const streams = [...Map.groupBy(replay.inputs, ({ topic, partition }) => `${topic}/${partition}`).values()]
    .flatMap((own) => own.slice(0, -2))
    .filter(({ topic }) => topic === 'a' || topic === 'b');
  const victim = present(streams[random.uint32() % streams.length], 'a victim');
  const wrong: Input = { ...victim, timeMs: WRONG_MS, isAhead: true, isPast: true };
  const inputs = replay.inputs.map((it) => (it === victim ? wrong : it));
  const cut = inputs.indexOf(wrong) + 1;
  const all = (act: 'start' | 'close'): Action[] =>
    Array.from({ length: replay.instanceCount }, (_, instance) => ({ act, instance }));
  const script: Action[] = [
    { act: 'send', inputs: inputs.slice(0, cut) },
    ...all('start'),
    { act: 'wait', ms: 5_000 },
    ...all('close'),
    { act: 'send', inputs: inputs.slice(cut) },
    ...all('start'),
  ];
  return { ...replay, trouble: 'wrong clock', inputs, unattended: inputs.slice(cut), script };
}

/**
 * Until a later record of its partition follows it, the wrong record looks as if the other side of the join lagged. So
 * updates may be reported as missed, and if it is one itself, records of the stream may be dead letters. No result may be wrong.
 */
export function faultOfTwoBacklogs(of: Case, outcome: Outcome): string | undefined {
  const ofStream = outcome.letters.filter((letter) => /^a\d/.test(letter));
  const isUpdate = of.inputs.some(({ isAhead, isJoined }) => isAhead && isJoined);
  const dead = new Set(isUpdate ? ofStream.map((letter) => /^a\d+/.exec(letter)?.[0]) : []);
  const inputs = of.inputs.filter(({ value }) => !dead.has(value ?? ''));
  return faultOf({ ...of, inputs }, { ...outcome, letters: isUpdate ? [] : ofStream });
}
