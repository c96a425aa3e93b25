import { type Invariant, violationReporter } from '../checker.ts';

/** A point waits a minute for a partition. The rest is for the attempt that has begun, and for the save. */
export const POINT_GAP_MS_MAX = 75_000;

export const pointsKeepComing: Invariant = {
  name: 'backup/points-keep-coming',
  // Limits of the check: only in the outage that ends some mixed seeds, and up to its first point.
  sentence:
    'While one topic or transaction is unhealthy, restore points with all other topics are still saved, at most 75 s apart.',
  create() {
    const check = violationReporter(pointsKeepComing.name);
    return ({ ghost: { backup }, nowMs }) => {
      if (backup.outage === undefined) return;
      const { sinceMs, what, healthy } = backup.outage;
      const whole = backup.saved.filter(({ cuts }) => healthy.every((key) => cuts.has(key)));
      const lastMs = Math.max(sinceMs, ...whole.map(({ beganMs }) => beganMs));
      check(
        nowMs - lastMs <= POINT_GAP_MS_MAX,
        () => `no point with the healthy topics since ${Math.round(lastMs)} ms, while ${what}`,
      );
    };
  },
};
