import { present } from '@moldau/base';
import type { JobChange, JobFate } from '@moldau/client';
import { Ghost } from '../../src/ghost/ghost.ts';
import type {
  Alteration,
  Attempt,
  Delivery,
  GhostJob,
  GhostSchedule,
  JobHistory,
  Send,
  Takeover,
} from '../../src/ghost/job-history.ts';
import { DELIVERIES_MAX } from '../../src/job-plan.ts';
import { observation, type Story } from './states.ts';

type Step = (jobs: JobHistory) => void;

const QUEUE = { name: 'q', isOrdered: true, retries: 1, timeoutMs: 0, hasRateLimit: false };
const LOCK = { leaderEpoch: 1, endMs: 2_000, stream: { isOpen: true } };
const WALL_MS = 200_000;

/** Returns a story in which only the last step is wrong. A number sets the true time. */
function story(complaint: RegExp, ...all: readonly (Step | number)[]): Story {
  const steps = () =>
    all.map((_, last) => {
      const ghost = new Ghost();
      ghost.jobs.idWindowMs = 1_000;
      ghost.jobs.fateWindowMs = 1_000;
      const past = all.slice(0, last + 1);
      for (const step of past) if (typeof step !== 'number') step(ghost.jobs);
      return observation({ ghost, nowMs: past.findLast((step) => typeof step === 'number') ?? 0 });
    });
  return { complaint, steps };
}

const recordAt = (offset: number) => ({ partition: 0, offset, key: 'k', value: `v${offset}`, id: undefined });

function sent(jobs: JobHistory, offset: number, fields: Partial<Send>): Send {
  const send = { ...recordAt(offset), queue: 'q', wallMs: 0, dueMs: 0, step: jobs.now, ...fields };
  jobs.sends.set(send.value, send);
  return send;
}

function stored(offset: number, fields: Partial<GhostJob> = {}, dueMs = 0): Step {
  return (jobs) => {
    sent(jobs, offset, { id: fields.id, dueMs });
    jobs.stored(
      { ...recordAt(offset), queue: QUEUE, timeMs: 0, tick: undefined, isDeleted: () => false, ...fields },
      WALL_MS,
    );
  };
}

function delivered(offset: number, fields: Partial<Delivery> = {}): Step {
  return (jobs) =>
    jobs.delivered('q', recordAt(offset), { since: jobs.now, wallMs: 0, count: 1, lock: LOCK, ...fields });
}

function ran(offset: number, state: Attempt['state'], count = 1): Step {
  return (jobs) => {
    jobs.started('q', recordAt(offset), count).state = state;
  };
}

function altered(
  action: Alteration['action'],
  offset: number,
  outcome: JobChange['outcome'],
  mayHaveStarted = true,
): Step {
  return (jobs) => jobs.asked({ action, queue: 'q', id: `@0:${offset}` })({ outcome, mayHaveStarted });
}

function answered(offset: number, duplicate: boolean | undefined, fields: Partial<Send>): Step {
  return (jobs) => jobs.add({ kind: 'answered', send: sent(jobs, 9, fields), partition: 0, offset, duplicate });
}

function letter(offset: number, value = `v${offset}`): Step {
  return (jobs) => jobs.letterStored('q', { ...recordAt(offset), value });
}

/** It ticks every ten seconds. */
function schedule(missed: GhostSchedule['missed'], fields: Partial<GhostSchedule> = {}): Step {
  const times = { options: { every: 10_000 }, isTick: (ms: number) => ms % 10_000 === 0 };
  return (jobs) =>
    jobs.schedules.push({
      name: 's',
      times,
      missed,
      key: undefined,
      isRemoved: false,
      askedMs: 0,
      setMs: 0,
      ...fields,
    });
}

function tick(second: number, madeSecond = second): Step {
  return (jobs) => stored(jobs.now, { tick: { schedule: 's', ms: second * 1_000 }, timeMs: madeSecond * 1_000 })(jobs);
}

function end(second = 0): Step {
  return (jobs) => jobs.add({ kind: 'end', throughMs: second * 1_000, wallMs: second * 1_000 });
}

function worker(roomMs: number, queue = 'q'): Step {
  return (jobs) => jobs.workers.push({ name: 'w', queue, roomSinceMs: () => roomMs });
}

function identified(name: string, id: string): Step {
  return (jobs) => jobs.identified(name, id);
}

function takeover(fields: Partial<Takeover>): Step {
  return (jobs) =>
    jobs.add({
      kind: 'takeover',
      way: 'restore',
      due: [],
      finished: [],
      failed: [],
      done: ['a'],
      letters: ['b'],
      ...fields,
    });
}

function declared(version: number | undefined, configs = ['share.order=key']): Step {
  return (jobs) => jobs.add({ kind: 'declared', queue: 'q', version, configs });
}

