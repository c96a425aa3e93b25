import { expect, expectTypeOf, test } from 'vitest';
import {
  type Client,
  createClient,
  defineTopic,
  int32,
  type Keys,
  type StandardSchema,
  type StoredRecord,
  string,
  type Table,
} from '../../src/index.ts';
import { warningsInto } from '../support/outcomes.ts';

const toText: StandardSchema<number, string> = {
  '~standard': { version: 1, vendor: 'test', validate: (value) => ({ value: String(value) }) },
};
const visits = defineTopic('visits', { key: int32(), value: toText, keyIndex: 'history' });

test('key types: writers give the input of a schema, and readers get its output', () => {
  const use = async (client: Client): Promise<void> => {
    const keys = client.keys(visits);
    expectTypeOf(await keys.get(1)).toEqualTypeOf<StoredRecord<string> | null>();
    await keys.update(1, (texts) => [null, ...texts.map((text) => text.length)]);
    expectTypeOf(await client.table(visits)).toEqualTypeOf<Table<number, string>>();
    expectTypeOf(client.keys('t', { value: string() })).toEqualTypeOf<Keys<Uint8Array, string>>();
    expectTypeOf(await client.table('t', { key: string() })).toEqualTypeOf<Table<string, Uint8Array>>();
    expectTypeOf(await client.lease('a', ({ token }) => token)).toEqualTypeOf<bigint>();
    expectTypeOf(await client.lease('a', ({ signal }) => signal)).toExtend<RequestInit['signal']>();
    expectTypeOf(keys.get).parameter(0).toEqualTypeOf<number>();
    expectTypeOf(keys.append).parameter(1).toEqualTypeOf<readonly (number | null)[]>();
    expectTypeOf<{ timeoutMs: 1 }>().not.toExtend<Parameters<typeof keys.append>[2]>();
    expectTypeOf<() => number>().not.toExtend<Parameters<typeof keys.update>[1]>();
  };
  expectTypeOf(use).toBeFunction();
});

test('key index: it is a config of the declared topic', () => {
  expect(visits.configs).toEqual({ 'key.index': 'history' });
  const configs = { 'key.index': 'history' };
  expect(() => defineTopic('t', { value: string(), keyIndex: 'last', configs })).toThrow('differ');
  expect(() => defineTopic('t', { value: string(), keyIndex: 'all' as never })).toThrow('keyIndex must be one of');
});

test.each<readonly [string, (client: Client) => Promise<unknown>]>([
  ['ifVersion must be the version of a record', (client) => client.keys(visits).append(1, [1], {} as never)],
  ['not "none"', (client) => client.keys(visits).append(1, [1], { ifVersion: 'none' })],
  ['at least one value', (client) => client.keys(visits).append(1, [], { ifVersion: null })],
  ['the key must not be null', (client) => client.keys(visits).get(null as never)],
  [
    'sets the header',
    (client) => client.keys(visits).append(1, [1], { ifVersion: null, headers: { '__if.version': '' } }),
  ],
  ['timeoutMs must be greater than 0', (client) => client.keys(visits).get(1, { timeoutMs: 0 })],
  ['bytesMax must be greater than 0', (client) => client.table(visits, { bytesMax: 0 })],
  ['durationMs must be from 100', (client) => client.lease('a', () => 1, { durationMs: 15 })],
])('invalid argument: %s', async (message, use) => {
  await using client = createClient({ bootstrap: ['127.0.0.1:1'], logger: warningsInto([]) });
  await expect(use(client)).rejects.toMatchObject({
    code: 'INVALID_ARGUMENT',
    message: expect.stringContaining(message),
  });
});
