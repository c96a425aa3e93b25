import { durationText, getOrCreate, type NodeId, type TopicId } from '@moldau/base';
import {
  AffectedTopics,
  aboutBroker,
  type InSyncMinimum,
  inSyncMinimum,
  type PartitionState,
  problemOf,
  spansZones,
} from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import { type RepairFacts, targetIdsOf } from './repair-facts.ts';
import { OBSTACLES, type Obstacle, type Task, taskText } from './repair-words.ts';
import { type TargetRequest, Targets } from './targets.ts';

/** Moves that one step starts. They must fit into one batch. */
const MOVES_MAX = 1_000;
const PAUSE_COMMAND = '`moldau cluster repair pause`';

export interface Move {
  readonly state: PartitionState;
  readonly task: Task;
  /** Undefined cancels the move in progress. */
  readonly brokerIds: readonly NodeId[] | undefined;
  readonly cause: string;
}

/** The moves and findings of one step. */
export class RepairPlan {
  readonly facts: RepairFacts;
  readonly targets: Targets;
  readonly moves: Map<PartitionState, Move> = new Map();
  readonly #minimums = new Map<TopicId, InSyncMinimum>();
  readonly #findings = new Map<string, { readonly problem: ClusterProblem; readonly topics: AffectedTopics }>();

  constructor(facts: RepairFacts) {
    this.facts = facts;
    this.targets = new Targets(facts);
  }

  get isFull(): boolean {
    return this.moves.size >= MOVES_MAX;
  }

  get problems(): ClusterProblem[] {
    return [...this.#findings.values()].map(({ problem, topics }) => ({ ...problem, topics: topics.sorted() }));
  }

  /** Plans to move one replica, or without `fromId` to add one, or notes that it waits for its turn. Returns what prevents both. */
  place(
    task: Task,
    state: PartitionState,
    { fromId, admits = () => true }: Pick<TargetRequest, 'fromId' | 'admits'>,
  ): Obstacle | undefined {
    if (state.isRecoveringFromBucket) return 'restoring';
    const before = this.moves.get(state)?.brokerIds ?? targetIdsOf(state);
    const request = { state, reason: task.reason, brokerIds: before, fromId, admits };
    const withTarget = (toId: NodeId): NodeId[] =>
      fromId === undefined ? [...before, toId] : before.map((id) => (id === fromId ? toId : id));
    const minimum = this.#minimumOf(state);
    if (!spansZones(before, minimum)) {
      request.admits = (id) => admits(id) && spansZones(withTarget(id), minimum);
      if (!this.targets.exist(request)) return 'below-zones';
    }
    const target = this.isFull ? 'busy' : this.targets.take(request);
    if (typeof target === 'number') {
      const cause = `the controller began to ${taskText(task)}`;
      this.moves.set(state, { state, task, brokerIds: withTarget(target), cause });
    } else if (target !== 'busy') return target;
    this.running(task, state);
    return undefined;
  }

  running(task: Task, state: PartitionState): void {
    this.#note(task, state, 'running', () =>
      problemOf('repair-running', {
        summary: `the controller is working to ${taskText(task)}`,
        cause: 'auto.repair.enable is set',
        nextStep: `wait; \`moldau reassign status\` shows the progress, and auto.repair.rate limits it`,
      }),
    );
  }

  /** @param when a time in Unix ms, or a condition */
  planned(task: Task, state: PartitionState, when: number | string): void {
    this.#note(task, state, 'planned', () =>
      problemOf('repair-planned', {
        summary: `the controller plans to ${taskText(task)} ${typeof when === 'string' ? when : `in about ${durationText(this.facts.countDown(when))}`}`,
        nextStep: `${PAUSE_COMMAND} puts that off`,
      }),
    );
  }

  held(task: Task, state: PartitionState, obstacle: Obstacle): void {
    const [cause, nextStep] = OBSTACLES[obstacle];
    this.#note(task, state, obstacle, () =>
      problemOf('repair-held', { summary: `the controller cannot ${taskText(task)}`, cause, nextStep }),
    );
  }

  #note({ reason, brokerId }: Task, state: PartitionState, key: string, create: () => ClusterProblem): void {
    const { topics } = getOrCreate(this.#findings, `${reason} ${brokerId} ${key}`, () => ({
      problem: { ...create(), ...(brokerId !== undefined && aboutBroker(brokerId)) },
      topics: new AffectedTopics(),
    }));
    topics.add(this.facts.topicOf(state), state.partition);
  }

  #minimumOf(state: PartitionState): InSyncMinimum {
    return getOrCreate(this.#minimums, state.topicId, () => inSyncMinimum(this.facts.image, this.facts.topicOf(state)));
  }
}
