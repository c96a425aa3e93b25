import { expect, test } from 'vitest';
import { holdPorts } from '../src/commands/dev/dev-ports.ts';
import { parseMaskRule } from '../src/input/mask-rule.ts';

test.each([
  ['orders:key', { topic: 'orders', part: 'key' }],
  ['(?:a|b).*:value:$.card.number', { topic: '(?:a|b).*', part: 'value', path: '$.card.number' }],
  [".*:value:$['a:key']", { topic: '.*', part: 'value', path: "$['a:key']" }],
  ['.*:headers', { topic: '.*', part: 'headers' }],
  ['.*:headers=(?i:auth).*:$.token', { topic: '.*', part: 'headers', header: '(?i:auth).*', path: '$.token' }],
])('console options: the masking rule %s', (text, rule) => {
  expect(parseMaskRule(text)).toEqual(rule);
});

test('console options: dev up takes a free port for a server whose own is in use', async () => {
  await using first = await holdPorts({ console: 0, registry: 0, gateway: 0 });
  const port = Number(first.console.address.split(':')[1]);
  await using second = await holdPorts({ console: 0, registry: port, gateway: 0 });
  expect([second.console.taken, second.registry.taken]).toEqual([undefined, port]);
  expect(second.registry.address).not.toBe(first.console.address);
});
