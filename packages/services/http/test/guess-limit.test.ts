import { describe, expect, test } from 'vitest';
import { accountsOf, type Guesser, GuessLimit } from '../src/logins/guess-limit.ts';

function allOf(guesser: Guesser) {
  return Object.values(accountsOf(guesser)).flat();
}

/** Guesses every 10 ms for a minute. Returns how many guesses were allowed. */
function guess(limit: GuessLimit, guesserAt: (attempt: number) => Guesser): number {
  let allowed = 0;
  for (let nowMs = 0; nowMs < 60_000; nowMs += 10) {
    const accounts = allOf(guesserAt(nowMs / 10));
    if (limit.waitMs(accounts, nowMs) > 0) continue;
    limit.charge(accounts, nowMs);
    allowed++;
  }
  return allowed;
}

describe('guess limit', () => {
  test.for([
    ['one name from one address', () => ({ address: 'a', name: 'ann' }), 34],
    ['one name from a whole IPv6 network', (at: number) => ({ address: `1:2:3:4:0:0:0:${at}`, name: 'ann' }), 34],
    ['one name from many addresses', (at: number) => ({ address: `a${at}`, name: 'ann' }), 65],
    ['many names from one address', (at: number) => ({ address: 'a', name: `n${at}` }), 79],
    ['many names from many addresses', (at: number) => ({ address: `a${at}`, name: `n${at}` }), 339],
  ] as const)('the brokers get few guesses for %s', ([, guesserAt, asked]) => {
    expect(guess(new GuessLimit(), guesserAt)).toBe(asked);
  });

  test('logins that succeed cost nothing', () => {
    const [limit, guesser] = [new GuessLimit(), { address: 'a', name: 'ann' }];
    for (let count = 0; count < 100; count++) {
      limit.charge(allOf(guesser), 0);
      limit.refund(allOf(guesser));
    }
    expect(limit.waitMs(allOf(guesser), 0)).toBe(0);
  });

  test('a guesser stops neither its victim at another address nor its neighbours', () => {
    const limit = new GuessLimit();
    guess(limit, () => ({ address: 'a', name: 'ann' }));
    expect(limit.waitMs(allOf({ address: 'a', name: 'ann' }), 59_990)).toBeGreaterThan(0);
    expect(limit.waitMs(allOf({ address: 'b', name: 'ann' }), 59_990)).toBe(0);
    expect(limit.waitMs(allOf({ address: 'a', name: 'bob' }), 59_990)).toBe(0);
    expect(limit.waitMs(allOf({ address: 'a', name: 'ann' }), 62_000)).toBe(0);
  });
});
