import { type ControllerEpoch, type NodeId, type Ports, type RpcHandler, unaryHandler } from '@moldau/base';
import { type ClusterDelta, type ClusterImage, LoadMeter, Timeline } from '@moldau/metadata';
import { type ClusterProblem, Findings, TimelineService } from '@moldau/proto';
import type { Replica } from '@moldau/raft';
import type { ElectionCause } from '../quorum-node.ts';
import { type BatchCause, batchEvents } from './batch-events.ts';
import { ProblemStarts } from './problem-starts.ts';

/** Maximum time for which a broker's read waits for an event. */
const WAIT_MS_MAX = 10_000;
/** Findings that need no action. */
const NOTE_KINDS: readonly string[] = [
  'repair-planned',
  'repair-off',
  'broker-replaced',
  'zone-drained',
  'min-zones-unchosen',
];

/** When a batch was written, in Unix ms, and why. Only the controller that wrote it knows the cause. */
export interface BatchOrigin {
  readonly timestampMs: number;
  readonly cause: BatchCause | undefined;
}

/**
 * Records the decisions of the quorum. On the active controller it also passes events between the brokers, which keep
 * them on disk. A new active controller gets the events that it lacks from them.
 */
export class ControllerTimeline {
  readonly load: LoadMeter;
  readonly #timers: Ports['timers'];
  readonly #clock: Ports['clock'];
  readonly #nodeId: NodeId;
  readonly #timeline: Timeline;
  readonly #starts = new ProblemStarts();
  /** Ends a read that waits. */
  readonly #waits = new Set<() => void>();

  constructor(
    { clock, timers, logger }: Pick<Ports, 'clock' | 'timers' | 'logger'>,
    nodeId: NodeId,
    committed: () => ClusterImage,
  ) {
    this.#timers = timers;
    this.#clock = clock;
    this.#nodeId = nodeId;
    this.#timeline = new Timeline(clock, `c${nodeId}`, () => committed().offset);
    this.load = new LoadMeter({ clock, logger }, { role: 'controller', nodeId, timeline: this.#timeline });
    this.#timeline.onChange(() => this.endWaits());
  }

  applied(image: ClusterImage, delta: ClusterDelta, { timestampMs, cause }: BatchOrigin): void {
    const timeMs = Math.floor(timestampMs);
    this.#starts.applied(image, delta, timeMs);
    for (const [key, happening] of batchEvents(image, delta, cause))
      this.#timeline.derive(happening, { id: `m${image.offset}-${key}`, timeMs });
  }

  loaded(snapshot: ClusterImage): void {
    this.#starts.restart(snapshot);
  }

  elected(term: ControllerEpoch, { text, predecessorId }: ElectionCause): void {
    const summary = `controller ${this.#nodeId} became the active controller in epoch ${term}`;
    const nodeIds = predecessorId === undefined ? [this.#nodeId] : [this.#nodeId, predecessorId];
    this.#timeline.record({ kind: 'controller-elected', summary, cause: text, nodeIds });
  }

  voterReplaced({ nodeId, directoryId }: Replica): void {
    const summary = `controller ${nodeId} votes with its new directory ${directoryId}`;
    const cause = 'it has lost its old directory, and has caught up';
    this.#timeline.record({ kind: 'voter-replaced', summary, cause, nodeIds: [nodeId] });
  }

  repairHeld({ summary, cause, nodeIds, topics }: ClusterProblem): void {
    this.#timeline.record({ kind: 'repair-held', summary, cause, nodeIds, topics });
  }

  /** Answers the reads that wait. */
  endWaits(): void {
    for (const end of [...this.#waits]) end();
  }

  /** @param requireLeading throws the rejection of a controller that is not active */
  handlers(problems: () => readonly ClusterProblem[], requireLeading: () => void): RpcHandler[] {
    const timeline = this.#timeline;
    return [
      unaryHandler(TimelineService.readEvents, async ({ after, waitMs }) => {
        requireLeading();
        const found = { ...timeline.read(after), problems: this.load.problems };
        if (waitMs === 0 || after?.run !== timeline.run || found.next?.sequence !== after.sequence) return found;
        await this.#wait(Math.min(waitMs, WAIT_MS_MAX));
        return timeline.read(after);
      }),
      unaryHandler(TimelineService.writeEvents, async ({ copies }) => {
        requireLeading();
        if (copies !== undefined) timeline.merge(copies, 'broker');
        return { run: timeline.run };
      }),
      unaryHandler(TimelineService.readFindings, async () => {
        const all = [...this.load.problems, ...problems()];
        const isNote = ({ kind }: ClusterProblem): boolean => NOTE_KINDS.includes(kind);
        const clock = { nodeId: this.#nodeId, wallMs: Math.floor(this.#clock.wallMs()) };
        return Findings.create({ problems: all.filter((each) => !isNote(each)), notes: all.filter(isNote), clock });
      }),
      unaryHandler(TimelineService.listProblemStarts, async () => {
        requireLeading();
        return { starts: this.#starts.list() };
      }),
    ];
  }

  #wait(waitMs: number): Promise<void> {
    return new Promise((resolve) => {
      const end = (): void => {
        timer.cancel();
        this.#waits.delete(end);
        resolve();
      };
      const timer = this.#timers.after(waitMs, end);
      this.#waits.add(end);
    });
  }
}
