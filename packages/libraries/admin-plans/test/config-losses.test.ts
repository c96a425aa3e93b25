import { expect, test } from 'vitest';
import { configLosses } from '../src/index.ts';

/** Reads `a=1 b`, where `b` is unset. */
function pairs(text: string) {
  return (text.match(/\S+/g) ?? []).map((each) => each.split('=') as [string, string | undefined]);
}

const TIERED = 'remote.storage.enable=true remote.log.copy.disable=false';

test.for([
  ['retention.ms=86400000', 'retention.ms=1h', /records that are older than 1 h\./],
  ['retention.ms=-1', 'retention.ms=150s', /older than 2 min 30 s\./],
  ['retention.ms=-1', 'retention.ms=100000d', /older than 100,000 days\./],
  ['retention.ms=-1', 'retention.ms=0', /older than 0 ms\./],
  ['', 'log.retention.ms=1001', /older than 1 s 1 ms\./],
  ['retention.ms=-1', 'retention.ms', /if the default of retention.ms keeps less/],
  ['retention.bytes=-1', 'retention.bytes=1MiB', /each partition beyond 1.0 MiB/],
  ['retention.bytes=-1', 'retention.bytes=1MB', /each partition beyond 1,000,000 bytes/],
  ['backup.retention.ms=2000', 'backup.retention.ms=1000', /restore points/],
  ['backup.enable=true', 'backup.enable=false', /newest restore point/],
  ['cleanup.policy=delete', 'cleanup.policy=compact,delete', /may delete all but the last record of each key\./],
  ['cleanup.policy=compact retention.ms=1000 retention.bytes=-1', 'cleanup.policy=delete', /older than 1 s\./],
  ['log.cleanup.policy=compact', 'log.cleanup.policy=delete', /beyond the retention/],
  ['cleanup.policy=compact min.compaction.lag.ms=9000', 'min.compaction.lag.ms=1s', /replaced records/],
  ['mirror.kept.offsets=0:5', 'mirror.kept.offsets', /its source has deleted/],
  [TIERED, 'remote.storage.enable=FALSE remote.log.delete.on.disable=true', /only in the bucket/],
  [`${TIERED} remote.log.delete.on.disable=true`, 'remote.storage.enable', /only in the bucket/],
  [TIERED, 'remote.log.copy.disable=true', /undelete/],
  [TIERED, 'remote.log.delete.on.disable=true', /^$/],
  ['remote.storage.enable=false', 'remote.storage.enable=false remote.log.copy.disable=true', /^$/],
  ['retention.ms=1000', 'retention.ms=1h', /^$/],
  ['retention.ms=1000', 'retention.ms=1000', /^$/],
  ['retention.ms=1000', 'retention.ms=-1', /^$/],
  ['local.retention.ms=2000', 'local.retention.ms=1000', /^$/],
  ['cleanup.policy=compact,delete', 'cleanup.policy=compact', /^$/],
  ['cleanup.policy=compact retention.ms=-1', 'retention.ms=1s', /^$/],
  ['cleanup.policy=compact retention.ms=-1 retention.bytes=-1', 'cleanup.policy=delete', /^$/],
] as const)('config losses: from %s to %s', ([old, wanted, text]) => {
  const inForce = pairs(old).map(([name, value = '']) => ({ name, value }));
  expect(configLosses(inForce, pairs(wanted)).join()).toMatch(text);
});
