import type { Message } from '@moldau/client';
import { stringifyJson } from '@moldau/http';
import { frame, RegistryClient } from '@moldau/registry-client';
import { afterAll, describe, expect, test } from 'vitest';
import { Masking, type MaskRule } from '../../src/decode/masking.ts';
import { RecordDecoder } from '../../src/decode/record-decoder.ts';
import { type DecodedRecord, Format, FormatQuery } from '../../src/decode/shapes.ts';
import { framed, IDS, startMockRegistry } from './mock-registry.ts';

const mock = await startMockRegistry();
afterAll(() => mock.close());

type Data = string | Uint8Array | null;

interface Given {
  readonly key?: Data;
  readonly headers?: Readonly<Record<string, Data>>;
  readonly rules?: readonly Omit<MaskRule, 'topic'>[];
  readonly query?: Readonly<Record<string, string>>;
}

function messageOf(value: Data, { key = null, headers = {} }: Given = {}): Message {
  const bytes = (data: Data): Uint8Array | null => (typeof data === 'string' ? Buffer.from(data) : data);
  const named = Object.entries(headers).map(([name, data]) => ({ name, value: bytes(data) }));
  return {
    topic: 'orders',
    partition: 0,
    offset: 7n,
    timestamp: 1,
    key: bytes(key),
    value: bytes(value),
    headers: named,
  };
}

async function decode(value: Data, given: Given = {}): Promise<DecodedRecord | undefined> {
  const masking = new Masking(given.rules?.map((rule) => ({ topic: 'ord.*', ...rule })));
  const decoder = new RecordDecoder({ registry: new RegistryClient({ url: mock.url }), masking });
  return (
    await decoder.decode([messageOf(value, given)], FormatQuery.parse({ json_as_text: 'true', ...given.query }))
  )[0];
}

const ORDER = { id: 9_007_199_254_740_993n, payment: { 'shop.Card': { number: '4111' } } };

describe('formats', () => {
  test.each<[Format, Data, string, string, RegExp?]>([
    ['auto', '{"a": 1.0}', 'JSON', '{"a": 1.0}'],
    ['auto', '\ufeff[1]', 'JSON', '[1]'],
    ['auto', '42', 'STRING', '42'],
    ['auto', '{"cut', 'STRING', '{"cut'],
    ['auto', '', 'STRING', ''],
    ['auto', Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 5), 'BINARY', 'AAAAAAAAAAU='],
    ['auto', Uint8Array.of(0xff), 'BINARY', '/w=='],
    ['auto', framed(IDS.avro, ORDER), 'AVRO', '{"id":9007199254740993,"payment":{"shop.Card":{"number":"4111"}}}'],
    ['auto', framed(IDS.protobuf, { city: 'Praha' }, [1]), 'PROTOBUF', '{"city":"Praha"}'],
    ['auto', framed(IDS.json, { a: 1 }), 'JSONSCHEMA', '{"a":1}'],
    ['auto', frame(99, Uint8Array.of(1)), 'BINARY', 'AAAAAGMB', /Schema not found/],
    ['auto', frame(IDS.avro, Uint8Array.of(2)), 'BINARY', 'AAAAAAEC', /do not fit schema 1/],
    ['json', '42', 'JSON', '42'],
    ['json', 'secret', 'STRING', 'secret', /^the bytes are not JSON$/],
    ['text', '{}', 'STRING', '{}'],
    ['text', Uint8Array.of(0xff), 'BINARY', '/w==', /not UTF-8/],
    ['hex', 'hi', 'HEX', '6869'],
    ['base64', 'hi', 'BINARY', 'aGk='],
    ['schema', 'hi', 'STRING', 'hi', /do not name a schema/],
  ])('%s of %j is %s', async (format, value, type, data, error) => {
    const part = (await decode(value, { query: { value_format: format } }))?.value;
    expect([part?.type, part?.data, part?.error]).toEqual([type, data, error && expect.stringMatching(error)]);
  });

  test('JSON is embedded on one line, with all its digits', async () => {
    const record = await decode('{\r\n"n": 18446744073709551615}', { query: { json_as_text: 'false' } });
    expect(stringifyJson(record?.value)).toBe('{"type":"JSON","data":{ "n": 18446744073709551615},"size":29}');
  });

  test('a header can name the schema', async () => {
    const headers = { __value_schema_id: Uint8Array.of(1, ...new Uint8Array(16)) };
    const record = await decode(framed(IDS.avro, ORDER).subarray(5), { headers });
    expect(record?.value).toMatchObject({ type: 'AVRO', schema_guid: '00000000-0000-0000-0000-000000000000' });
  });

  test('max_length cuts between characters, and bounds the headers', async () => {
    const headers = Object.fromEntries(Array.from({ length: 100 }, (_, index) => [index, null]));
    const record = await decode('abc😀', { headers, query: { max_length: '4' } });
    expect(record).toMatchObject({ value: { data: 'abc', truncated: true, size: 7 }, headers_omitted: 99 });
  });

  test('bytes that only look like frames cause a bounded number of requests', async () => {
    const before = mock.asked.length;
    const messages = Array.from({ length: 10 }, () => messageOf(frame(77, Uint8Array.of(1))));
    await new RecordDecoder({ registry: new RegistryClient({ url: mock.url }) }).decode(
      messages,
      FormatQuery.parse({}),
    );
    expect(mock.asked.slice(before)).toEqual(['/schemas/ids/77']);
  });

  test('without a registry the reason says so', async () => {
    const [record] = await new RecordDecoder().decode([messageOf(framed(IDS.avro, ORDER))], FormatQuery.parse({}));
    expect(record?.value).toMatchObject({ type: 'BINARY', error: expect.stringMatching(/no registry is configured/) });
  });
});

