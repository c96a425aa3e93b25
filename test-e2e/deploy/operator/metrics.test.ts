import { expect, test } from 'vitest';
import { type Progress, progressAfter } from '../../../deploy/chart/operator/metrics.mts';

test('operator: a pod that fails again and again is no progress, until all was settled', () => {
  let progress: Progress = { atMs: 0, messages: [] };
  const times = ['fails', 'is not ready', 'fails', 'is not ready', 'settled', 'fails'].map((message, nowMs) => {
    progress = progressAfter(progress, { phase: message === 'settled' ? 'Settled' : 'Waiting', message }, nowMs);
    return progress.atMs;
  });
  expect(times).toEqual([0, 1, 1, 1, 4, 5]);
});
