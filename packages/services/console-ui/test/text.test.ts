import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseConfig } from '../src/connectors/config-text.ts';
import { link, matchPath, parseAddress, queryOf } from '../src/state/address.ts';
import { amountOf, settingsOf, wholeOf, wholesOf } from '../src/text/form-values.ts';
import {
  atMostRecords,
  formatBytes,
  formatCount,
  formatDuration,
  formatRecordCount,
  formatWord,
} from '../src/text/format.ts';
import { compareKeys } from '../src/text/order.ts';
import { visible } from '../src/text/visible.ts';

const RUNS = { numRuns: 300 };

test('record counts: one that is not exact says "at most", unless it is zero or unknown', () => {
  expect(formatRecordCount(1234, { isExact: true })).toBe('1,234');
  expect([1234, 0, 0n, null].map((count) => formatRecordCount(count, { isExact: false }))).toEqual([
    'at most 1,234',
    '0',
    '0',
    '–',
  ]);
  expect([0, 1n, 2000].map(atMostRecords)).toEqual(['0 records', 'at most 1 record', 'at most 2,000 records']);
});

describe('addresses', () => {
  test('every name comes back from its link', async () => {
    const names = fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom('.', '..', 'a/b', '%2F', '%', '?', '#', '*'));
    await fc.assert(
      fc.property(names, (name) => {
        const { hash } = new URL(link`/groups/${name}/x` + queryOf({ name }), 'http://localhost/');
        const { parts, query } = parseAddress(hash);
        expect(matchPath('groups/*/x', parts)).toEqual([name]);
        expect(query.get('name') ?? '').toBe(name);
      }),
      RUNS,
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
    [() => parseConfig('[]'), 'write a JSON object'],
    [() => parseConfig('{"a":[]}'), 'the value of a must be'],
    [() => parseConfig('{'), 'this is not JSON'],
  ])('rejection %# says what to write', (read, message) => expect(read).toThrow(message));
});
