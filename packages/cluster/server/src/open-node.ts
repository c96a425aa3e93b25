import { type MetricsSource, type NodeId, RequestError } from '@moldau/base';
import type { SpaceWaits } from '@moldau/log';
import type { AdminServer } from './admin/admin-server.ts';
import type { HealthFact, InSyncFact } from './admin/health.ts';
import type { StopAnswer } from './admin/may-stop.ts';
import { LoopLag, processMetrics } from './admin/process-metrics.ts';
import type { RunningRole } from './running-role.ts';
import type { NodeTls } from './tls/node-tls.ts';

/** Open resources of a node. They are closed in the opposite order, also after an incomplete start. */
export class OpenNode {
  readonly startedAtMs: number = Date.now();
  readonly roles: RunningRole[] = [];
  readonly lag: LoopLag = new LoopLag();
  tls: NodeTls | undefined;
  admin: AdminServer | undefined;
  /** The writes of the start to the node's own directory. */
  spaceWaits: SpaceWaits | undefined;
  readonly #roleCount: number;

  /** @param roleCount number of roles of the node, which has started when all of them run */
  constructor(roleCount: number) {
    this.#roleCount = roleCount;
  }

  health(): HealthFact[] {
    const started = this.roles.length === this.#roleCount;
    const step = this.spaceWaits?.isWaiting
      ? 'the disk of metadata.log.dir is full'
      : 'opening directories and listeners';
    return [
      { name: 'start', ok: started, detail: started ? 'done' : step },
      ...this.roles.flatMap((role) => role.health()),
    ];
  }

  get isReady(): boolean {
    return this.health().every(({ ok }) => ok);
  }

  inSync(): InSyncFact[] {
    return this.roles.map((role) => role.inSync());
  }

  /** One role is enough: the controllers judge all roles of a node together. @throws RequestError */
  async mayStop(options: { readonly validateOnly: boolean }): Promise<StopAnswer> {
    const role = this.roles.at(-1);
    if (role === undefined)
      throw new RequestError(
        'BROKER_NOT_AVAILABLE',
        'the node is starting or stopping, so it cannot ask the controllers',
      );
    return await role.mayStop(options);
  }

  /** Returns the registered brokers that are no shards of this unit. @throws RequestError */
  brokersOutside(unit: NodeId | undefined): NodeId[] {
    const image = this.roles.at(-1)?.inspect().image;
    if (image === undefined) throw new RequestError('BROKER_NOT_AVAILABLE', 'the node is starting or stopping');
    return [...image.brokers.values()].filter((broker) => broker.unit !== unit).map(({ brokerId }) => brokerId);
  }

  metrics(): MetricsSource[] {
    return [processMetrics(this.lag, this.startedAtMs), ...this.roles.map(({ metrics }) => metrics)];
  }

  /** @param impatient resolves when a role should no longer wait for the one before it */
  async close(impatient?: Promise<void>): Promise<void> {
    // In a combined node the broker stops before the controller, because it hands over its leadership through it.
    const closing: Promise<void>[] = [];
    for (const role of this.roles.splice(0).reverse()) {
      const closed = role.close();
      closing.push(closed);
      await Promise.race([closed, impatient ?? closed]);
    }
    await Promise.all(closing);
    await this.closeAdmin();
    this.tls?.close();
    this.lag.close();
  }

  /** Frees the admin port, also while a role cannot end. */
  async closeAdmin(): Promise<void> {
    const { admin } = this;
    this.admin = undefined;
    await admin?.close();
  }
}
