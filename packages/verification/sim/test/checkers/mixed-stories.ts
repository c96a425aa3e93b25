import type { Audit } from '../../src/ghost/audits.ts';
import { Ghost } from '../../src/ghost/ghost.ts';
import { observation, type Story } from './states.ts';

/** Returns a story with a step for each audit. Only the last one is wrong. */
function story(complaint: RegExp, ...audits: readonly Audit[]): Story {
  const steps = () =>
    audits.map((_, last) => {
      const ghost = new Ghost();
      for (const audit of audits.slice(0, last + 1)) ghost.audited(audit);
      return observation({ ghost });
    });
  return { complaint, steps };
}

function read(...found: readonly string[]): Audit {
  return { kind: 'read', where: 'the mirror', expected: ['0 a', '2 b'], found };
}

/** Retention has deleted `old`, and `b` was written twice. */
function worked(kind: 'results' | 'jobs', names: string): Audit {
  return { kind, due: ['a', 'b', 'b'], allowed: ['old', 'a', 'b', 'b'], found: names.split(' ') };
}

function shown(user: string, value: string): Audit {
  return { kind: 'shown', user, value, where: 'a fork' };
}

function got(...values: readonly string[]): Audit {
  const call = { id: 'c', key: 'k', hasHistory: false, since: null, calledAt: 1, returnedAt: 2 };
  return { kind: 'keys', operations: [{ ...call, kind: 'get', outcome: 'ok', values }], log: [] };
}

export const MIXED_STORIES: Readonly<Record<string, readonly Story[]>> = {
  'mixed/reads-match-history': [
    story(/lacks \[2 b\], and has \[1 b\]/, read('0 a', '2 b'), read('0 a', '1 b')),
    story(/lacks \[\], and has \[1 aborted\]/, read('0 a', '1 aborted', '2 b')),
  ],
  'mixed/results-match-input': [
    story(/have \[a\] too often/, worked('results', 'old a b b'), worked('results', 'a b b a')),
    story(/have \[old\] too often/, worked('results', 'old old a b b')),
    story(/have \[aborted\] too often/, worked('results', 'a b b aborted')),
    story(/lack \[b\]/, worked('results', 'b a b'), worked('results', 'a b')),
  ],
  'mixed/jobs-match-input': [
    story(/got \[aborted\]/, worked('jobs', 'old a a b'), worked('jobs', 'a b aborted')),
    story(/no worker got \[a\]/, worked('jobs', 'b a'), worked('jobs', 'old b')),
  ],
  'mixed/whole-in-all-topics': [
    story(
      /\[a\] are committed, but not \[b\]/,
      { kind: 'transaction', committed: ['x', 'y'], aborted: [] },
      { kind: 'transaction', committed: [], aborted: ['z'] },
      { kind: 'transaction', committed: ['a'], aborted: ['b'] },
    ),
  ],
  'mixed/denied-stays-unread': [
    story(
      /eve reads salary from a fork/,
      { kind: 'denied', user: 'eve', value: 'salary' },
      shown('eve', 'greeting'),
      shown('ann', 'salary'),
      shown('eve', 'salary'),
    ),
  ],
  'mixed/keys-are-linearizable': [story(/not-linearizable/, got(), got('never written'))],
  'mixed/lease-tokens-rise': [
    story(/the token 7 follows 7/, ...[0n, 7n, 7n].map((token) => ({ kind: 'lease', token }) as const)),
  ],
  'mixed/denied-stays-unwritten': [
    story(
      /eve writes to payments by a fork/,
      { kind: 'write-denied', user: 'eve', topic: 'payments' },
      { kind: 'written', user: 'eve', topic: 'drafts', way: 'a fork' },
      { kind: 'written', user: 'ann', topic: 'payments', way: 'a fork' },
      { kind: 'written', user: 'eve', topic: 'payments', way: 'a fork' },
    ),
  ],
};
