/** `backup restore` of a point that is too large for a test, so a stand-in answers. */
import { PassThrough } from 'node:stream';
import { MoldauError } from '@moldau/client';
import { expect, test, vi } from 'vitest';
import { restore } from '../src/commands/backup/restore.ts';
import { Context } from '../src/context.ts';
import { Collector } from './run-command.ts';

const point = {
  id: 'p',
  clusterId: 'c',
  timeMs: 0,
  bytes: 2 ** 31,
  topicCount: 1,
  leftOutCount: 0,
  leftOut: [],
  damaged: [],
};
const sound = () => ({ damageCount: 0, damages: [] });
const damaged = () => ({ damageCount: 1, damages: [{ topic: 't', partition: 0, startOffset: 0n, endOffset: 5n }] });
const failing = () => {
  throw new MoldauError('REQUEST_TIMED_OUT', 'no response');
};

test.each([
  ['is sound', sound, {}, 0, ['restore', 'verify'], 'the cluster is ready for clients'],
  ['is damaged', damaged, {}, 4, ['restore', 'verify'], 't-0 (offsets 0 to 4)'],
  ['cannot be checked', failing, {}, 4, ['restore', 'verify'], 'were not checked'],
  ['has accepted losses', damaged, { acceptLosses: true }, 0, ['restore'], 'were not checked'],
] as const)('restore: a point of 2 GiB that %s', async (_, verify, flags, code, calls, words) => {
  const called: string[] = [];
  const admin = {
    describeRestore: async () => undefined,
    listBackups: async () => [{ storeId: 's', isOwn: false, problem: '', points: [point] }],
    restoreBackup: async () => {
      called.push('restore');
      return { storeId: 's', point, isDone: true, warnings: [], hasLostRecords: false };
    },
    verifyBackup: async () => {
      called.push('verify');
      return verify();
    },
  };
  const stderr = new Collector();
  const interrupted = () => new AbortController().signal;
  const io = { stdin: new PassThrough(), stdout: new Collector(), stderr, env: {}, interrupted, nowMs: () => 0 };
  const context = new Context(io as never, { yes: true, timeout: '1s', output: 'json' } as never);
  vi.spyOn(context, 'admin').mockResolvedValue(admin as never);
  expect([await restore(context, {}, flags), called]).toEqual([code, calls]);
  expect(stderr.text).toContain(words);
});
