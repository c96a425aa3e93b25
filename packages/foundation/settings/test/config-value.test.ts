import { describe, expect, test } from 'vitest';
import { BROKER_CONFIGS, configProblem, integerValue, keptValue, NODE_CONFIGS, TOPIC_CONFIGS } from '../src/index.ts';

describe('config value', () => {
  test.each([
    ['topic', 'retention.ms', '-1', undefined],
    ['topic', 'retention.ms', '9223372036854775807', undefined],
    ['topic', 'retention.ms', '9223372036854775808', /whole number from -1/],
    ['topic', 'retention.ms', '-2', /whole number from -1/],
    ['topic', 'retention.ms', '1.5', /whole number/],
    ['topic', 'retention.ms', '', /whole number/],
    ['topic', 'retention.ms', 'x'.repeat(2000), /at most 1024/],
    ['topic', 'segment.bytes', '100', /from 4096/],
    ['topic', 'min.insync.replicas', '0', /from 1/],
    ['topic', 'cleanup.policy', 'delete', undefined],
    ['topic', 'cleanup.policy', 'compact', undefined],
    ['topic', 'cleanup.policy', 'compact, delete', undefined],
    ['topic', 'cleanup.policy', 'shred', /a list of: delete, compact/],
    ['topic', 'cleanup.policy', '', undefined],
    ['topic', 'min.cleanable.dirty.ratio', '0.25', undefined],
    ['topic', 'min.cleanable.dirty.ratio', '1.5', /a number from 0 to 1/],
    ['topic', 'preallocate', 'yes', /"true" or "false"/],
    ['topic', 'local.retention.ms', '-3', /from -2/],
    ['topic', 'max.compaction.lag.ms', '0', /from 1/],
    ['topic', 'max.compaction.lag.ms', '9223372036854775807', undefined],
    ['topic', 'compression.type', 'zstd', undefined],
    ['topic', 'compression.type', 'none', /one of: producer, uncompressed/],
    ['topic', 'compression.gzip.level', '10', /from -1 to 9/],
    ['topic', 'compression.gzip.level', '0', /but not 0/],
    ['topic', 'compression.zstd.level', '22', undefined],
    ['topic', 'compression.lz4.level', '0', /from 1 to 17/],
    ['topic', 'unclean.leader.election.enable', 'true', /by name/],
    ['topic', 'durability', 'maybe', /one of: flushed, replicated/],
    ['topic', 'flush.ms', '1', undefined],
    ['topic', 'leader.replication.throttled.replicas', '*', undefined],
    ['topic', 'leader.replication.throttled.replicas', '', undefined],
    ['topic', 'follower.replication.throttled.replicas', '0:1, 12:3', undefined],
    ['topic', 'follower.replication.throttled.replicas', '0:1,', undefined],
    ['topic', 'follower.replication.throttled.replicas', '0', /partition:broker/],
    ['topic', 'follower.replication.throttled.replicas', '*,0:1', /partition:broker/],
    ['topic', 'follower.replication.throttled.replicas', '0:-1', /partition:broker/],
    ['topic', 'leader.replication.throttled.replicas', '7:1,'.repeat(100_000), /at most 393216/],
    ['cluster', 'leader.replication.throttled.rate', '0', undefined],
    ['broker', 'follower.replication.throttled.rate', '-1', /whole number from 0/],
    ['broker', 'leader.replication.throttled.replicas', '*', /cannot be set on a broker|Set it on: topic/],
    ['broker', 'listeners', 'KAFKA://:1', /read when a node starts/],
    ['cluster', 'group.max.size', '7', /read when a node starts/],
    ['topic', 'replica.lag.time.max.ms', '1000', /Set it on: broker, cluster/],
    ['topic', 'retention', '1', /There is no config "retention" of a topic. Known: cleanup.policy/],
    ['cluster', 'retention.ms', '1', /set here as log.retention.ms/],
    ['cluster', 'log.retention.ms', '1', undefined],
    ['broker', 'min.insync.replicas', '1', /cannot be set on a broker/],
    ['broker', 'replica.lag.time.max.ms', '1000', undefined],
    ['cluster', 'auto.create.topics.enable', 'yes', /"true" or "false"/],
    ['cluster', 'num.partitions', undefined, undefined],
    ['cluster', 'nothing', undefined, /There is no config/],
    ['unspecified', 'retention.ms', '1', /cannot be set on a unspecified|belongs to topics|There is no config/],
  ] as const)('%s %s=%s', (type, name, value, problem) => {
    const found = configProblem(type, name, value);
    if (problem === undefined) expect(found).toBeUndefined();
    else expect(found).toMatch(problem);
  });

  test('every default is valid where it can be set', () => {
    for (const { name, defaultValue, scopes } of TOPIC_CONFIGS)
      expect(configProblem('topic', name, defaultValue), `${name} ${scopes}`).toBeUndefined();
    for (const { name, defaultValue, scopes } of BROKER_CONFIGS)
      for (const scope of scopes) expect(configProblem(scope, name, defaultValue), name).toBeUndefined();
  });

  test('names are unique, and every topic and broker config has a default', () => {
    const names = [...TOPIC_CONFIGS, ...BROKER_CONFIGS, ...NODE_CONFIGS].flatMap(({ defaultName, greaterUnits }) => [
      defaultName,
      ...(greaterUnits?.keys() ?? []),
    ]);
    expect(new Set(names).size).toBe(names.length);
    expect([...TOPIC_CONFIGS, ...BROKER_CONFIGS].every(({ defaultValue }) => defaultValue !== undefined)).toBe(true);
  });

  test('numbers above 2^53 mean unlimited', () => {
    expect(integerValue('9223372036854775807')).toBe(Number.MAX_SAFE_INTEGER);
  });
});

