/**
 * Keeps a broker's copy of the timeline complete, so that events outlive their node. It runs three loops:
 *
 *   read    waits at the active controller for the events of all other nodes
 *   write   sends the active controller the events that it has not sent itself
 *   save    writes the copy to disk
 */
import { type Logger, type Ports, RequestError, type RpcChannel, RpcError } from '@moldau/base';
import type { LoadMeter, Timeline } from '@moldau/metadata';
import { type EventCursor, TimelineService } from '@moldau/proto';
import type { ControllerLink } from '../broker-view.ts';
import type { TimelineStore } from './timeline-store.ts';

/**
 * Time for which the active controller may hold a request while it has no new event. The request times out after twice
 * this time.
 */
const READ_WAIT_MS = 2_000;
const WRITE_TIMEOUT_MS = 2_000;
/** Pause after each call to the controller and each write to disk, so that the next one carries several events. */
const GATHER_MS = 50;
const RETRY_MS = 250;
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
   * The id of the process of the active controller. It changes when that controller restarts or another takes over.
   * Empty until the controller has answered.
   */
  #controllerRun = '';
  /**
   * The position in this broker's timeline up to which the active controller's current process has received the events.
   */
  #written: EventCursor | undefined;
  /** Counts new events and changes of the active controller. Each makes this broker send and save its events again. */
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
      const { copies, next, hasMore } = await channel.call(TimelineService.readEvents, request, {
        timeoutMs: 2 * waitMs,
      });
      if (copies === undefined || next === undefined) return;
      cursor = next;
      this.#timeline.merge(copies, next.run);
      // Read all that a new controller has before sending it the rest.
      if (!hasMore) this.#heardFrom(next.run);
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

  /**
   * Stops the exchange of events, then saves the last events and sends them to the active controller. Resolves soon,
   * even if the controller does not answer.
   */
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
   * Calls `work` again whenever the timeline or the active controller has changed.
   *
   * @param work returns how long to pause. A pause longer than {@link GATHER_MS} means that the call failed, and it is
   * then repeated without waiting for a change.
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
    // Send nothing before the controller's first response, because it is unknown which events the controller has. That
    // response triggers this method again.
    if (to === '') return;
    const { copies, next, hasMore } = this.#timeline.read(
      this.#written,
      (source, lastSender) => source !== to && lastSender !== to,
    );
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
   * Calls the active controller. If the call fails, the broker does not search for a new active controller: only failed
   * heartbeats make it do that.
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
      return RETRY_MS;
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
