import { utf8Decode, utf8Encode } from '@moldau/base';
import { expect, test } from 'vitest';
import { createClient, type DelayOptions, defineTopic, string } from '../../../src/index.ts';
import { delayHeader } from '../../../src/jobs/sending/delays.ts';
import { warningsInto } from '../../support/outcomes.ts';

// biome-ignore lint/style/noRestrictedGlobals: it reads no clock
const dateOf = (text: string) => new Date(text);

test.each<[DelayOptions, string]>([
  [{ delay: 1_500 }, 'deliver-after=1500ms'],
  [{ delay: '1h30m' }, 'deliver-after=5400000ms'],
  [{ delay: '1.5s' }, 'deliver-after=1500ms'],
  [{ delay: -3 }, 'deliver-after=0ms'],
  [{ at: dateOf('2027-01-01T00:00:00Z') }, 'deliver-at=1798761600000'],
  [{ at: 1_798_761_600_000 }, 'deliver-at=1798761600000'],
  [{ at: '2027-01-01T01:00+01:00' }, 'deliver-at=1798761600000'],
])('delays: %j is sent as %s', (options, expected) => {
  const header = delayHeader('t', options, undefined);
  expect(`${header?.name}=${header?.value && utf8Decode(header.value)}`).toBe(expected);
});

test.each<[object, string]>([
  [{ delay: '1 hour' }, 'delay is "1 hour"'],
  [{ delay: '3600000' }, 'write a duration'],
  [{ delay: Number.NaN }, 'delay is NaN'],
  [{ delay: 1_798_761_600_000 }, 'at most 30 years'],
  [{ at: 1_798_761_600 }, 'not in seconds'],
  [{ at: 3_600_000 }, 'Unix time in ms'],
  [{ at: '2027-01-01T08:00:00' }, 'with a zone'],
  [{ at: dateOf('never') }, 'valid Date'],
  [{ at: null }, 'at is null'],
  [{ at: 0, delay: 0 }, 'not both'],
])('delays: %j is refused, also for a typed topic', async (options, message) => {
  await using client = createClient({ bootstrap: ['127.0.0.1:1'] });
  const value = {
    '~standard': { version: 1, vendor: 'test', validate: (input: unknown) => ({ value: input }) },
  } as const;
  const producer = client.producer({ value: string() });
  await expect(producer.send('t', { value: 'a' }, options)).rejects.toThrow(message);
  await expect(producer.send(defineTopic('t', { value }), { value: 'a' }, options)).rejects.toThrow(message);
});

test('delays: a header is checked in every form, and null is no delay', async () => {
  const client = createClient({ bootstrap: ['127.0.0.1:1'], logger: warningsInto([]) });
  const producer = client.producer();
  const headers = [{ name: 'deliver-at', value: utf8Encode('1798761600') }];
  expect(() => producer.enqueue('t', { value: null, headers })).toThrow('would run at once');
  expect(producer.enqueue('t', { value: null, headers: { 'deliver-at': null } })).toBe(true);
  await client.close({ drain: false });
});

test('delays: a producer warns once of a delay that is a field of the record', async () => {
  const warnings: string[] = [];
  const client = createClient({ bootstrap: ['127.0.0.1:1'], logger: warningsInto(warnings) });
  const producer = client.producer();
  const misplaced = { value: null, delay: '1h' };
  for (let count = 0; count < 2; count++) producer.enqueue('t', misplaced, { delay: '1h' });
  expect(warnings).toEqual([expect.stringContaining('send(topic, record, { delay })')]);
  await client.close({ drain: false });
});

test('warnings: the producers of a client log each one once for a topic', async () => {
  const warnings: string[] = [];
  const client = createClient({ bootstrap: ['127.0.0.1:1'], logger: warningsInto(warnings) });
  const sizes = { batchBytesMax: 200_000, requestBytesMax: 100_000 };
  for (const topic of ['t', 't', 'u', 't'])
    client.producer(sizes).enqueue(topic, { value: null, timestamp: 1_798_761_600 });
  await client.close({ drain: false });
  expect(warnings.filter((each) => each.startsWith('producer.batch_size_lowered')).length).toBe(1);
  expect(warnings.filter((each) => each.startsWith('producer.timestamp_not_ms')).length).toBe(2);
});

test('timestamps: one in seconds is accepted, with one warning', async () => {
  const warnings: string[] = [];
  const client = createClient({ bootstrap: ['127.0.0.1:1'], logger: warningsInto(warnings) });
  const producer = client.producer();
  for (const timestamp of [-1, 1_000, 1_798_761_600_000, 1_798_761_600, 1_798_761_601])
    expect(producer.enqueue('t', { value: null, timestamp })).toBe(true);
  expect(warnings).toEqual([expect.stringMatching(/^producer.timestamp_not_ms.*write 1798761600000/)]);
  await client.close({ drain: false });
});
