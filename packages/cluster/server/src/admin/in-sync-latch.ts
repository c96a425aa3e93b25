import type { Ports } from '@moldau/base';
import type { HealthFact } from './health.ts';

/** The node as the latch sees it. */
interface LatchedNode {
  readonly isReady: boolean;
  inSync(): readonly HealthFact[];
}

/**
 * The further condition of `/readyz?in-sync`. It holds a rolling restart until the restarted node has caught up.
 *
 *     closed ──the ready node is in sync, or the time since it was first ready is over──> open
 *
 * It never closes again: a node that falls behind under load must not be taken from its clients.
 */
export class InSyncLatch {
  readonly #ports: Pick<Ports, 'clock' | 'logger'>;
  readonly #node: LatchedNode;
  readonly #timeoutMs: number;
  #readyAtMs: number | undefined;
  #opened: HealthFact | undefined;

  constructor(ports: Pick<Ports, 'clock' | 'logger'>, node: LatchedNode, timeoutMs: number) {
    this.#ports = ports;
    this.#node = node;
    this.#timeoutMs = timeoutMs;
  }

  /** Looks at the node, and opens the latch if it may. */
  check(): HealthFact {
    if (this.#opened !== undefined) return this.#opened;
    const name = 'in-sync';
    // Before that a broker has the metadata of its last run, in which it was in sync.
    if (!this.#node.isReady) return { name, ok: false, detail: 'the node is not ready' };
    const nowMs = this.#ports.clock.nowMs();
    this.#readyAtMs ??= nowMs;
    const missing = this.#node.inSync().filter(({ ok }) => !ok);
    const detail = missing.map((fact) => fact.detail).join('; ');
    if (missing.length > 0 && nowMs - this.#readyAtMs < this.#timeoutMs) return { name, ok: false, detail };
    if (missing.length > 0)
      this.#ports.logger.warn('node counts as ready without being in sync', { detail, timeoutMs: this.#timeoutMs });
    const how = missing.length > 0 ? `given up after health.in.sync.timeout.ms: ${detail}` : 'reached after the start';
    this.#opened = { name, ok: true, detail: how };
    return this.#opened;
  }
}
