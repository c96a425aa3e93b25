import type { Delivery } from '@moldau/client';
import { Ghost } from '../../src/ghost/ghost.ts';
import type { DeadLetter, LoopEvent, LoopInput } from '../../src/ghost/loop-history.ts';
import { observation, type Story } from './states.ts';

/** Returns a story with a step for each event. Only the last one is wrong. */
function story(complaint: RegExp, ...events: readonly LoopEvent[]): Story {
  const steps = () =>
    events.map((_, last) => {
      const ghost = new Ghost();
      for (const event of events.slice(0, last + 1)) ghost.loopSeen(event);
      return observation({ ghost });
    });
  return { complaint, steps };
}

const CONTENT = { key: 'k', value: 'v', headers: ['h=1'] };
const A: LoopInput = { ...CONTENT, name: 'a', leaderChanges: 0 };
const B: LoopInput = { ...A, name: 'b' };
const LETTER: DeadLetter = { ...CONTENT, input: 'b', isMarked: false };
const EMPTY_LETTER: DeadLetter = { input: 'b', key: null, value: null, headers: [], isMarked: true };
const TOO_LARGE: LoopInput = { ...B, value: 'v'.repeat(11) };

function group(delivery: Delivery, results: readonly string[], interruptedMax = 0): LoopEvent {
  return { kind: 'group-audit', delivery, inputs: [A, B], results, interruptedMax };
}

/** A handler has returned for the first job, and none for `rejected`. */
function workers(rejected: LoopInput, ...deadLetters: readonly DeadLetter[]): LoopEvent {
  return { kind: 'worker-audit', inputs: [A, rejected], results: ['a'], deadLetters, deadLetterBytesMax: 10 };
}

export const LOOP_STORIES: Readonly<Record<string, readonly Story[]>> = {
  'loops/exactly-one-result': [
    story(/input b has 2 results/, group('exactly-once', ['b', 'a']), group('exactly-once', ['a', 'b', 'b'])),
    story(/input a has 0 results/, group('at-most-once', ['b']), group('exactly-once', ['b'])),
  ],
  'loops/at-least-one-result': [
    story(/input b has no result/, group('at-least-once', ['a', 'b', 'a']), group('at-least-once', ['a', 'a'])),
  ],
  'loops/at-most-one-result': [
    story(/input a is handled 2 times/, group('at-most-once', ['a', 'b']), group('at-most-once', ['a', 'a', 'b'])),
    story(/inputs a,b are skipped/, group('at-most-once', ['a'], 1), group('at-most-once', [], 1)),
  ],
  'loops/complete-dead-letters': [
    story(/job b has no result and no dead letter/, workers(B, LETTER), workers(B)),
    story(/job b has no result and no dead letter/, workers(TOO_LARGE, EMPTY_LETTER), workers(TOO_LARGE)),
    story(/job b has 2 dead letters/, workers({ ...B, leaderChanges: 1 }, LETTER, LETTER), workers(B, LETTER, LETTER)),
    story(/lacks its key, value, headers/, workers(B, EMPTY_LETTER)),
    story(/lacks its key, value, headers/, workers(TOO_LARGE, { ...EMPTY_LETTER, isMarked: false })),
    story(/lacks its headers/, workers(B, { ...LETTER, headers: ['h=2'] })),
  ],
  'loops/never-silent': [
    story(
      /the loop of l1 ends without an error/,
      { kind: 'returned', host: 'l0', isAsked: true },
      { kind: 'returned', host: 'l1', isAsked: false },
    ),
    story(/stand still: partition 0 is at 3 of 4/, { kind: 'standing', what: 'partition 0 is at 3 of 4' }),
  ],
};
