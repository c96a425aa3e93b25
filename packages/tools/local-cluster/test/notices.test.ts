import { expect, test } from 'vitest';
import { endedText } from '../src/notices.ts';

const plan = { name: 'broker-1', directory: '/d/broker-1' };

test('notices: a killed node is reported with its start command, except with --restart', () => {
  const end = { plan, died: false, exit: { code: null, signal: 'SIGKILL' as const } };
  const startCommand = 'npx moldau dev start broker-1 --data /d';
  expect(endedText({ ...end, startCommand })).toBe(`broker-1: ended by SIGKILL. Start it again with ${startCommand}`);
  expect(endedText({ ...end, startCommand: undefined })).toBe('broker-1: ended by SIGKILL');
});

test('notices: a node that exited is reported with the path of its log', () => {
  const end = { plan, died: true, exit: { code: 70, signal: null }, startCommand: undefined };
  expect(endedText(end)).toBe('broker-1: exited with code 70; see /d/broker-1/node.log');
});
