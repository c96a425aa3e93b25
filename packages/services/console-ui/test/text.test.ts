import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseConfig } from '../src/connectors/config-text.ts';
import { link, matchPath, parseAddress, queryOf } from '../src/shell/address.ts';
import { amountOf, settingsOf, wholeOf, wholesOf } from '../src/text/form-values.ts';
import { formatBytes, formatCount, formatDuration, formatWord } from '../src/text/format.ts';
import { indentJson } from '../src/text/indent-json.ts';
import { diffLines } from '../src/text/line-diff.ts';
import { compareKeys } from '../src/text/order.ts';
import { visible } from '../src/text/visible.ts';

const SEEDED = { seed: 1, numRuns: 300 };

describe('addresses', () => {
  test('every name comes back from its link', () => {
    const names = fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom('.', '..', 'a/b', '%2F', '%', '?', '#', '*'));
    fc.assert(
      fc.property(names, (name) => {
        const { hash } = new URL(link`/groups/${name}/x` + queryOf({ name }), 'http://localhost/');
        const { parts, query } = parseAddress(hash);
        expect(matchPath('groups/*/x', parts)).toEqual([name]);
        expect(query.get('name') ?? '').toBe(name);
      }),
      SEEDED,
    );
  });

  test('a broken escape is taken as it is written', () => {
    expect(parseAddress('#/groups/100%').parts).toEqual(['groups', '100%']);
  });
});

describe('formats', () => {
  test.each([
    [formatCount(9_223_372_036_854_775_807n), '9,223,372,036,854,775,807'],
    [formatCount(-123_456), '-123,456'],
    [formatCount(null), '–'],
    [formatBytes(1023), '1023 B'],
    [formatBytes(1024 ** 2 - 1), '1.00 MiB'],
    [formatBytes(10.5 * 1024 ** 3), '10.5 GiB'],
    [formatDuration(250), '250 ms'],
    [formatDuration(3_605_000), '1 h'],
    [formatDuration(90_000_000), '1 d 1 h'],
    [formatWord('PreparingRebalance'), 'Preparing rebalance'],
    [formatWord('below-min-isr'), 'Below min ISR'],
    [visible('a\u202eb\u0000c\n\u05d0'), 'a\\u202eb\\u0000c\n\u05d0'],
  ])('%j is %j', (given, expected) => expect(given).toBe(expected));

  test('numbers sort by their exact value, and digits in names as numbers', () => {
    expect([2n ** 60n + 1n, 3, null, 2n ** 60n].sort(compareKeys)).toEqual([null, 3, 2n ** 60n, 2n ** 60n + 1n]);
    expect(['t-10', 't-2'].sort(compareKeys)).toEqual(['t-2', 't-10']);
  });

  test('indented JSON has the usual layout, and keeps every digit', () => {
    fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 4 }), fc.nat(3), (value, indent) => {
        expect(indentJson(JSON.stringify(value, null, indent))).toBe(JSON.stringify(value, null, 2));
      }),
      SEEDED,
    );
    expect(indentJson('{"b":9223372036854775807,"1":1.0}')).toBe('{\n  "b": 9223372036854775807,\n  "1": 1.0\n}');
  });
});

describe('forms', () => {
  test('values are read exactly', () => {
    expect(wholeOf('Offset', '9007199254740991')).toBe(Number.MAX_SAFE_INTEGER);
    expect(wholesOf('Brokers', ' 1, 2 3,')).toEqual([1, 2, 3]);
    expect(settingsOf('Configs', '\ufeff# note\r\na = b=c\r\n')).toEqual([{ name: 'a', value: 'b=c' }]);
    const config = parseConfig('{"name":"n","config":{"__proto__":9223372036854775807,"b":true}}');
    expect(JSON.stringify(config)).toBe('{"name":"n","__proto__":"9223372036854775807","b":"true"}');
  });

  test.each([
    [() => wholeOf('Offset', '9007199254740993'), 'Offset: the largest number is 9007199254740991.'],
    [() => wholeOf('Offset', ''), 'Offset: write a whole number'],
    [() => amountOf('Limit', '1e3'), 'Limit: write a number'],
    [() => settingsOf('Configs', 'a=1\nb'), 'Configs: write line 2 as name=value.'],
    [() => parseConfig('[]'), 'Write the settings as a JSON object'],
    [() => parseConfig('{"a":[]}'), 'The value of a must be'],
    [() => parseConfig('{'), 'The settings are not JSON'],
  ])('refusal %# says what to write', (read, message) => expect(read).toThrow(message));
});

describe('differences of texts', () => {
  const textOf = (runs: ReturnType<typeof diffLines>, without: string): string =>
    runs.flatMap(({ kind, lines }) => (kind === without ? [] : lines)).join('\n');
  const longestCommon = ([x, ...a]: string[], [y, ...b]: string[]): number => {
    if (x === undefined || y === undefined) return 0;
    return x === y ? 1 + longestCommon(a, b) : Math.max(longestCommon([x, ...a], b), longestCommon(a, [y, ...b]));
  };

  test('they contain both texts, and keep as many lines as possible', () => {
    const lines = fc.array(fc.constantFrom('a', 'b', 'c', ''), { minLength: 1, maxLength: 8 });
    fc.assert(
      fc.property(lines, lines, (a, b) => {
        const runs = diffLines({ before: a.join('\n'), after: b.join('\n') });
        expect([textOf(runs, 'added'), textOf(runs, 'removed')]).toEqual([a.join('\n'), b.join('\n')]);
        expect(runs.flatMap(({ kind, lines }) => (kind === 'same' ? lines : []))).toHaveLength(longestCommon(a, b));
      }),
      SEEDED,
    );
  });

  test('texts of 100,000 different lines count as replaced', () => {
    const [before = '', after = ''] = ['a', 'b'].map((word) =>
      Array.from({ length: 100_000 }, (_, at) => word + at).join('\n'),
    );
    expect(diffLines({ before, after }).map(({ kind }) => kind)).toEqual(['removed', 'added']);
  });
});
