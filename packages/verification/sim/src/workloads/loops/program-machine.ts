import { type Ports, unreachable } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { LinkedAbortController } from '@moldau/client/parts';
import type { Machine } from '../../world/machine.ts';
import { bootstrapBrokers, bootstrapKafka } from '../../world/nodes.ts';
import type { World } from '../../world/world.ts';
import { clientMachine } from '../client-machine.ts';
import { failUnlessPlanted } from '../kafka/kafka-machine.ts';
import { afterOffsetCommits, HandlerFaults } from './handler-faults.ts';
import type { LoopKind } from './loop-plan.ts';
import type { LoopState, Program } from './program.ts';
import { runWithHandler } from './run-loop.ts';
import { TransactionLoop } from './transaction-loop.ts';
import { runWorker } from './worker-loop.ts';

const STATIC_SHARE = 0.2;
const CONCURRENCY_MAX = 4;
/** Workers need room for all jobs of a batch, so that they give up neighbours together. */
const WORKER_CONCURRENCY_MAX = 16;
/** Interval at which a program looks whether it must end. */
const LOOK_MS = 150;

/** Creates a host whose program runs the loop, and starts it again after each stop until it is dismissed. */
export function programMachine(world: World, loop: LoopKind, number: number, state: LoopState): Machine<Client> {
  const host = `l${number}`;
  const random = world.random.fork(`workload ${host}`);
  const isKafka = number < world.options.kafkaLoops;
  const isStatic = random.chance(STATIC_SHARE);
  const concurrency = 1 + Math.floor(random.between(0, loop === 'worker' ? WORKER_CONCURRENCY_MAX : CONCURRENCY_MAX));
  let handlerFaults: HandlerFaults | undefined;

  const live = async (client: Client, ports: Ports, life: number): Promise<void> => {
    if (life > 1) state.interruptedMax += concurrency;
    let signal = new LinkedAbortController();
    const stop = (): void => signal.abort(new MoldauError('ABORTED', 'the program is told to end'));
    const look = (): void => void (state.dismissed.has(host) ? stop() : ports.timers.after(LOOK_MS, look));
    look();
    handlerFaults = new HandlerFaults({ world, machine, ports, random, stop, untilMs: state.faultsEndMs });
    const program = { world, host, client, ports, random, handlerFaults, state, isKafka, isStatic, concurrency };
    for (; !state.dismissed.has(host); signal = new LinkedAbortController())
      await runProgram(loop, { ...program, signal });
    await client.close();
    state.ended.add(host);
  };

  const machine: Machine<Client> = clientMachine(
    world,
    host,
    (client, ports, life) => void live(client, ports, life).catch((error: unknown) => failUnlessPlanted(world, error)),
    isKafka ? bootstrapKafka().map((address) => `kafka://${address}`) : bootstrapBrokers(),
    afterOffsetCommits(() => handlerFaults?.offsetsCommitted()),
  );
  return machine;
}

function runProgram(loop: LoopKind, program: Program): Promise<void> {
  switch (loop) {
    case 'transaction':
      return new TransactionLoop(program).run();
    case 'exactly-once':
    case 'at-least-once':
    case 'at-most-once':
      return runWithHandler(program, loop);
    case 'worker':
      return runWorker(program);
    default:
      return unreachable(loop);
  }
}
