import { type ConfigField, field, type TaskContext } from '@moldau/connect';

type OnGap = 'warn' | 'fail';

export const ON_GAP: ConfigField<OnGap> = field.choice(['warn', 'fail'], {
  default: 'warn',
  doc: 'What the task does when the other system has deleted data before it was read.',
});

/** Logs that data is lost, or fails the task. `what` is a sentence. */
export function reportGap({ config, logger }: TaskContext<{ readonly 'on.gap': OnGap }>, what: string): void {
  if (config['on.gap'] === 'fail') throw new Error(`${what} To continue with what is left, set on.gap=warn.`);
  logger.warn('source.gap', { reason: what });
}
