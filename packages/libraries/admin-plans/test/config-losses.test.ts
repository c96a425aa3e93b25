import { expect, test } from 'vitest';
import { configLosses } from '../src/index.ts';

test.for([
  ['retention.ms', '86400000', '1h', /records that are older than 60 min/],
  ['retention.ms', '-1', '0', /records that are older/],
  ['log.retention.ms', undefined, '1000', /records that are older/],
  ['retention.ms', '-1', undefined, /if the default of retention.ms keeps less/],
  ['retention.bytes', '-1', '1MiB', /each partition beyond 1(.0)? ?MiB/],
  ['backup.retention.ms', '2000', '1000', /restore points/],
  ['cleanup.policy', 'delete', 'compact,delete', /may delete all but the last record of each key\./],
  ['cleanup.policy', 'compact', 'delete', /beyond the retention/],
  ['retention.ms', '1000', '1h', /^$/],
  ['retention.ms', '1000', '1000', /^$/],
  ['retention.ms', '1000', '-1', /^$/],
  ['local.retention.ms', '2000', '1000', /^$/],
  ['cleanup.policy', 'compact,delete', 'compact', /^$/],
] as const)('config losses: %s from %s to %s', ([name, old, wanted, text]) => {
  expect(configLosses(old === undefined ? [] : [{ name, value: old }], [[name, wanted]]).join()).toMatch(text);
});
