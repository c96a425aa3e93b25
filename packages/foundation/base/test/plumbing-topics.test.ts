import { expect, test } from 'vitest';
import { plumbingOwner } from '../src/index.ts';

const COMPACTED = { 'cleanup.policy': 'compact', 'segment.bytes': '1073741824', 'retention.ms': '604800000' };
const CONNECT = { ...COMPACTED, 'segment.bytes': '16777216' };
const STORE = { ...COMPACTED, 'segment.bytes': '67108864' };
const REPARTITION = { ...STORE, 'cleanup.policy': 'delete', 'retention.ms': '-1' };
const TOPICS = [
  ['__consumer_offsets', undefined, true],
  ['_schemas', undefined, true],
  ['_moldau-idempotency', undefined, true],
  ['_schemas-of-mine', COMPACTED, false],
  ['etl-configs', CONNECT, true],
  ['etl-offsets', CONNECT, true],
  ['etl-status', CONNECT, true],
  ['order-status', CONNECT, false],
  ['device-configs', COMPACTED, false],
  ['device-offsets', COMPACTED, false],
  ['device-status', COMPACTED, false],
  ['shop-eu-topology', STORE, true],
  ['shop-eu-by-day-changelog', STORE, true],
  ['shop-eu-by-day-repartition', REPARTITION, true],
  ['shop-eu-price-changelog', COMPACTED, false],
  ['shop-eu-survey-responses', STORE, false],
  ['shop-eu-unknown-changelog', undefined, false],
  ['shop-us-by-day-changelog', STORE, false],
  ['network-topology', COMPACTED, false],
] as const;

test.each(TOPICS)('plumbing topics: %s with %j: %s', (topic, _, expected) => {
  expect(
    undefined !== plumbingOwner(topic, (name, config) => TOPICS.find(([each]) => each === name)?.[1]?.[config]),
  ).toBe(expected);
});
