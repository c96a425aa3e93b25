import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { namePattern, PatternError } from '../src/runtime/name-pattern.ts';

describe('name pattern', () => {
  test.each([
    ['orders', 'orders', true],
    ['orders', 'orders-1', false],
    ['orders.*', 'orders-1', true],
    ['^orders-\\d+$', 'orders-12', true],
    ['a|b|', '', true],
    ['(?:ab){2,3}', 'abababab', false],
    ['(ab){2,}?', 'ababab', true],
    ['[^a-c\\d]+', 'xyz-', true],
    ['[^a-c\\d]+', 'xyza', false],
    ['[]a]', ']', true],
    ['[a-]+', 'a-a', true],
    ['a^b', 'ab', false],
    ['x{2', 'x{2', true],
    ['.', '😀', true],
  ])('/%s/ and "%s": %s', (pattern, name, expected) => {
    expect(namePattern(pattern)(name)).toBe(expected);
  });

  test.each(['(', ')', '[a', '*a', '\\', '(?=a)', '(a)\\1', 'a{3,2}', '[b-a]', '((a{99}){99}){99}', 'a'.repeat(1025)])(
    'rejects /%s/',
    (pattern) => {
      expect(() => namePattern(pattern)).toThrow(PatternError);
    },
  );

  test('a pattern on which backtracking takes exponential time is answered at once', () => {
    expect(namePattern('(a|a)*b')('a'.repeat(4000))).toBe(false);
    expect(namePattern('(a?){100}a{100}')('a'.repeat(100))).toBe(true);
  });

  const atom = fc.constantFrom('a', 'b', '.', '[ab]', '[^a]', 'c');
  const { pattern } = fc.letrec<{ pattern: string }>((tie) => ({
    pattern: fc.oneof(
      { maxDepth: 3 },
      atom,
      fc.tuple(tie('pattern'), tie('pattern')).map(([left, right]) => `${left}${right}`),
      fc.tuple(tie('pattern'), tie('pattern')).map(([left, right]) => `(${left}|${right})`),
      fc.tuple(tie('pattern'), fc.constantFrom('*', '+', '?', '{2}', '{1,2}')).map(([of, often]) => `(${of})${often}`),
    ),
  }));

  test('agrees with the engine of JavaScript', async () => {
    const names = fc.array(fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 7 }), { maxLength: 5 });
    await fc.assert(
      fc.property(pattern, names, (text, each) => {
        const [matches, expected] = [namePattern(text), new RegExp(`^(?:${text})$`)];
        for (const name of each) expect(matches(name)).toBe(expected.test(name));
      }),
      { numRuns: 500 },
    );
  });
});
