import type { Ports } from '@moldau/base';
import type { HealthFact, InSyncFact } from './health.ts';

/** The node as the latch sees it. */
interface LatchedNode {
  readonly isReady: boolean;
  inSync(): readonly InSyncFact[];
}

/**
 * The further condition of `/readyz?in-sync`. It holds a rolling restart until the restarted node has caught up.
 *
 *     closed ──the ready node is in sync──> open
 *
 * It never closes again: a node that falls behind under load must not be taken from its clients.
 * Time never opens it: a rollout or a drain would go on to the next node, and take the last copy or the majority.
 */
export class InSyncLatch {
  readonly #ports: Pick<Ports, 'clock' | 'logger'>;
  readonly #node: LatchedNode;
  readonly #timeoutMs: number;
  #readyAtMs: number | undefined;
  #isOverdue = false;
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
    if (missing.length === 0) {
      this.#opened = { name, ok: true, detail: 'reached after the start' };
      return this.#opened;
    }
    if (!this.#isOverdue && nowMs - this.#readyAtMs >= this.#timeoutMs) {
      this.#isOverdue = true;
      this.#ports.logger.error('node is still not in sync; see moldau why', { detail, timeoutMs: this.#timeoutMs });
    }
    if (missing.every(({ isLastResort }) => isLastResort))
      return { name, ok: true, detail: `no broker is in sync, and this one lacks the least: ${detail}` };
    return { name, ok: false, detail: this.#isOverdue ? `${detail} (for over health.in.sync.timeout.ms)` : detail };
  }
}
