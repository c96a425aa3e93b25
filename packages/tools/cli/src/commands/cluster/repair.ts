import { parseDurationMs } from '@moldau/base';
import { REPAIR_PAUSED_UNTIL } from '@moldau/settings';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';

/** A longer pause is a decision against the repair, and has its own setting. */
const PAUSE_MS_MAX = 7 * 86_400_000;

/** @throws CliError, MoldauError */
export async function pauseRepair(context: Context, duration: string): Promise<number> {
  const durationMs = parseDurationMs(duration) ?? 0;
  if (durationMs <= 0 || durationMs > PAUSE_MS_MAX) {
    throw usageError(
      `${JSON.stringify(duration)} is not a duration of at most 7 days`,
      'write 30m or 2h; to turn the repair off, run npx moldau cluster config set auto.repair.enable=false',
    );
  }
  return await setPause(context, Math.ceil(Date.now() + durationMs));
}

/** @param untilMs undefined ends the pause @throws MoldauError */
export async function setPause(context: Context, untilMs: number | undefined): Promise<number> {
  const change = { type: 'cluster', name: '', setting: REPAIR_PAUSED_UNTIL, value: String(untilMs ?? 0) } as const;
  const validateOnly = context.options.dryRun === true;
  await (await context.admin()).alterConfigs([change], { ...context.call, validateOnly });
  return await context.show({
    kind: 'RepairPause',
    items: [{ pausedUntil: untilMs === undefined ? null : new Date(untilMs).toISOString() }],
    columns: [{ header: 'PAUSED-UNTIL', value: ({ pausedUntil }) => pausedUntil ?? 'not paused' }],
  });
}
