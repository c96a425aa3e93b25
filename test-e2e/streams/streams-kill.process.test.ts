import { expect, onTestFinished, test } from 'vitest';
import { CommandProcess } from '../support/command.ts';

test('streams: output and state are exact after kill -9 of instances and brokers', async () => {
  const run = new CommandProcess(['--seconds', '8'], { file: 'test-e2e/streams/kill/main.ts' });
  onTestFinished(() => run.kill());
  expect(await run.ended, run.out + run.err).toBe(0);
  expect(run.out).toMatch(/^killed [1-9]\d* instances and [1-9]\d* brokers/m);
});