describe('masking', () => {
  const H = '"[hidden]"';

  test.each([
    ['$.card', '{"card": {"n": 1}, "n": 1.50}', `{"card": ${H}, "n": 1.50}`],
    ['$.card', '{"card":1,"c\\u0061rd":2}', `{"card":${H},"c\\u0061rd":${H}}`],
    ['$.a.card', '{"a":[{"card":1},[{"card":2}]],"card":3}', `{"a":[{"card":${H}},[{"card":${H}}]],"card":3}`],
    ['$.a[1]', '{"a":["]",2,3]}', `{"a":["]",${H},3]}`],
    ['$.a[*].b', '{"a":[{"b":null},{}]}', `{"a":[{"b":${H}},{}]}`],
    ['$..card', '[{"x":{"card":1}},{"card":[2]}]', `[{"x":{"card":${H}}},{"card":${H}}]`],
    ['$.*', '{"a":1,"__proto__":2}', `{"a":${H},"__proto__":${H}}`],
    ["$['a b']", '{"a b":1}', `{"a b":${H}}`],
    ['$.a.card', '{"a":"{\\"card\\":1}"}', `{"a":${H}}`],
    ['$.card', '{"other":1}', '{"other":1}'],
  ])('%s in %s', async (path, value, data) => {
    expect((await decode(value, { rules: [{ part: 'value', path }] }))?.value?.data).toBe(data);
  });

  test('deep JSON is masked', async () => {
    const value = `${'['.repeat(50_000)}{"card":4111}${']'.repeat(50_000)}`;
    const record = await decode(value, { rules: [{ part: 'value', path: '$..card' }] });
    expect(record?.value?.data).toBe(value.replace('4111', H));
  });

  test.each(Format.options)('the format %s shows nothing that is masked', async (format) => {
    const rules = [{ part: 'value', path: '$.payment.number' }] as const;
    for (const value of ['{"payment":{"number":"4111"}}', framed(IDS.avro, ORDER)]) {
      const part = (await decode(value, { rules, query: { value_format: format } }))?.value;
      const text = Buffer.from(
        String(part?.data),
        format === 'hex' || format === 'base64' ? format : 'utf8',
      ).toString();
      expect(text).toContain(`"number":${H}`);
      expect(text).not.toContain('4111');
      expect(part).toMatchObject({ masked: true, size: null });
    }
  });

  test.each([
    ['card 4111'],
    ['4111'],
    ['{"card":4111'],
    [frame(99, Buffer.from('4111'))],
    [Buffer.from('{"card":4111}', 'utf16le')],
  ])('%j has no fields, and is hidden whole', async (value) => {
    const record = await decode(value, { rules: [{ part: 'value', path: '$.card' }], query: { value_format: 'hex' } });
    expect(record?.value).toEqual({ type: 'HIDDEN', data: null, size: null, masked: true, error: expect.any(String) });
  });

  test('a rule applies to its topics, its part and its headers', async () => {
    const rules = [{ part: 'key' }, { part: 'headers', header: 'auth.*' }, { part: 'value', topic: 'order' }] as const;
    const record = await decode('v', { key: 'k', headers: { authorization: 'a', trace: 't' }, rules });
    expect(
      [record?.key, record?.value, ...(record?.headers ?? []).map(({ value }) => value)].map((part) => part?.data),
    ).toEqual([null, 'v', null, 't']);
  });

  test.each<[MaskRule, RegExp]>([
    [{ topic: '(', part: 'key' }, /not valid in RE2/],
    [{ topic: 'a', part: 'key', path: 'card' }, /write its path as/],
    [{ topic: 'a', part: 'key', path: '$.a[' }, /write its path as/],
    [{ topic: 'a', part: 'key', header: 'h' }, /only the part headers/],
  ])('the rule %j is rejected', (rule, message) => {
    expect(() => new Masking([rule])).toThrow(message);
  });
});
