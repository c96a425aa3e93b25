import { durationText, type Ports, type Timer } from '@moldau/base';
import { type ClusterImage, isClusterConfigSet, problemOf, type RepairConfig, repairConfig } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import { AUTO_REPAIR } from '@moldau/settings';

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
  readonly #onHeld: (problem: ClusterProblem) => void;
  #timer: Timer;
  #problems: readonly ClusterProblem[] = [];
  /** When each problem was first found, by the monotonic clock. */
  #foundMs: ReadonlyMap<string, number> = new Map();

  /** @param onHeld called when a repair begins to wait for an operator, or a pause begins */
  constructor(
    ports: Pick<Ports, 'clock' | 'timers'>,
    image: () => ClusterImage,
    parts: readonly RepairPart[],
    onHeld: (problem: ClusterProblem) => void,
  ) {
    this.#onHeld = onHeld;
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
    const turn = (): RepairTurn => ({ image: this.#image(), config, mode, wallMs });
    const [before, nowMs] = [this.#foundMs, this.#ports.clock.nowMs()];
    const foundMs = (problem: ClusterProblem): number => before.get(keyOf(problem)) ?? nowMs;
    const found = [...this.#parts.flatMap((part) => part.turn(turn())), ...modeProblems(turn())];
    this.#foundMs = new Map(found.map((each) => [keyOf(each), foundMs(each)]));
    this.#problems = found.map((each) => ({
      ...each,
      sinceMs: each.sinceMs ?? Math.round(wallMs - (nowMs - foundMs(each))),
    }));
    for (const each of found)
      if ((each.kind === 'repair-held' || each.kind === 'repair-paused') && !before.has(keyOf(each)))
        this.#onHeld(each);
  }
}

function keyOf({ summary, cause }: ClusterProblem): string {
  return `${summary}: ${cause}`;
}

/** Shows a pause, and tells a cluster of several brokers about the repair until somebody has decided on it. */
function modeProblems({ image, config, mode, wallMs }: RepairTurn): ClusterProblem[] {
  if (wallMs < config.pausedUntilMs) {
    const summary = 'the controller starts no repair';
    const nextStep = `wait ${durationText(config.pausedUntilMs - wallMs)} for the end of the pause, or run \`moldau cluster repair resume\``;
    return [problemOf('repair-paused', { summary, cause: 'it was paused for maintenance', nextStep })];
  }
  if (mode !== 'off' || isClusterConfigSet(image, AUTO_REPAIR) || image.brokers.size < 2) return [];
  const nextStep = `to turn that on, run \`moldau cluster config set ${AUTO_REPAIR}=true\``;
  return [problemOf('repair-off', { summary: 'the cluster does not repair itself', nextStep })];
}
