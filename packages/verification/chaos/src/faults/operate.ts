import type { FaultSpec } from '../scenarios/scenario.ts';
import type { FaultContext } from './fault-context.ts';

type CommandSpec = Extract<FaultSpec, { kind: 'command' }>;
type DeploySpec = Extract<FaultSpec, { kind: 'deploy' }>;

/** Runs a command of `moldau`, and later the one that undoes it. */
export async function command({ run, undo, forMs }: CommandSpec, context: FaultContext): Promise<void> {
  context.begins(`moldau ${run}`);
  await context.moldau(run);
  if (undo === undefined) return;
  await context.pause(forMs);
  context.repairs(`moldau ${undo}`);
  await context.moldau(undo);
}

/** Replaces the processes of a workload one after the other. The first one stays, so that a leak in it would show. */
export async function deploy({ workload, by, downMs }: DeploySpec, context: FaultContext): Promise<void> {
  const programs = context.programsOf(workload - 1).slice(1);
  const names = programs.map(({ name }) => name).join(', ');
  context.begins(`${by === 'kill' ? 'kill -9' : 'clean stop'} and start of ${names} of workload ${workload}`);
  for (const program of programs) {
    await program[by]();
    await context.pause(downMs);
    program.start();
    await context.untilHeard();
  }
}
