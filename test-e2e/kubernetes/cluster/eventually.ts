import { until } from '../../support/until.ts';

/** Longer than the longest back-off of a kubelet, which is five minutes. */
export const WAIT_SECONDS = 360;

/** Like `until`, for what takes Kubernetes a while, and costs a process to ask for. */
export function eventually(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  return until(what, holds, { pollMs: 1_000, deadlineMs: WAIT_SECONDS * 1_000 });
}
