import { type NodeId, present, RequestError, unreachable } from '@moldau/base';
import { metricFamilies } from '@moldau/host';
import type { AdminServer, AdminSubject } from '../admin/admin-server.ts';
import type { NodeInfo } from '../node-file.ts';
import type { StopReason } from '../stop-request.ts';
import {
  type FromShard,
  type ShardRequest,
  type ShardResponse,
  type ShardStart,
  STATUS_INTERVAL_MS,
  type ToShard,
} from './shard-messages.ts';

interface ShardSubject extends AdminSubject {
  otherBrokers(): readonly NodeId[];
}

/** The end of the channel to the supervisor that a shard has. It takes the place of the shard's admin port. */
export class SupervisorLink {
  readonly #start = Promise.withResolvers<ShardStart>();
  readonly #stop = Promise.withResolvers<StopReason>();
  readonly start: Promise<ShardStart> = this.#start.promise;
  readonly stopRequested: Promise<StopReason> = this.#stop.promise;
  /** For `node.json`. They are noted at the start, because an orphan gets another parent. */
  readonly processes: Pick<NodeInfo, 'pid' | 'shardPid' | 'shardRunId'>;
  #subject: ShardSubject | undefined;

  constructor(runId: string | undefined) {
    this.processes = { pid: process.ppid, shardPid: process.pid, shardRunId: runId };
    // A killed unit ends at once, as a killed broker does. A clean stop would keep the ports and the locks of the
    // directories from the next start.
    const die = (): void => void process.kill(process.pid, 'SIGKILL');
    process.on('disconnect', die);
    if (!process.connected) die();
    process.on('message', (message: ToShard) => this.#receive(message));
  }

  /** Begins to report the status, and to answer requests. */
  async serve(subject: ShardSubject): Promise<AdminServer> {
    this.#subject = subject;
    let isSending = false;
    const report = async (): Promise<void> => {
      if (isSending) return;
      isSending = true;
      const status = {
        facts: subject.facts(),
        inSync: subject.inSync(),
        lagMs: subject.lag.maxMs,
        versions: subject.versions(),
      };
      await this.send({ kind: 'status', status });
      isSending = false;
    };
    const timer = setInterval(() => void report().catch(subject.stopProcess), STATUS_INTERVAL_MS);
    await report();
    return { address: (await this.start).adminAddress, close: () => Promise.resolve(clearInterval(timer)) };
  }

  /** Resolves when the message is written. A write fails only if the supervisor is gone, which ends this process. */
  send(message: FromShard): Promise<void> {
    return new Promise((resolve) => void process.send?.(message, () => resolve()));
  }

  #receive(message: ToShard): void {
    if (message.kind === 'start') this.#start.resolve(message.start);
    else if (message.kind === 'stop') this.#stop.resolve(message.reason);
    else {
      const subject = present(this.#subject, 'the supervisor asks only a shard that has reported its status');
      this.#answer(message.id, this.#responseTo(message.request, subject)).catch(subject.stopProcess);
    }
  }

  async #answer(id: number, response: Promise<ShardResponse>): Promise<void> {
    try {
      await this.send({ kind: 'response', id, response: await response });
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      await this.send({ kind: 'error', id, code: error.code, message: error.message });
    }
  }

  async #responseTo(request: ShardRequest, subject: ShardSubject): Promise<ShardResponse> {
    switch (request.kind) {
      case 'metrics': {
        const shard = String((await this.start).index);
        return await metricFamilies(subject.metrics(), { shard });
      }
      case 'mayStop':
        return await subject.mayStop(request);
      case 'otherBrokers':
        return subject.otherBrokers();
      default:
        return unreachable(request);
    }
  }
}
