import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { majorityIndex, majorityOf } from '../src/quorum/majority.ts';
import { type VoteOutcome, Votes } from '../src/quorum/votes.ts';

/** Reference by definition: the highest index that more than half of the voters have reached. */
function dumbMajorityIndex(matchIndexes: readonly number[]): number {
  let best = 0;
  for (const candidate of matchIndexes) {
    const reached = matchIndexes.filter((each) => each >= candidate).length;
    if (reached * 2 > matchIndexes.length && candidate > best) best = candidate;
  }
  return best;
}

/** Reference by trying both extremes: won if all missing responses may be denials, lost if even grants cannot help. */
function dumbOutcome(responses: readonly (boolean | undefined)[]): VoteOutcome {
  const wins = (filler: boolean): boolean => responses.filter((each) => each ?? filler).length * 2 > responses.length;
  if (wins(false)) return 'won';
  return wins(true) ? 'open' : 'lost';
}

describe('majority', () => {
  test('any two majorities of one set share a voter', () => {
    for (let count = 1; count <= 31; count++) {
      expect(majorityOf(count) * 2).toBeGreaterThan(count);
      expect((majorityOf(count) - 1) * 2).toBeLessThanOrEqual(count);
    }
  });

  test('the majority index matches the reference', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(20), { maxLength: 9 }), (indexes) => {
        expect(majorityIndex(indexes)).toBe(dumbMajorityIndex(indexes));
      }),
    );
  });

  test('an empty voter set commits nothing', () => {
    expect(majorityIndex([])).toBe(0);
  });
});

describe('votes', () => {
  test('the outcome matches the reference', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.option(fc.boolean(), { nil: undefined }), { minLength: 1, maxLength: 9 }),
        (responses) => {
          const votes = new Votes();
          const voters = responses.map((_, position) => `voter ${position}`);
          for (const [position, response] of responses.entries()) {
            if (response !== undefined) votes.record(`voter ${position}`, response);
          }
          expect(votes.outcome(voters)).toBe(dumbOutcome(responses));
        },
      ),
    );
  });

  test('responses of non-voters and second answers do not count', () => {
    const votes = new Votes();
    votes.record('1/a', true);
    votes.record('2/wiped', true);
    votes.record('3/a', false);
    votes.record('3/a', true);
    expect(votes.outcome(['1/a', '2/a', '3/a'])).toBe('open');
  });
});
