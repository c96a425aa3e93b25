import type { LeaderEpoch, Offset, PartitionId } from '@moldau/base';
import type { JobChange, JobFate } from '@moldau/client';
import { DELIVERIES_MAX, type QueuePlan, type SchedulePlan } from '../job-plan.ts';

// A *step* is a position in the list of events. Times that end in `wallMs` or come from records are Unix ms.

export interface JobPlace {
  readonly partition: PartitionId;
  readonly offset: Offset;
}

/** What a job and its dead letter have in common. */
export interface JobContent {
  readonly key: string | undefined;
  readonly value: string;
  /** Only an id that the sender has chosen. */
  readonly id: string | undefined;
}

/** A replicated and committed record, as the job of one queue. */
export interface GhostJob extends JobPlace, JobContent {
  readonly queue: QueuePlan;
  /** The timestamp of its batch. */
  readonly timeMs: number;
  readonly tick: { readonly schedule: string; readonly ms: number } | undefined;
  readonly step: number;
  readonly deliveries: Delivery[];
  readonly attempts: Attempt[];
  hasLetter: boolean;
  /** Returns whether retention has removed it from a replica. */
  readonly isDeleted: () => boolean;
}

/** A broker has sent a job to a member between the steps `since` and `step`. They differ only with the Kafka protocol. */
export interface Delivery {
  readonly since: number;
  readonly step: number;
  readonly wallMs: number;
  readonly count: number;
  /** Only with gRPC. */
  readonly lock?: {
    readonly leaderEpoch: LeaderEpoch | undefined;
    /** In true time, without renewals. */
    readonly endMs: number;
    readonly stream: { readonly isOpen: boolean };
  };
}

interface Push extends Omit<Delivery, 'since' | 'step'> {
  readonly queue: string;
  readonly place: JobPlace;
}

/** One call of a handler. It stays `running` if its process ends. */
export interface Attempt {
  readonly count: number;
  state: 'running' | 'done' | 'failed' | 'unreadable' | 'timed out' | 'lost';
}

/** One worker of one queue. */
export interface GhostWorker {
  readonly name: string;
  readonly queue: string;
  /** Returns the true time since which it has had room for a job; Infinity if it is full or gone. */
  readonly roomSinceMs: () => number;
}

/** A time without faults, which begins with empty queues. With `restarts`, leaders and workers change. */
export interface Calm {
  readonly kind: 'steady' | 'restarts';
  readonly step: number;
}

/** What became of the jobs in the cluster that has taken over. Jobs are named by {@link lastingName}. */
export interface Takeover {
  readonly way: 'restore' | 'planned failover' | 'forced failover';
  /** The jobs that it must finish, and those that it must not start. */
  readonly due: readonly string[];
  readonly finished: readonly string[];
  /** The jobs that have failed for good before, and whose letters it must have. */
  readonly failed: readonly string[];
  /** What its workers have done, and its dead letters. */
  readonly done: readonly string[];
  readonly letters: readonly string[];
}

/** One call of `send`. Its value is unique. */
export interface Send extends JobContent {
  readonly queue: string;
  readonly wallMs: number;
  readonly dueMs: number;
  readonly step: number;
}

/** One call of `cancel` or `runNow`. Without an answer, it may have its effect at any later time. */
export interface Alteration {
  readonly action: 'cancel' | 'run';
  readonly queue: string;
  readonly id: string;
  readonly step: number;
  answer?: JobChange & { readonly step: number };
}

export interface GhostSchedule extends SchedulePlan {
  /** The wall times at which its first `set` was called and answered, and at which `remove` was answered. */
  readonly askedMs: number;
  readonly setMs: number;
  removedMs?: number;
}

export type JobEvent =
  | { readonly kind: 'stored'; readonly job: GhostJob; readonly wallMs: number }
  /** An offset was replicated without a record. */
  | ({ readonly kind: 'gap' } & JobPlace)
  | ({ readonly kind: 'answered'; readonly send: Send; readonly duplicate: boolean | undefined } & JobPlace)
  | { readonly kind: 'delivered'; readonly job: GhostJob; readonly delivery: Delivery }
  | ({ readonly kind: 'started' | 'letter'; readonly queue: string } & JobPlace & JobContent)
  | { readonly kind: 'altered'; readonly alteration: Alteration }
  /** A sender or a handler has seen the default id of a job, in any cluster. */
  | { readonly kind: 'identified'; readonly name: string; readonly id: string }
  /** What the metadata says of a queue: the version of the application that has declared it, and the configs of all versions. */
  | {
      readonly kind: 'declared';
      readonly queue: string;
      readonly version: number | undefined;
      readonly configs: readonly string[];
    }
  /** The answer of `queue.job`. `hasEnded`: its queue was empty before the call. */
  | {
      readonly kind: 'told';
      readonly job: GhostJob;
      readonly fate: JobFate;
      readonly hasEnded: boolean;
      readonly wallMs: number;
    }
  | ({ readonly kind: 'takeover' } & Takeover)
  /** The healed cluster has had its time for all jobs, and for the ticks up to `throughMs`. */
  | { readonly kind: 'end'; readonly throughMs: number; readonly wallMs: number };

/** What happened to the jobs of declared queues, from the replicated logs, the network, the senders and the handlers. */
export class JobHistory {
  readonly events: JobEvent[] = [];
  readonly all: GhostJob[] = [];
  /** By value. */
  readonly sends: Map<string, Send> = new Map();
  readonly alterations: Alteration[] = [];
  readonly schedules: GhostSchedule[] = [];
  readonly workers: GhostWorker[] = [];
  calm: Calm | undefined;
  /** Maps the id of a restore point to the jobs that were settled when it was committed. */
  readonly settledAtPoints: Map<string, readonly GhostJob[]> = new Map();
  /** What the workers of the cluster that has taken over have done so far, by {@link lastingName}. */
  readonly doneInTakeover: string[] = [];
  /** Pushes of the current event. They become deliveries after it, because it may also have replicated their jobs. */
  readonly #pushes: Push[] = [];
  idWindowMs = 0;
  fateWindowMs = 0;
  /** Number of replicated records whose transactions have no marker yet. */
  undecidedCount = 0;
  readonly #byPlace = new Map<string, GhostJob>();
  readonly #onEvent: () => void;

