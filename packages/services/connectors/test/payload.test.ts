import { LOGICAL } from '@moldau/connect';
import { expect, test } from 'vitest';
import { recordJson } from '../src/services/payload.ts';

test('envelope: a header that was read as a date has its text', () => {
  const headers = [{ name: 'day', value: 19_724, schema: { type: 'int32', name: LOGICAL.date } }] as const;
  const record = { topic: 't', value: 1, headers, origin: { topic: 't', partition: 0, offset: 0n } };
  expect(recordJson(record, 'envelope')).toContain('{"name":"day","value":"2024-01-02"}');
});
