import { expect, test } from 'vitest';
import { runTool, type Tool } from '../src/tool.ts';

function script(source: string, more: Partial<Tool> = {}): Promise<string> {
  const signal = new AbortController().signal;
  return runTool({ program: process.execPath, argv: ['-e', source], deadlineMs: 60_000, signal, ...more });
}

const FOREVER = 'console.log("one"); console.log("two"); setInterval(() => {}, 1000)';

test('tool: its standard output is returned', async () => {
  expect(await script('console.log("one\\ntwo")')).toBe('one\ntwo');
});

test('tool: a failure is reported with the line that mentions an error', async () => {
  const source = 'console.error("starting\\nERROR: no such jar\\n  at stack"); process.exit(3)';
  await expect(script(source)).rejects.toThrow(/failed: ERROR: no such jar$/);
  await expect(script('process.exit(3)')).rejects.toThrow('failed: exit code 3');
});

test('tool: a missing program is reported', async () => {
  await expect(script('', { program: 'no-such-program' })).rejects.toThrow('cannot run no-such-program');
});

test('tool: it is killed at its deadline, after enough output, or when the run stops', async () => {
  await expect(script(FOREVER, { deadlineMs: 300 })).rejects.toThrow('did not end within 0.3 s');
  expect(await script(FOREVER, { onLine: (line) => line === 'two' })).toBe('one\ntwo');
  const stop = new AbortController();
  const onLine = (): boolean => {
    stop.abort(new Error('stopped by SIGINT'));
    return false;
  };
  await expect(script(FOREVER, { signal: stop.signal, onLine })).rejects.toThrow('stopped by SIGINT');
});
