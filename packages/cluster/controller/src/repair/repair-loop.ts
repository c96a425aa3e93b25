import type { Ports, Timer } from '@moldau/base';
import { type ClusterImage, type RepairConfig, repairConfig } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';

/** Time between two turns. It is short, so that a controller that is active only briefly still gets one. */
const TURN_INTERVAL_MS = 1_000;

/** What all parts see in one turn. */
export interface RepairTurn {
  /** The cluster as the active controller has decided it. */
  readonly image: ClusterImage;
  readonly config: RepairConfig;
  /** A part starts a repair only while this is `on`. */
  readonly mode: 'on' | 'off' | 'paused';
  readonly wallMs: number;
}

/** One subject of the repair, for one term of the active controller. */
export interface RepairPart {
  /**
   * Starts what is due, without waiting for it. Returns what `moldau why` shows until the next turn: problems of the
   * kinds `repair-running`, `repair-planned` and `repair-held`.
   */
  turn(turn: RepairTurn): readonly ClusterProblem[];
  end(): void;
}

/** Gives each part of the repair its turn, in order, while this node is the active controller. */
export class RepairLoop {
  readonly #ports: Pick<Ports, 'clock' | 'timers'>;
  readonly #image: () => ClusterImage;
  readonly #parts: readonly RepairPart[];
  #timer: Timer;
  #problems: readonly ClusterProblem[] = [];

  constructor(ports: Pick<Ports, 'clock' | 'timers'>, image: () => ClusterImage, parts: readonly RepairPart[]) {
    this.#ports = ports;
    this.#image = image;
    this.#parts = parts;
    this.#timer = ports.timers.after(TURN_INTERVAL_MS, () => this.#turn());
  }

  /** What the repair does, plans and waits for. */
  get problems(): readonly ClusterProblem[] {
    return this.#problems;
  }

  end(): void {
    this.#timer.cancel();
    for (const part of this.#parts) part.end();
  }

  #turn(): void {
    this.#timer = this.#ports.timers.after(TURN_INTERVAL_MS, () => this.#turn());
    const config = repairConfig(this.#image());
    const wallMs = Math.floor(this.#ports.clock.wallMs());
    const mode = !config.isEnabled ? 'off' : wallMs < config.pausedUntilMs ? 'paused' : 'on';
    this.#problems = this.#parts.flatMap((part) => part.turn({ image: this.#image(), config, mode, wallMs }));
  }
}
