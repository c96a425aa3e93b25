import { InvariantError, type Ports } from '@moldau/base';
import { Client, type ClientErrorCode, MoldauError, type Tracing } from '@moldau/client';
import { SimDisk } from '@moldau/sim-host';
import { loginOf } from '../world/logins.ts';
import { Machine } from '../world/machine.ts';
import { bootstrapBrokers } from '../world/nodes.ts';
import { NodeFailure, type World } from '../world/world.ts';

/** Timeout of one attempt. Short, so that a silent broker takes little of a run's time. */
const ATTEMPT_TIMEOUT_MS = 3_000;

/**
 * Creates a host that runs a program with the production client. The program belongs to the host's process and ends
 * with it.
 */
export function clientMachine(
  world: World,
  host: string,
  run: (client: Client, ports: Ports, life: number) => void,
  bootstrap: readonly string[] = bootstrapBrokers(),
  tracing?: Tracing,
): Machine<Client> {
  const machine: Machine<Client> = new Machine<Client>(world.parts, {
    host,
    clockRate: 1,
    disk: new SimDisk(world.random.fork(`disk ${host}`)),
    boot: async (ports) => {
      const client = new Client(
        { ...ports, ...(tracing && { tracing }) },
        {
          bootstrap,
          clientId: host,
          attemptTimeoutMs: ATTEMPT_TIMEOUT_MS,
          ...loginOf(world.options),
        },
      );
      run(client, ports, machine.lifeNumber);
      return client;
    },
    stop: (client) => client.close(),
    onCrash: (_, reason) => {
      // A planted bug may break any assertion. The checkers must name what it violates.
      if (world.hasPlantedBug && reason instanceof InvariantError) machine.start();
      else world.fail(new NodeFailure(host, reason));
    },
  });
  return machine;
}

/** Errors that any call may end with during faults: no broker is reachable, or none answers in time. */
const TRANSIENT_CODES: readonly ClientErrorCode[] = ['UNREACHABLE', 'TIMED_OUT', 'REQUEST_TIMED_OUT'];

/** A call to a coordinator or the storage coordinator that times out has the code of its last attempt. */
export const COORDINATOR_CODES: readonly ClientErrorCode[] = [
  'NOT_COORDINATOR',
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
];

/** Further errors of reads: delivered records no longer exist. The reader judges whether they may be lost. */
export const READ_CODES: readonly ClientErrorCode[] = ['LOG_TRUNCATED'];

/**
 * Returns the error if a client may get it during faults.
 *
 * @param also further error codes that are valid for this call
 * @throws any other error
 */
export function expectMoldauError(world: World, error: unknown, also: readonly ClientErrorCode[]): MoldauError {
  if (!(error instanceof MoldauError)) throw error;
  // A planted bug may cause any response.
  if (TRANSIENT_CODES.includes(error.code) || also.includes(error.code) || world.hasPlantedBug) return error;
  throw error;
}

export function sleep(ports: Pick<Ports, 'timers'>, delayMs: number): Promise<void> {
  return new Promise((resolve) => ports.timers.after(delayMs, resolve));
}