  constructor(onEvent: () => void) {
    this.#onEvent = onEvent;
  }

  /** The step of the next event. */
  get now(): number {
    return this.events.length;
  }

  add(event: JobEvent): void {
    this.events.push(event);
    this.#onEvent();
  }

  at(queue: string, place: JobPlace): GhostJob | undefined {
    return this.#byPlace.get(`${queue} ${placeId(place)}`);
  }

  stored(
    record: JobPlace & JobContent & Pick<GhostJob, 'queue' | 'timeMs' | 'tick' | 'isDeleted'>,
    wallMs: number,
  ): void {
    const job = { ...record, step: this.now, deliveries: [], attempts: [], hasLetter: false };
    this.all.push(job);
    this.#byPlace.set(nameOf(job), job);
    this.add({ kind: 'stored', job, wallMs });
  }

  pushed(push: Push): void {
    this.#pushes.push(push);
    this.#onEvent();
  }

  enterPushes(): void {
    for (const { queue, place, ...sent } of this.#pushes.splice(0))
      this.delivered(queue, place, { ...sent, since: this.now });
  }

  /** Ignores an offset without a job. It is a violation only if a handler gets it. */
  delivered(queue: string, place: JobPlace, sent: Omit<Delivery, 'step'>): void {
    const job = this.at(queue, place);
    if (job === undefined) return;
    const delivery = { ...sent, step: this.now };
    job.deliveries.push(delivery);
    this.add({ kind: 'delivered', job, delivery });
  }

  started(queue: string, got: JobPlace & JobContent, count: number): Attempt {
    const attempt: Attempt = { count, state: 'running' };
    this.at(queue, got)?.attempts.push(attempt);
    this.add({ ...got, kind: 'started', queue });
    return attempt;
  }

  /** Records the id, unless a sender has chosen it. */
  identified(name: string, id: string): void {
    if (isDefaultId(id)) this.add({ kind: 'identified', name, id });
  }

  letterStored(queue: string, letter: JobPlace & JobContent): void {
    const job = this.at(queue, letter);
    if (job !== undefined) job.hasLetter = true;
    this.add({ ...letter, kind: 'letter', queue });
  }

  /** Returns the function that takes the answer. */
  asked(call: Pick<Alteration, 'action' | 'queue' | 'id'>): (answer: JobChange) => void {
    const alteration: Alteration = { ...call, step: this.now };
    this.alterations.push(alteration);
    return (answer) => {
      alteration.answer = { ...answer, step: this.now };
      this.add({ kind: 'altered', alteration });
    };
  }

  /** Returns the jobs that a call may have found. */
  targetsOf(alteration: Alteration): GhostJob[] {
    return this.all.filter((job) => isTarget(job, alteration));
  }

  /**
   * Returns whether a call may have changed the job. The answer for several jobs with one id tells of only one. And after
   * a failover, a call meets its own effect: a cancelled job is `finished`, and one that it made due may be `running` too.
   */
  mayBeAltered(job: GhostJob, action: Alteration['action']): boolean {
    const outcomes = action === 'cancel' ? ['changed', 'finished'] : ['changed', 'finished', 'running'];
    return this.alterations.some(
      (each) =>
        each.action === action &&
        isTarget(job, each) &&
        (each.answer === undefined || outcomes.includes(each.answer.outcome) || this.targetsOf(each).length > 1),
    );
  }

  /** Returns whether the cluster may forget the job: a handler has done it, it has a dead letter, or it may be cancelled. */
  isSettled(job: GhostJob): boolean {
    return job.hasLetter || isDone(job) || this.mayBeAltered(job, 'cancel');
  }
}

/** Returns whether an attempt has failed after which no retry is left, or the last delivery has been made. */
export function isGivenUp({ attempts, deliveries, queue }: GhostJob): boolean {
  return (
    attempts.some((attempt) => hasFailed(attempt) && attempt.count > queue.retries) ||
    deliveries.some(({ count }) => count >= DELIVERIES_MAX)
  );
}

export function isDone({ attempts }: GhostJob): boolean {
  return attempts.some(({ state }) => state === 'done');
}

export function hasFailed({ state }: Attempt): boolean {
  return state === 'failed' || state === 'unreadable' || state === 'timed out';
}

export function isTarget(job: GhostJob, { queue, id, answer }: Alteration): boolean {
  return job.queue.name === queue && (id === job.id || id === placeId(job)) && job.step < (answer?.step ?? Infinity);
}

export function isDefaultId(id: string): boolean {
  return id.startsWith('@');
}

/** Returns a name that a job has in every cluster. After a takeover, its place alone may be that of another job, and a tick may get a new one. */
export function lastingName(
  queue: string,
  job: JobPlace & { readonly value: string; readonly tick?: { readonly ms: number } | undefined },
): string {
  if (job.tick !== undefined) return `${queue} ${job.value} for ${job.tick.ms}`;
  return `${queue} ${placeId(job)} ${job.value.replace(/\.+$/, '')}`;
}

export function placeId({ partition, offset }: JobPlace): string {
  return `@${partition}:${offset}`;
}

export function nameOf(job: GhostJob): string {
  return `${job.queue.name} ${placeId(job)}`;
}
