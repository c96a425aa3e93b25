/** All that the workers agree on about one connector, and its changes. Each change raises `revision` by one. */

import type { RawConfig } from '../sdk/config.ts';

export type TargetState = 'RUNNING' | 'PAUSED' | 'STOPPED';

/** What follows from a valid configuration. It is stored, so that all workers have the same tasks. */
export interface ConnectorPlan {
  readonly config: RawConfig;
  readonly type: 'source' | 'sink';
  readonly taskCount: number;
  readonly isExactlyOnce: boolean;
}

/** The tasks of one epoch. */
export interface TaskSet {
  readonly epoch: number;
  readonly taskCount: number;
}

export interface ConnectorRecord extends ConnectorPlan {
  readonly revision: number;
  /** The record of a deleted connector stays, so that its revision never falls. */
  readonly state: TargetState | 'DELETED';
  /** Revision at which the tasks were last replaced. It is part of their transactional ids. */
  readonly epoch: number;
  /** Revision at which the configuration was last set. Read it with {@link configRevisionOf}. */
  readonly configRevision?: number;
  /** Revision of the last requested restart, by task. */
  readonly restarts: Readonly<Record<number, number>>;
  /** Earlier tasks with transactions, which are not fenced yet. */
  readonly zombies: readonly TaskSet[];
}

export interface TaskId {
  readonly connector: string;
  readonly task: number;
}

/** The record of a name that was never used. */
export const NO_CONNECTOR: ConnectorRecord = {
  revision: 0,
  state: 'DELETED',
  config: {},
  type: 'source',
  taskCount: 0,
  isExactlyOnce: false,
  epoch: 0,
  restarts: {},
  zombies: [],
};

/** Returns the record with a new set of tasks. */
export function withNewTasks(
  current: ConnectorRecord,
  changes: Partial<ConnectorPlan & Pick<ConnectorRecord, 'state'>>,
): ConnectorRecord {
  const { epoch, taskCount, zombies } = current;
  const hasZombies = current.isExactlyOnce && taskNumbers(current).length > 0;
  const revision = current.revision + 1;
  return {
    ...current,
    ...changes,
    revision,
    epoch: revision,
    configRevision: changes.config === undefined ? configRevisionOf(current) : revision,
    restarts: {},
    zombies: hasZombies ? [...zombies, { epoch, taskCount }] : zombies,
  };
}

/** The records of 0.3.0 have none. Their epoch has also risen with each new configuration. */
export function configRevisionOf({ configRevision, epoch }: ConnectorRecord): number {
  return configRevision ?? epoch;
}

export function withState(current: ConnectorRecord, state: TargetState): ConnectorRecord {
  if (state === current.state) return current;
  return state === 'STOPPED' ? withNewTasks(current, { state }) : { ...current, state, revision: current.revision + 1 };
}

export function withRestarts(current: ConnectorRecord, tasks: readonly number[]): ConnectorRecord {
  if (tasks.length === 0) return current;
  const revision = current.revision + 1;
  const restarts = { ...current.restarts, ...Object.fromEntries(tasks.map((task) => [task, revision])) };
  return { ...current, revision, restarts };
}

export function withoutZombies(current: ConnectorRecord, fenced: readonly TaskSet[]): ConnectorRecord {
  const zombies = current.zombies.filter(({ epoch }) => !fenced.some((each) => each.epoch === epoch));
  return zombies.length === current.zombies.length ? current : { ...current, revision: current.revision + 1, zombies };
}

/** Returns the numbers of the tasks that workers own. Paused tasks have an owner. */
export function taskNumbers({ state, taskCount }: ConnectorRecord): number[] {
  return state === 'RUNNING' || state === 'PAUSED' ? Array.from({ length: taskCount }, (_, task) => task) : [];
}

/** Returns a number that rises whenever the task must start again. */
export function runOf(record: ConnectorRecord, task: number): number {
  return record.restarts[task] ?? record.epoch;
}

export function taskKey({ connector, task }: TaskId): string {
  return `${connector}-${task}`;
}

/** Returns the transactional id of a task. The slash ends the name of the group, which cannot have one. */
export function transactionalId(groupId: string, id: TaskId, epoch: number): string {
  return `${groupId}/${taskKey(id)}/${epoch}`;
}
