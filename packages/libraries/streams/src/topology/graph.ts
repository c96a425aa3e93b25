// The builder records steps in a graph. A task turns them into functions that call one another, so that a record
// passes through the steps as arguments, without an object or a queue.

import type { DeclaredTopic, Message } from '@moldau/client';
import { perTask, type TaskContext } from '../task/task-context.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import { TopologyError } from '../topology-error.ts';
import type { FlowTime } from './flow-time.ts';
import { checkName } from './topic.ts';
import type { StoreSpec } from './topology.ts';

/** Passes a record to a step. An update of a table also has the value that it replaces. */
export type Receive<K, V> = (key: K, value: V, timestamp: number, old?: V) => void;

/** The first step of a task for one topic. */
export interface SourceReader {
  timeOf(message: Message): number;
  readonly process: (message: Message) => void;
}

export interface Step {
  /** The method that has added it. */
  readonly kind: string;
  /** Steps that pass it records, or whose state it reads. They run in the same task. */
  readonly inputs: readonly Step[];
  readonly stores?: readonly StoreSpec[];
  readonly globalStore?: string;
  readonly sink?: TopicRef;
  /** The time of its input, if it needs that time or has a sink. */
  readonly time?: FlowTime | undefined;
  /** The time of the table whose rows a stream is joined with. */
  readonly tableTime?: FlowTime | undefined;
  /** Whether it joins its first input with the rows that its second one had at each record's time. */
  readonly readsHistory?: boolean;
  /**
   * Only for a foreign-key join, whose second input is its left table. Called if a stream joins its results. It then keeps
   * the left rows that its responses need, so that table cannot come too early.
   */
  readonly needOrder?: () => void;
  /** The grace of its windows. */
  readonly graceMs?: number | undefined;
  /** The declaration of a sink that is not internal. */
  readonly output?: DeclaredTopic | undefined;
  readonly source?: {
    readonly topic: TopicRef;
    readonly isGlobal?: boolean;
    open(task: TaskContext): SourceReader;
  };
}

/** The output of a step. */
export interface Outlet<K, V> {
  readonly step: Step;
  /** Adds a step that gets each record, after the steps that were added before it. */
  attach(open: (task: TaskContext) => Receive<K, V>): void;
}

/** An outlet as its own step sees it. */
export interface OwnOutlet<K, V> extends Outlet<K, V> {
  /** Returns the function that passes a record to all attached steps. */
  open(task: TaskContext): Receive<K, V>;
}

/** The steps of a builder, and the names that they have taken. */
export class Graph {
  readonly steps: Step[] = [];
  readonly copartitioned: (readonly TopicRef[])[] = [];
  readonly #names = new Set<string>();
  #isBuilt = false;

  add<K, V>(step: Step): OwnOutlet<K, V> {
    if (this.#isBuilt) throw new TopologyError(`${step.kind} comes too late: the topology is already built`);
    this.steps.push(step);
    return this.outletOf(step);
  }

  outletOf<K, V>(step: Step): OwnOutlet<K, V> {
    const attached: ((task: TaskContext) => Receive<K, V>)[] = [];
    return {
      step,
      attach: (open) => void attached.push(open),
      open: perTask((task) => toAll(attached.map((open) => open(task)))),
    };
  }

  /** Reserves a name. Two steps with one name would mix their state. @param advice how to choose another one */
  claim(what: 'store' | 'source', name: string, advice: string): void {
    checkName(name);
    // Kafka rejects topics whose names differ only in '.' and '_'.
    const id = `${what} ${name.replaceAll('.', '_')}`;
    if (this.#names.has(id)) throw new TopologyError(`two steps have the ${what} ${name}: ${advice}`);
    this.#names.add(id);
  }

  /** Requires that records with the same key reach the same task from all of these topics. */
  copartition(topics: readonly TopicRef[]): void {
    const distinct = [...new Set(topics)];
    if (distinct.length > 1) this.copartitioned.push(distinct);
  }

  /** Rejects further steps, which would change the tasks of a topology that may be running. */
  seal(): void {
    this.#isBuilt = true;
  }
}

function toAll<K, V>(receivers: readonly Receive<K, V>[]): Receive<K, V> {
  const [first] = receivers;
  if (first !== undefined && receivers.length === 1) return first;
  return (key, value, timestamp, old) => {
    for (const receive of receivers) receive(key, value, timestamp, old);
  };
}
