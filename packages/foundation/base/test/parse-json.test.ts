import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type JsonNumbers, parseJson } from '../src/index.ts';

/** Makes the parser of this package read every text. */
const ALWAYS: JsonNumbers<number> = { suspect: /^/, read: Number };
/** Lets `JSON.parse` try every text. */
const NEVER: JsonNumbers<number> = { suspect: /(?!)/, read: Number };

function outcome(parse: () => unknown): unknown {
  try {
    return { value: parse() };
  } catch {
    return 'invalid';
  }
}

describe('JSON', () => {
  test('the parser agrees with JSON.parse, also after one character was replaced', async () => {
    const replacement = fc.constantFrom('', ...'"\\,:[]{}-+.0e \n\u00a0');
    await fc.assert(
      fc.property(fc.json({ maxDepth: 3 }), fc.nat(), replacement, (valid, place, character) => {
        const at = place % valid.length;
        for (const text of [valid, valid.slice(0, at) + character + valid.slice(at + 1)]) {
          expect(outcome(() => parseJson(text, ALWAYS))).toEqual(outcome(() => JSON.parse(text)));
        }
      }),
      { numRuns: 500 },
    );
  });

  test('the caller makes the numbers from their characters, and may find one too large', () => {
    const numbers: JsonNumbers<string> = { suspect: /\d/, read: (text) => (text.length < 9 ? text : undefined) };
    expect(parseJson('[1.10, -2E3, "4"]', numbers)).toEqual(['1.10', '-2E3', '4']);
    expect(() => parseJson('[123456789]', numbers)).toThrow(expect.objectContaining({ kind: 'number', index: 1 }));
  });

  describe.each([
    ['the parser', ALWAYS],
    ['JSON.parse', NEVER],
  ])('through %s', (_, numbers) => {
    test('the last of two equal names counts, and __proto__ is a name', () => {
      expect(JSON.stringify(parseJson('{"a":1,"__proto__":[2],"a":3}', numbers))).toBe('{"a":3,"__proto__":[2]}');
    });

    test('200 levels are the limit', () => {
      const nested = (levels: number): string => '['.repeat(levels) + ']'.repeat(levels);
      expect(JSON.stringify(parseJson(nested(200), numbers))).toBe(nested(200));
      expect(() => parseJson(nested(201), numbers)).toThrow(expect.objectContaining({ kind: 'depth' }));
    });

    test('an error names line and column, and quotes nothing', () => {
      expect(() => parseJson('{\r\n "a": secret}', numbers)).toThrow(
        /^not valid JSON at line 2, column 7: expected a value$/,
      );
    });
  });
});
