import { errorNumber } from '@moldau/base';
import { ProduceResult } from '@moldau/proto';
import { expect, test } from 'vitest';
import { attemptEnd, rejectedRecords } from '../../../src/core/producer/attempt-outcome.ts';

test.for([
  { queueFull: true, message: 'other words', code: 'QUEUE_FULL' },
  { queueFull: false, message: 'queue is full: as 0.2.0 says it', code: 'QUEUE_FULL' },
  { queueFull: false, message: 'other words', code: 'POLICY_VIOLATION' },
])('attempt outcome: $message with queueFull=$queueFull is $code', ({ code, ...fields }) => {
  const recordErrors = [{ index: 1, message: fields.message }];
  const result = ProduceResult.create({ ...fields, errorCode: errorNumber('POLICY_VIOLATION'), recordErrors });
  const batch = { topic: 't', partition: 0, recordCount: 2 };
  expect(attemptEnd(result, batch)).toMatchObject({ outcome: 'rejected', error: { code } });
  expect(rejectedRecords(result, batch).get(1)?.code).toBe(code);
});
