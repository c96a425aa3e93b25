/**
 * Keeps a broker's copy of the timeline complete, so that events outlive their node. It runs three loops:
 *
 *   read    waits at the active controller for the events of all other nodes
 *   write   sends the active controller the events that did not come from it; after an election, all events
 *   save    writes the copy to disk
 */
import { type Logger, type Ports, RequestError, type RpcChannel, RpcError } from '@moldau/base';
import type { LoadMeter, Timeline } from '@moldau/metadata';
import { type EventCursor, TimelineService } from '@moldau/proto';
import type { ControllerLink } from '../broker-view.ts';
import type { TimelineStore } from './timeline-store.ts';

/** Time for which a read waits for an event. A silent controller is noticed after twice this time. */
const READ_WAIT_MS = 2_000;
const WRITE_TIMEOUT_MS = 2_000;
/** Pause after each call and each save, so that the next one carries several events. */
const GATHER_MS = 50;
const RETRY_MS = 250;
/** Pause between calls to a controller whose version has no timeline. */
const OLD_VERSION_RETRY_MS = 5_000;
/** Time for which a stopping broker tries to send its last events. */
const LAST_WRITE_MS_MAX = 300;

export class TimelineSync {
  readonly #ports: Pick<Ports, 'timers' | 'stopProcess'>;
  readonly #logger: Logger;
  readonly #load: LoadMeter;
  readonly #link: ControllerLink;
  readonly #timeline: Timeline;
  readonly #store: TimelineStore;
  /** Callbacks, each of which ends a pause or a wait for a change. */
  readonly #sleepers = new Set<() => void>();
  /**
   * The id of the active controller's run, which changes when it restarts or another takes over. Empty until it has
   * answered.
   */
  #controllerRun = '';
  /** How far that run has received this broker's events. */
  #written: EventCursor | undefined;
  /** Counts the changes after which the loops must write and save again. */
  #changes = 0;
  #onChange: (() => void)[] = [];
  #saving: Promise<void> = Promise.resolve();
  #isClosed = false;
  #closing: Promise<void> | undefined;

  constructor(
    ports: Pick<Ports, 'timers' | 'stopProcess'>,
    logger: Logger,
    parts: {
      readonly link: ControllerLink;
      readonly timeline: Timeline;
      readonly store: TimelineStore;
      readonly load: LoadMeter;
    },
  ) {
    this.#ports = ports;
    this.#logger = logger;
    this.#load = parts.load;
    this.#link = parts.link;
    this.#timeline = parts.timeline;
    this.#store = parts.store;
  }

  async load(): Promise<void> {
    await this.#store.load();
  }

  start(): void {
    this.#timeline.onChange(() => this.#changed());
    let cursor: EventCursor | undefined;
    const read = async (channel: RpcChannel): Promise<void> => {
      const waitMs = READ_WAIT_MS + this.#load.patienceMs;
      const request = { after: cursor, ownOnly: false, waitMs };
      const { copies, next } = await channel.call(TimelineService.readEvents, request, { timeoutMs: 2 * waitMs });
      if (copies === undefined || next === undefined) return;
      cursor = next;
      this.#timeline.merge(copies, next.run);
      this.#heardFrom(next.run);
    };
    const readAll = async (): Promise<void> => {
      while (!this.#isClosed) await this.#sleep(await this.#call(read));
    };
    const write = async (): Promise<number> =>
      await this.#call((channel) => this.#write(channel, WRITE_TIMEOUT_MS + this.#load.patienceMs));
    const save = (): Promise<number> => this.#save().then(() => GATHER_MS);
    for (const loop of [readAll(), this.#afterEachChange(write), this.#afterEachChange(save)])
      loop.catch(this.#ports.stopProcess);
  }

  /** Ends the loops, then saves and sends the last events. Resolves soon, even if the controller does not answer. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#isClosed = true;
    for (const wake of [...this.#sleepers]) wake();
    this.#changed();
    const address = this.#link.active?.address;
    const write = async (channel: RpcChannel): Promise<void> => {
      await this.#attempt(() => this.#write(channel, LAST_WRITE_MS_MAX));
    };
    await Promise.all([
      this.#save(),
      address === undefined ? undefined : write(this.#link.channel(address, 'timeline')),
    ]);
  }

  /**
   * Runs the work again after each change.
   *
   * @param work returns how long to pause. A pause longer than {@link GATHER_MS} means that it failed, and it is then
   * repeated.
   */
  async #afterEachChange(work: () => Promise<number>): Promise<void> {
    while (!this.#isClosed) {
      const seen = this.#changes;
      const pauseMs = await work();
      await this.#sleep(pauseMs);
      if (pauseMs <= GATHER_MS && seen === this.#changes && !this.#isClosed)
        await new Promise<void>((resolve) => this.#onChange.push(resolve));
    }
  }

  async #write(channel: RpcChannel, timeoutMs: number): Promise<void> {
    const to = this.#controllerRun;
    // Until the controller has named its run, it is unknown which events it has. Its first response counts as a change.
    if (to === '') return;
    const { copies, next, hasMore } = this.#timeline.read(this.#written, (source) => source !== to);
    const isEmpty = copies?.events.length === 0;
    const { run } = isEmpty ? { run: to } : await channel.call(TimelineService.writeEvents, { copies }, { timeoutMs });
    if (to === this.#controllerRun) this.#written = next;
    this.#heardFrom(run);
    if (hasMore) this.#changed();
  }

  #save(): Promise<void> {
    this.#saving = this.#saving.then(() => this.#store.save());
    return this.#saving;
  }

  #heardFrom(run: string): void {
    if (run === this.#controllerRun) return;
    this.#controllerRun = run;
    this.#written = undefined;
    this.#changed();
  }

  /**
   * Calls the active controller. A failure must not make the link search for another one: the heartbeats decide that.
   */
  #call(work: (channel: RpcChannel) => Promise<void>): Promise<number> {
    return this.#attempt(async () => {
      const { address } = await this.#link.find();
      if (!this.#isClosed) await work(this.#link.channel(address, 'timeline'));
    });
  }

  /** Makes one call, and returns how long to pause before the next. */
  async #attempt(work: () => Promise<void>): Promise<number> {
    try {
      await work();
      return GATHER_MS;
    } catch (error) {
      if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
      this.#logger.debug('timeline could not be exchanged with the active controller', { err: error });
      return error.code === 'unimplemented' ? OLD_VERSION_RETRY_MS : RETRY_MS;
    }
  }

  #changed(): void {
    this.#changes++;
    for (const wake of this.#onChange.splice(0)) wake();
  }

  #sleep(ms: number): Promise<void> {
    if (this.#isClosed) return Promise.resolve();
    return new Promise((resolve) => {
      const wake = (): void => {
        timer.cancel();
        this.#sleepers.delete(wake);
        resolve();
      };
      const timer = this.#ports.timers.after(ms, wake);
      this.#sleepers.add(wake);
    });
  }
}
