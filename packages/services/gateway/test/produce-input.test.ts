import { pinoLogger } from '@moldau/host';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startGateway } from '../src/index.ts';

const JSON_TYPE = 'application/json';
const LINES = 'application/x-ndjson';
let cluster: Cluster;
let gateway: Awaited<ReturnType<typeof startGateway>>;
let topics = 0;

beforeAll(async () => {
  cluster = await startCluster();
  const logger = pinoLogger({ level: 'error' });
  gateway = await startGateway({ client: { bootstrap: cluster.bootstrap, logger }, listen: '127.0.0.1:0', logger });
});

afterAll(async () => {
  await gateway.close();
  await cluster.close();
});

/** The body is given in Latin-1, so that each character is one byte. */
async function post(type: string, body: string, query = '') {
  const topic = `t${++topics}`;
  await cluster.createTopic(topic, { partitions: 1, configs: { 'retention.ms': '-1' } });
  const request = { method: 'POST', headers: { 'content-type': type }, body: Buffer.from(body, 'latin1') };
  const response = await fetch(`${gateway.url}/topics/${topic}/records${query}`, request);
  const lines = (await response.text()).trim().split('\n');
  const { records } = JSON.parse(await (await fetch(`${gateway.url}/topics/${topic}/partitions/0/records`)).text());
  return {
    status: response.status,
    outcomes: lines.map((line) => JSON.parse(line)).map(({ offset, message }) => offset ?? message),
    values: records.map(({ value }: { value: { data: unknown } }) => value.data),
  };
}

test.each([
  ['text/plain; charset=iso-8859-1', 'K\xf6ln', 'Köln'],
  ['text/plain;charset="Windows-1252"', '5 \x80', '5 €'],
  ['text/plain; charset=iso-8859-2', 'Pl\xf2', 'Plň'],
  ['text/plain; charset=UTF-16BE', '\xfe\xff\x00\xf6', 'ö'],
  [
    LINES,
    '{"topic":"t","partition":9,"offset":1,"timestamp":1798200000,"key":null,"value":{"base64":"eA=="},"headers":[]}',
    'x',
  ],
  [
    LINES,
    '{"topic":"t","partition":9,"offset":1,"tstype":"create","ts":1700000000000,"broker":1,"key":"a","payload":"x"}',
    'x',
  ],
  [JSON_TYPE, '{"value":{"base64":"eA=="}}', { base64: 'eA==' }],
])('gateway input: %s %j is written', async (type, body, value) => {
  expect(await post(type, body)).toEqual({ status: 200, outcomes: [0], values: [value] });
});

test.each([
  [JSON_TYPE, '{"value":"a","partition":0}', '', 400, 'unknown field "partition": write "partition_id"'],
  [JSON_TYPE, '{"value":"a"}\n{"value":"b"}\n', '', 400, 'several JSON values: use application/x-ndjson'],
  [JSON_TYPE, '{"key":"a","value":"x","timestamp":1798200000}', '', 400, '1798200000 looks like seconds'],
  [JSON_TYPE, '{"value":"x"}', '?timestamp=1798200000', 400, '1798200000 looks like seconds'],
  ['text/plain; charset=UTF-16', '\xfe\xff\x00a', '', 415, 'give utf-16le or utf-16be'],
  [JSON_TYPE, '\xff\xfe{\x00}\x00', '', 400, 'the body is not UTF-8: send it in UTF-8'],
  ['text/plain; charset=ebcdic', '\xc1', '', 415, 'the charset "ebcdic" is unknown'],
])('gateway input: %s %j %s is rejected', async (type, body, query, status, message) => {
  expect(await post(type, body, query)).toEqual({ status, outcomes: [expect.stringContaining(message)], values: [] });
});

test.each([
  [{ partitions: [{ partition_id: 0, before_offset: -5 }] }, 'partitions[0].before_offset', 'must be at least 0'],
  [{ partitions: [{ partition_id: 0.5, before_offset: 1 }] }, 'partitions[0].partition_id', 'must be a whole number'],
  [{ partitions: [] }, 'partitions', 'must not be empty'],
  [{ partitions: 'all', validate_only: 'yes' }, 'validate_only', 'must be true or false'],
])('gateway input: the flaw of %j is a sentence about its field', async (body, field, reason) => {
  const text = JSON.stringify({ validate_only: true, ...body });
  const request = { method: 'POST', headers: { 'content-type': JSON_TYPE }, body: text };
  const response = await fetch(`${gateway.url}/v3/clusters/-/topics/t/records:delete`, request);
  const message = `the body is not valid: ${field} ${reason}`;
  expect(await response.json()).toMatchObject({ error_code: 400, message, flaw: { field, reason } });
});

test('gateway input: a line that is not UTF-8 fails alone, with its number', async () => {
  expect(await post(LINES, '{"value":"ok"}\n{"value":"K\xf6ln"}\n\n{"valeu":1}\n{"value":"ok2"}\n')).toEqual({
    status: 200,
    outcomes: [0, 'line 2: the text is not UTF-8: save it as UTF-8', expect.stringMatching(/^line 4: /), 1],
    values: ['ok', 'ok2'],
  });
});

test.each([
  ['/topics/t/partitions/0/records?timestamp=1798200000', undefined],
  ['/topics/t/scan?since=1798200000', undefined],
  ['/v3/clusters/-/consumer-groups/g/offsets:reset', '{"to":{"type":"TIME","time_ms":1798200000}}'],
])('gateway input: %s rejects seconds', async (path, body) => {
  const request = body === undefined ? {} : { method: 'POST', headers: { 'content-type': JSON_TYPE }, body };
  expect(await (await fetch(gateway.url + path, request)).text()).toContain('1798200000 looks like seconds');
});
