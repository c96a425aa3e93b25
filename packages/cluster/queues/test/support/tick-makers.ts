import { MetadataResponse } from '@moldau/proto';
import { onTestFinished, vi } from 'vitest';
import { Schedulers } from '../../src/schedules/schedulers.ts';

/** Chooses who makes the ticks in this test. `workers` is as with brokers of 0.2.0, and `both` as with its workers. */
export function letTick(makers: 'brokers' | 'workers' | 'both'): void {
  if (makers === 'brokers') return;
  const { create } = MetadataResponse;
  vi.spyOn(MetadataResponse, 'create').mockImplementation((fields) => create({ ...fields, makesTicks: false }));
  if (makers === 'workers') vi.spyOn(Schedulers.prototype, 'sweep').mockReturnValue();
  onTestFinished(() => void vi.restoreAllMocks());
}