test.each([
  ['topic', 'min.cleanable.dirty.ratio', '.5', '0.5'],
  ['topic', 'min.cleanable.dirty.ratio', '1.0E-7', '0.0000001'],
  ['topic', 'min.cleanable.dirty.ratio', '0.50', '0.50'],
  ['topic', 'retention.bytes', '-1024', '-1'],
  ['cluster', 'log.cleaner.io.max.bytes.per.second', '1.7976931348623157E308', '9223372036854775807'],
  ['cluster', 'log.cleaner.io.max.bytes.per.second', '1048576.0', '1048576'],
] as const)('config values: %s %s=%s, as Kafka reads it, is kept as %s', (type, name, value, kept) => {
  expect(keptValue(type, name, value)).toBe(kept);
  expect(configProblem(type, name, kept)).toBeUndefined();
});

test.each([
  ['topic', 'retention.ms', '7d', '604800000'],
  ['topic', 'retention.ms', ' 1.1s', '1100'],
  ['topic', 'retention.bytes', '1.5GiB', '1610612736'],
  ['group', 'share.record.lock.duration.ms', '1m', '60000'],
  ['cluster', 'leader.imbalance.check.interval.seconds', '1h30m', '5400'],
  ['cluster', 'reassignment.throttled.rate', '50MB/s', '50000000'],
  ['cluster', 'log.cleaner.dedupe.buffer.size', '64MiB', '67108864'],
] as const)('units: %s %s=%s is kept as %s', (type, name, value, kept) => {
  expect(keptValue(type, name, value)).toBe(kept);
});

test.each([
  ['log.retention.ms', '1GiB', /With a unit, write 500ms/],
  ['log.retention.ms', '1M', /With a unit, write 500ms/],
  ['log.retention.ms', '0.4ms', /a whole number/],
  ['log.retention.ms', '999999999999d', /a whole number/],
  ['log.retention.bytes', '0.4B', /a whole number/],
  ['log.retention.bytes', '10m', /With a unit, write 64KiB/],
  ['leader.imbalance.check.interval.seconds', '1500ms', /With a unit, write 30s/],
  ['max.connection.creation.rate', '1kB', /to \d+\.$/],
])('units: %s=%s is rejected', (name, value, problem) => {
  expect(configProblem('cluster', name, keptValue('cluster', name, value))).toMatch(problem);
});
