/**
 * Shards are processes, because threads would share one thread pool, and a crash. Each has a broker id of its own, so
 * clients send each partition to its shard. Behind one id, most requests would have to be split and joined. A process
 * manager such as pm2 could restart shards, but neither derive their settings nor join their admin ports. The
 * supervisor of `npm start` does not fit either: it gives each node a settings file, a log file and an admin port.
 */
import { setMaxListeners } from 'node:events';
import { type NodeId, type Ports, present, RequestError, sleep } from '@moldau/base';
import { EXIT_CODE_STOPPED } from '@moldau/host';
import { ConfigError } from '@moldau/settings';
import type { NodeConfig } from '../node-config.ts';
import { EXIT_CODE_STOP_FAILED, type StopReason, type StopRequest } from '../stop-request.ts';
import { Shard } from './shard.ts';
import type { ShardStart } from './shard-messages.ts';
import { planShards, type ShardPlan } from './shard-plan.ts';
import { storedShardIds } from './stored-shards.ts';

/** Interval at which a new shard checks whether the first one is ready. */
const READY_POLL_MS = 100;
const REQUEST_TIMEOUT_MS = 5_000;
/**
 * A shard ends a slow stop by itself, at the latest after six times `controlled.shutdown.timeout.ms`. One that takes
 * longer hangs, and is killed.
 */
const KILL_AFTER = { timeouts: 6, plusMs: 5_000 };

type SupervisorPorts = Pick<Ports, 'clock' | 'timers' | 'logger' | 'stopProcess'>;

/** Starts the shards of a unit, keeps them running, and stops them together. */
export class Supervisor {
  readonly shards: readonly Shard[];
  readonly #ports: SupervisorPorts;
  readonly #config: NodeConfig;
  readonly #stopped = new AbortController();

  /** @throws ConfigError if the settings do not allow that many shards */
  constructor(ports: SupervisorPorts, config: NodeConfig, count: number) {
    this.#ports = ports;
    this.#config = config;
    this.shards = planShards(config, count).map((plan) => new Shard(ports, plan));
    // Each shard may wait for this signal. Node would warn of a leak at the eleventh.
    setMaxListeners(count, this.#stopped.signal);
  }

  /** Returns the exit code of the unit, when all shards have ended. @throws ConfigError if a shard is refused */
  async run(unit: Omit<ShardStart, keyof ShardPlan>, stop: StopRequest): Promise<number> {
    const { logger, stopProcess } = this.#ports;
    const existing = [this.#config.nodeId, ...(await storedShardIds(this.#config))];
    const failures: { readonly shard: Shard; readonly refusal: string | undefined }[] = [];
    const keepRunning = async (shard: Shard): Promise<void> => {
      const refusal = existing.includes(shard.plan.nodeId) ? undefined : await this.#refusalOfNew(shard.plan.nodeId);
      const failure = refusal === undefined ? await shard.run(unit, this.#stopped.signal) : { refusal };
      if (failure === undefined) return;
      failures.push({ shard, refusal: failure.refusal });
      stop.ask('a shard cannot run');
    };
    const running = Promise.all(this.shards.map(keepRunning)).catch(stopProcess);
    const reason = await stop.requested;
    logger.info('unit is stopping', { reason });
    const clean = await this.#stopAll(reason);
    await running;
    logger.info('unit has stopped', { clean });
    const [failure] = failures;
    if (failure === undefined) return clean ? 0 : EXIT_CODE_STOP_FAILED;
    if (failure.refusal === undefined) return EXIT_CODE_STOPPED;
    throw new ConfigError(`${failure.shard.label}: ${failure.refusal}`);
  }

  /**
   * Waits until the first shard is ready, and returns why a new shard must not start, if so. By then the cluster has
   * accepted the unit, and all disks are mounted. The first shard also knows whether the id belongs to another broker:
   * if that one is down, the controllers would take the new shard for the same broker with empty disks.
   */
  async #refusalOfNew(nodeId: NodeId): Promise<string | undefined> {
    const first = present(this.shards[0], 'a unit has a first shard');
    const { signal } = this.#stopped;
    for (; !signal.aborted; await sleep(this.#ports.timers, READY_POLL_MS, signal)) {
      if (first.process === undefined || !first.facts().every(({ ok }) => ok)) continue;
      try {
        const others = await first.process.ask({ kind: 'otherBrokers' }, REQUEST_TIMEOUT_MS);
        if (!others.includes(nodeId)) return undefined;
        return 'another broker of the cluster has this id: set broker.shard.id.step above every node.id of the cluster';
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        this.#ports.logger.warn('a new shard waits for the first one', { brokerId: nodeId, reason: error.message });
        await sleep(this.#ports.timers, REQUEST_TIMEOUT_MS, signal);
      }
    }
    return undefined;
  }

  /** Returns whether each shard that was running has stopped cleanly. */
  async #stopAll(reason: StopReason): Promise<boolean> {
    this.#stopped.abort();
    const { roles, settings } = this.#config;
    const deadlineMs = KILL_AFTER.timeouts * settings.integer('controlled.shutdown.timeout.ms') + KILL_AFTER.plusMs;
    const processes = this.shards.map(({ process }) => process);
    // The first shard has the controller, through which the others may have to hand over their leadership.
    const last = processes.splice(0, roles.has('controller') ? 1 : 0);
    let clean = true;
    for (const group of [processes, last]) {
      const exits = await Promise.all(group.flatMap((process) => process?.stop(reason, deadlineMs) ?? []));
      clean &&= exits.every(({ code }) => code === 0);
    }
    return clean;
  }
}
