import { type ConfigField, field, type TaskContext } from '@moldau/connect';

type OnGap = 'warn' | 'fail';
export type GapContext = TaskContext<{ readonly 'on.gap': OnGap }>;

export const ON_GAP: ConfigField<OnGap> = field.choice(['warn', 'fail'], {
  default: 'warn',
  lenient: true,
  doc: 'What the task does when the other system has deleted data before it was read.',
});

/** Warns that data is lost, or fails the task. `what` is a sentence. */
export function reportGap(context: GapContext, what: string): void {
  if (context.config['on.gap'] === 'fail') throw new Error(`${what} To continue with what is left, set on.gap=warn.`);
  // The log has every gap, and the status the last one.
  context.logger.warn('source.gap', { reason: what });
  context.warn('gap', what);
}
