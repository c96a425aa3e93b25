import type { FaultSpec } from '../scenarios/scenario.ts';
import type { FaultContext } from './fault-context.ts';

type ClockSpec = Extract<FaultSpec, { kind: 'clock-jump' }>;

/** Shifts the wall clock of the nodes, and later shifts it back. Their monotonic clocks are not affected. */
export async function jumpClock({ node, byMs, forMs }: ClockSpec, context: FaultContext): Promise<void> {
  const { cluster } = context;
  const names = await context.victims(node);
  const seconds = byMs / 1000;
  context.begins(`the clock of ${names.join(', ')} ${seconds < 0 ? 'back' : 'forward'} by ${Math.abs(seconds)} s`);
  try {
    for (const name of names) cluster.node(name).tell({ wallClockOffsetMs: byMs });
    await Promise.all([context.pause(forMs), context.untilHeard()]);
    context.repairs(`the clock of ${names.join(', ')} set back`);
  } finally {
    for (const name of names) cluster.node(name).tell({ wallClockOffsetMs: 0 });
  }
}
