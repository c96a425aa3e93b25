import { type Ports, sleep } from '@moldau/base';
import type { HealthFact } from '../admin/health.ts';
import { RestartPolicy } from './restart-policy.ts';
import type { ShardStart } from './shard-messages.ts';
import type { ShardPlan } from './shard-plan.ts';
import { type ShardExit, ShardProcess } from './shard-process.ts';

type ShardPorts = Pick<Ports, 'clock' | 'timers' | 'logger'>;

/**
 * One shard of a unit, over all its processes.
 *
 *     waiting ──run──> running ──the process ends──> down ──the back-off is over──> running
 */
export class Shard {
  readonly plan: ShardPlan;
  /** Names the shard in messages. */
  readonly label: string;
  readonly #ports: ShardPorts;
  #process: ShardProcess | undefined;
  #restarts = 0;
  #whyDown = 'a new shard starts when the first one is ready';

  constructor(ports: ShardPorts, plan: ShardPlan) {
    this.plan = plan;
    this.label = `shard ${plan.index} (broker ${plan.nodeId})`;
    this.#ports = { ...ports, logger: ports.logger.child({ shard: plan.index, brokerId: plan.nodeId }) };
  }

  /** Undefined while the shard waits or is down. */
  get process(): ShardProcess | undefined {
    return this.#process;
  }

  get restarts(): number {
    return this.#restarts;
  }

  /** The conditions of readiness, as the shard has reported them last. */
  facts(): readonly HealthFact[] {
    const detail = this.#process === undefined ? this.#whyDown : 'starting';
    return this.#process?.status?.facts ?? [{ name: 'process', ok: false, detail }];
  }

  /** Keeps a process running until the unit stops. Returns the last exit if the shard cannot run. */
  async run(unit: Omit<ShardStart, keyof ShardPlan>, stopped: AbortSignal): Promise<ShardExit | undefined> {
    const { logger, timers } = this.#ports;
    const policy = new RestartPolicy();
    while (!stopped.aborted) {
      this.#process = new ShardProcess(this.#ports, { ...this.plan, ...unit });
      const exit = await this.#process.ended;
      this.#process = undefined;
      this.#whyDown = exit.refusal ?? `ended with ${exit.signal ?? `exit code ${exit.code}`}`;
      if (stopped.aborted) break;
      const delayMs = policy.after(exit);
      if (delayMs === undefined) {
        logger.error('shard cannot run, so the unit stops', { reason: this.#whyDown });
        return exit;
      }
      logger.error('shard is down, and starts again', { reason: this.#whyDown, delayMs });
      await sleep(timers, delayMs, stopped);
      this.#restarts++;
    }
    return undefined;
  }
}
