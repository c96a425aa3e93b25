import { expect, test } from 'vitest';
import { idleTopicConfigs } from '../src/index.ts';

const FORMATS = { 'schema.validation.formats.enable': 'true' };
const KEYS = { 'confluent.key.schema.validation': 'TRUE' };
const UNCHECKED = { 'batch.validation.enable': 'false' };
const strategy = (part: string, name: string) => ({
  [`confluent.${part}.subject.name.strategy`]: `io.confluent.kafka.serializers.subject.${name}NameStrategy`,
});

test.for<[Record<string, string>, string[]]>([
  [FORMATS, ['formats.enable has no effect']],
  [{ ...FORMATS, ...KEYS, ...strategy('key', 'Record'), ...strategy('value', 'Topic') }, []],
  [{ ...KEYS, ...strategy('value', 'Record') }, ['set confluent.value.schema.validation']],
  [{ 'local.retention.ms': '5', 'local.retention.bytes': '-2' }, ['local.retention.ms has no effect']],
  [{ 'local.retention.ms': '5', 'remote.storage.enable': 'true' }, []],
  [{ 'undelete.retention.ms': '5' }, ['unless the cluster has backup.enable']],
  [{ 'backup.order': 'schemas' }, []],
  [{ 'backup.order': 'schemas', 'remote.storage.enable': 'false' }, ['backup.order has no effect']],
  [UNCHECKED, []],
  [{ ...UNCHECKED, ...KEYS }, ['key.schema.validation needs']],
  [{ ...UNCHECKED, 'cleanup.policy': 'delete,compact' }, ['compaction needs']],
  [{ ...UNCHECKED, 'message.timestamp.before.max.ms': '5' }, ['max.ms needs']],
  [{ ...UNCHECKED, 'message.timestamp.before.max.ms': '5', 'message.timestamp.type': 'LogAppendTime' }, []],
])('idle topic configs: %j gives %j', ([configs, parts]) => {
  expect(idleTopicConfigs((name) => configs[name])).toEqual(parts.map((part) => expect.stringContaining(part)));
});

test('idle topic configs: a default of the cluster for tiered topics is no mistake', () => {
  const configOf = (name: string) => (name === 'undelete.retention.ms' ? '5' : undefined);
  expect(idleTopicConfigs(configOf, () => false)).toEqual([]);
});
