import type { FaultKind } from '../options.ts';
import type { Machine } from '../world/machine.ts';
import type { World } from '../world/world.ts';
import { bitRot } from './bit-rot.ts';
import { BUCKET_FAULTS } from './bucket-faults.ts';
import { FaultBudget } from './budget.ts';
import { clockJump } from './clock-jump.ts';
import { crashAfterTruncation } from './crash-after-truncation.ts';
import { directoryAway, directoryReadOnly, directorySlow } from './directory-faults.ts';
import { directoryRotten } from './directory-rot.ts';
import { diskFull, ioError, slowDisk, storeFailure, syncFailure, wipe } from './disk-faults.ts';
import type { Fault, FaultContext } from './fault.ts';
import { lateMarkers } from './late-markers.ts';
import { logFailure } from './log-failure.ts';
import { lossyLink, metadataLag, oneWayPartition, partition, reset, slowLink, wrongName } from './network-faults.ts';
import { cleanRestart, kill, overload, pause, powerLoss, powerLossOfAll, stall, unitLoss } from './process-faults.ts';
import { voterChange } from './voter-change.ts';

const FAULTS: readonly Fault[] = [
  kill,
  powerLoss,
  powerLossOfAll,
  pause,
  stall,
  overload,
  partition,
  oneWayPartition,
  slowLink,
  reset,
  lossyLink,
  slowDisk,
  syncFailure,
  ioError,
  storeFailure,
  bitRot,
  wipe,
  diskFull,
  cleanRestart,
  voterChange,
  directoryAway,
  directoryReadOnly,
  directorySlow,
  directoryRotten,
  logFailure,
  metadataLag,
  clockJump,
  lateMarkers,
  crashAfterTruncation,
  unitLoss,
  wrongName,
  ...BUCKET_FAULTS,
];

/** Injects faults at random times, each kind at the rate that the options give, until {@link end}. */
export class FaultDriver {
  readonly budget: FaultBudget;
  readonly #world: World;
  readonly #clients: readonly Machine<unknown>[];
  readonly #heals = new Set<() => void>();
  #ended = false;

  constructor(world: World, clients: readonly Machine<unknown>[]) {
    this.#world = world;
    this.#clients = clients;
    this.budget = new FaultBudget(world);
  }

  start(): void {
    for (const fault of FAULTS) {
      const everyMs = this.#world.options.faultEveryMs.get(fault.kind);
      if (everyMs !== undefined) this.#strikeLater(fault, this.#context(fault.kind), everyMs);
    }
  }

  /** Ends all faults, repairs what they broke, and starts every node. */
  end(): void {
    this.#ended = true;
    this.#world.cancelPendingFaults();
    for (const heal of [...this.#heals]) heal();
    for (const machine of this.#world.machines()) {
      machine.held = false;
      if (!machine.running) machine.start();
    }
  }

  #context(kind: FaultKind): FaultContext {
    const { options } = this.#world;
    const random = this.#world.random.fork(`fault ${kind}`);
    const durationMs = (): number => random.between(options.faultMsMin, options.faultMsMax);
    return {
      world: this.#world,
      random,
      budget: this.budget,
      clients: this.#clients,
      durationMs,
      healLater: (heal) => {
        const once = (): void => {
          if (this.#heals.delete(once)) heal();
        };
        this.#heals.add(once);
        this.#world.scheduler.after(durationMs(), once);
        if (this.#ended) once();
      },
    };
  }

  #strikeLater(fault: Fault, context: FaultContext, everyMs: number): void {
    // Exponential intervals are memoryless: the time since the last fault does not predict the next one.
    const delayMs = -Math.log(1 - context.random.between(0, 1)) * everyMs;
    this.#world.scheduler.after(delayMs, () => {
      if (this.#ended) return;
      this.#world.ring.add('world', 'info', `fault ${fault.kind}`, {});
      if (fault.strike(context)) {
        this.#world.met.add(fault.kind);
        this.#world.firstFaultMs = Math.min(this.#world.firstFaultMs, this.#world.nowMs);
      }
      this.#strikeLater(fault, context, everyMs);
    });
  }
}