function told(offset: number, state: JobFate['state'], { hasEnded = true, wallMs = 0, error = 'why' } = {}): Step {
  return (jobs) => {
    const job = present(jobs.at('q', recordAt(offset)), 'a job');
    jobs.add({ kind: 'told', job, fate: { id: '', state, error }, hasEnded, wallMs });
  };
}

const calm: Step = (jobs) => {
  jobs.calm = { kind: 'steady', step: jobs.now };
};
const gap: Step = (jobs) => jobs.add({ kind: 'gap', partition: 0, offset: 1 });
const TWO = [stored(0), stored(1)];
const FIRST = stored(0, { id: 'a' });
const LOST_LOCKS = [{ leaderEpoch: 0 }, { endMs: 0 }, { stream: { isOpen: false } }];

export const JOB_STORIES: Readonly<Record<string, readonly Story[]>> = {
  'jobs/keys-in-order': [
    story(/another partition/, stored(0), stored(1, { partition: 1 }), delivered(0)),
    story(/@0:1 is unfinished/, ...TWO, stored(2), ran(0, 'failed', 2), delivered(1), ran(1, 'failed'), delivered(2)),
    story(/@0:0 is unfinished/, ...TWO, ran(0, 'lost', 2), altered('cancel', 0, 'running'), delivered(1)),
    story(/after q @0:1/, ...TWO, ran(0, 'done'), delivered(1), delivered(0, { since: 2 }), delivered(0)),
    ...LOST_LOCKS.map((lost) =>
      story(
        /runs with its lock/,
        stored(0),
        delivered(0, { lock: { ...LOCK, ...lost } }),
        ran(0, 'running'),
        delivered(0, { count: 2 }),
        ran(0, 'running', 2),
        delivered(0, { count: 3 }),
      ),
    ),
  ],
  'jobs/one-job-per-id': [
    story(/repeats q @0:1/, FIRST, stored(1, { id: 'a', timeMs: 1_000 }), stored(2, { id: 'a', timeMs: 1_999 })),
    story(/repeats q @0:0/, stored(0), stored(1, { value: 'v0' })),
    story(
      /repeats q @0:1/,
      FIRST,
      altered('cancel', 0, 'changed'),
      stored(1, { id: 'a' }),
      altered('cancel', 1, 'running'),
      stored(2, { id: 'a' }),
    ),
    // Only a failure without a retry left frees the id.
    story(
      /repeats q @0:1/,
      FIRST,
      ran(0, 'failed', 2),
      stored(1, { id: 'a' }),
      ran(1, 'failed'),
      stored(2, { id: 'a' }),
    ),
    story(
      /repeats q @0:1/,
      FIRST,
      delivered(0, { count: DELIVERIES_MAX }),
      stored(1, { id: 'a' }),
      delivered(1, { count: DELIVERIES_MAX - 1 }),
      stored(2, { id: 'a' }),
    ),
    story(/repeats q @0:0/, FIRST, ran(0, 'done', 2), stored(1, { id: 'a' })),
    story(
      /a duplicate of/,
      FIRST,
      altered('cancel', 0, 'changed'),
      answered(0, true, { id: 'a', step: 1 }),
      answered(0, true, { id: 'a' }),
    ),
    story(/not on its way/, stored(0, { timeMs: WALL_MS + 1 })),
    story(
      /a duplicate of/,
      FIRST,
      answered(0, true, { id: 'a', wallMs: 999 }),
      answered(0, true, { id: 'a', wallMs: 1_000 }),
    ),
    story(
      /a duplicate of/,
      FIRST,
      answered(0, false, { id: 'a', value: 'v0' }),
      answered(0, true, { id: 'a', value: 'v0' }),
    ),
    story(
      /stored at @0:3/,
      FIRST,
      stored(1, { id: 'b', isDeleted: () => true }),
      answered(2, undefined, { id: 'b' }),
      answered(3, undefined, { id: 'a' }),
    ),
    story(/stored at @0:2/, FIRST, stored(1, { id: 'b', isDeleted: () => true }), answered(2, false, { id: 'b' })),
    story(/2 offsets have no record/, FIRST, answered(0, true, { id: 'a' }), gap, gap),
  ],
  'jobs/one-job-per-tick': [
    story(/no tick that is due/, schedule('all'), tick(10), tick(15)),
    story(/no tick that is due/, schedule('all'), tick(10, 9)),
    story(/no tick that is due/, schedule('all', { removedMs: 15_000 }), tick(10), tick(20)),
    story(/a second time/, schedule('all'), tick(10), tick(10)),
    story(/skip leaves out/, schedule('skip'), tick(10, 70), tick(20, 81)),
    story(/once leaves out/, schedule('once'), tick(10, 71)),
    story(/20000 of s has no job/, schedule('all'), tick(10, 90), end(10), tick(90), end(90)),
    story(/80000 of s has no job/, schedule('once'), tick(70, 71), end(70), tick(140), end(140)),
    story(/30000 of s has no job/, schedule('skip'), tick(20, 71), end(20), tick(40, 90), end(40)),
  ],
  'jobs/no-job-is-lost': [
    story(
      /outcome: q @0:2$/,
      ...TWO,
      ran(0, 'done'),
      altered('cancel', 1, 'changed'),
      end(),
      stored(2),
      ran(2, 'failed', 2),
      end(),
    ),
    story(/has no job/, stored(0), ran(0, 'done'), ran(1, 'done')),
    story(/dead letter of q @0:0 has k,,/, stored(0), ran(0, 'timed out', 2), letter(0), end(), letter(0, '')),
    story(/before its last retry/, stored(0), ran(0, 'failed'), letter(0)),
    story(/@0:1 comes before/, ...TWO, ran(0, 'unreadable', 2), letter(0), ran(1, 'unreadable'), letter(1)),
    story(/@0:1 comes before/, ...TWO, delivered(0, { count: 5 }), letter(0), delivered(1, { count: 4 }), letter(1)),
  ],
  'jobs/starts-promptly': [
    story(/@0:0 has waited for 501 ms/, calm, worker(0), stored(0), 500, 501),
    story(/for 1501 ms/, calm, worker(Infinity), worker(0, 'other'), worker(1_000), stored(0), 1_500, 1_501),
    story(/for 501 ms/, calm, worker(0), stored(0, {}, 700), 1_200, 1_201),
    story(/@0:1 has waited/, calm, worker(0), ...TWO, ran(0, 'failed'), 5_000, ran(0, 'done', 2), 5_500, 5_501),
  ],
  'jobs/starts-once': [
    story(
      /@0:1 has the attempts 1 \(lost\)/,
      stored(0),
      calm,
      stored(1),
      ran(0, 'lost'),
      ran(0, 'done'),
      ran(1, 'lost'),
      ran(1, 'done', 2),
    ),
    story(/2 \(failed\), 2/, calm, stored(0), ran(0, 'unreadable'), ran(0, 'failed', 2), ran(0, 'done', 2)),
  ],
  'jobs/declaration-holds': [
    story(/version 1 after 2/, declared(1), declared(2), declared(1)),
    story(/version undefined after 1/, declared(1), declared(undefined)),
    story(/share.order=none/, declared(1), declared(2), declared(2, ['share.order=none'])),
  ],
  'jobs/fates-are-true': [
    story(/as waiting/, stored(0), told(0, 'waiting', { hasEnded: false }), told(0, 'waiting')),
    story(/@0:1 is reported as done/, ...TWO, ran(0, 'done'), told(0, 'done'), ran(1, 'failed', 2), told(1, 'done')),
    story(/as failed/, stored(0), ran(0, 'failed'), told(0, 'failed')),
    story(
      /@0:1 is reported as cancelled/,
      ...TWO,
      altered('cancel', 0, 'changed'),
      told(0, 'cancelled'),
      told(1, 'cancelled'),
    ),
    story(
      /as unknown/,
      stored(0),
      ran(0, 'done'),
      told(0, 'unknown', { wallMs: 1_000 }),
      told(0, 'unknown', { wallMs: 999 }),
    ),
    story(
      /without a reason/,
      stored(0),
      ran(0, 'failed', 2),
      letter(0),
      told(0, 'failed'),
      told(0, 'failed', { error: '' }),
    ),
  ],
  'jobs/ids-last': [
    story(/a had the id @1, and now has @2/, identified('a', '@1'), identified('a', '@1'), identified('a', '@2')),
    story(
      /d has the id @1 of c/,
      identified('a', 'own'),
      identified('b', 'own'),
      identified('c', '@1'),
      identified('d', '@1'),
    ),
  ],
  'jobs/takeover-finishes-jobs': [
    story(/\[c\] do not run/, takeover({ due: ['a', 'b'] }), takeover({ due: ['a', 'c'] })),
    story(/\[c\] have no dead letters/, takeover({ failed: ['a', 'b'] }), takeover({ failed: ['c'] })),
    story(/\[a\] run again/, takeover({ finished: ['c'] }), takeover({ finished: ['a'] })),
  ],
  'jobs/none-is-early': [
    story(/1 ms early/, stored(0, {}, 5), delivered(0, { wallMs: 5 }), delivered(0, { wallMs: 4 })),
    story(
      /@0:1 is delivered 5 ms early/,
      stored(0, {}, 5),
      stored(1, {}, 5),
      altered('run', 0, 'changed'),
      delivered(0),
      altered('run', 1, 'held'),
      delivered(1),
    ),
  ],
  'jobs/cancelled-stays-cancelled': [
    story(
      /answered changed/,
      stored(0),
      altered('cancel', 0, 'running'),
      delivered(0),
      altered('cancel', 0, 'changed'),
      delivered(0),
    ),
    story(
      /@0:1 has started/,
      ...TWO,
      ran(0, 'lost'),
      altered('cancel', 0, 'changed'),
      altered('cancel', 1, 'changed', false),
      ran(1, 'done'),
      end(),
    ),
  ],
};
