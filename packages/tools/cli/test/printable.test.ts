import { RequestError } from '@moldau/base';
import { expect, test } from 'vitest';
import { ScriptedCluster } from './scripted-cluster.ts';

const ODD = 'č\u001b[2J\u009b\u202e';
const SHOWN = String.raw`č\u001b[2J\u009b\u202e`;

test('text of users: a name stays in its cell, and JSON keeps its value', async () => {
  const cluster = new ScriptedCluster();
  cluster.addTopic(`${ODD}\nb`, 1);
  expect((await cluster.run(['topic', 'list', '--no-headers'])).out.split(' ')[0]).toBe(`${SHOWN}\\nb`);
  const { out } = await cluster.run(['topic', 'list', '-o', 'jsonl']);
  expect(out).toContain(SHOWN);
  expect(JSON.parse(out)).toMatchObject({ name: `${ODD}\nb` });
});

test('text of users: the message of a server cannot pass for a hint', async () => {
  const cluster = new ScriptedCluster();
  cluster.onChange = () => {
    throw new RequestError('POLICY_VIOLATION', `${ODD}\n  try: this`);
  };
  const { err } = await cluster.run(['topic', 'create', 'a']);
  expect(err).toBe(`error: ${SHOWN}\n      try: this\n  why: POLICY_VIOLATION\n`);
});
