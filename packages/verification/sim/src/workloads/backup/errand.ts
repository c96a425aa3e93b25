import type { Ports } from '@moldau/base';
import type { Client, ClientErrorCode } from '@moldau/client';
import { GuaranteeViolation } from '../../world/guarantee.ts';
import type { World } from '../../world/world.ts';
import { clientMachine, expectMoldauError, sleep } from '../client-machine.ts';

const ERRAND_MS_MAX = 60_000;
const RETRY_MS = 100;

/** A client that runs one program to its end. */
export interface Errand {
  readonly world: World;
  readonly client: Client;
  readonly ports: Ports;
  /** Repeats the attempt while it gives undefined, or fails as a call may during faults or with one of these codes. */
  insist<T>(attempt: () => Promise<T | undefined>, codes?: readonly ClientErrorCode[]): Promise<T>;
}

/** Runs the world until the program has ended. @throws GuaranteeViolation */
export async function runErrand<T>(world: World, host: string, program: (errand: Errand) => Promise<T>): Promise<T> {
  const results: { readonly value: T }[] = [];
  let trouble = '';
  const machine = clientMachine(world, host, (client, ports) => {
    const insist: Errand['insist'] = async (attempt, codes = []) => {
      for (; ; await sleep(ports, RETRY_MS)) {
        try {
          const result = await attempt();
          if (result !== undefined) return result;
        } catch (error) {
          trouble = `: ${expectMoldauError(world, error, codes).message}`;
        }
      }
    };
    program({ world, client, ports, insist }).then(
      (value) => results.push({ value }),
      (error: unknown) => world.fail(error),
    );
  });
  machine.start();
  await world.runUntil(() => results.length > 0, ERRAND_MS_MAX);
  machine.kill();
  if (results[0] === undefined) throw new GuaranteeViolation('liveness', `the ${host} does not finish${trouble}`);
  return results[0].value;
}
