import { Client, MoldauError, string } from '@moldau/client';
import type { Machine } from '@moldau/sim';
import type { Act, Side } from '../history.ts';
import type { Ports, Stage } from '../stage.ts';

const RESTART_MS = 500;

/** A machine with programs, and their client. */
export class App {
  readonly stage: Stage;
  readonly client: Client;
  readonly #machine: Machine<unknown>;
  readonly #ports: Ports;
  #side: Side;

  /** A client that follows begins in the east. Its machine is in either site. */
  constructor(stage: Stage, uses: Side | 'follower') {
    const follows = uses === 'follower';
    const { machine, ports } = stage.start(follows ? stage.any(['east', 'west']) : uses, 'app');
    [this.stage, this.#machine, this.#ports, this.#side] = [stage, machine, ports, follows ? 'east' : uses];
    this.client = new Client(ports, {
      bootstrap: stage.world[this.#side].grpc,
      attemptTimeoutMs: 3_000,
      ...(follows && { standby: stage.world.west.grpc }),
    });
    this.client.onFailover(({ to }) => {
      this.#side = to === 'bootstrap' ? 'east' : 'west';
      stage.note('the business follows a failover', `to ${this.#side}`);
    });
  }

  get now(): Act {
    return { side: this.#side, atMs: this.stage.nowMs };
  }

  /** Runs a program until the machine is killed. It starts again after it has ended, or failed as programs may. */
  keep(program: () => Promise<unknown>, restartMs = RESTART_MS): void {
    const supervise = async (): Promise<never> => {
      for (; ; await this.pause(restartMs / 2, 1.5 * restartMs)) {
        try {
          await program();
        } catch (error) {
          if (!(error instanceof MoldauError)) throw error;
        }
      }
    };
    supervise().catch(this.#ports.stopProcess);
  }

  /** Never ends after a kill. */
  pause(startMs: number, endMs: number): Promise<void> {
    return new Promise((wake) => this.#ports.timers.after(this.stage.random.between(startMs, endMs), wake));
  }

  kill(): void {
    this.#machine.kill();
  }

  /** Returns the committed records of the topics. */
  async read(...topics: readonly string[]): Promise<{ key: string; value: string }[]> {
    await using consumer = this.client.consumer({
      assignments: topics.map((topic) => ({ topic, from: 'earliest' })),
      isolation: 'read-committed',
      until: 'end',
      key: string(),
      value: string(),
    });
    const records: { key: string; value: string }[] = [];
    for await (const { key, value } of consumer) records.push({ key: String(key), value: String(value) });
    return records;
  }
}
