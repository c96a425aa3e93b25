import {
  assert,
  Backoff,
  type BrokerEpoch,
  type Clock,
  type ErrorCode,
  errorCodeFromNumber,
  type Logger,
  type MetadataOffset,
  NO_ERROR,
  type NodeId,
  type Ports,
  RequestError,
  RpcError,
  type RpcStream,
  type RpcStreamEvents,
  randomUuid,
  sleep,
  type Timer,
  type Timers,
  WrappingNumbers,
} from '@moldau/base';
import { HEARTBEAT_MS_MAX } from '@moldau/metadata';
import {
  ControllerService,
  HeartbeatRequest,
  type HeartbeatResponse,
  RegisterBrokerRecord,
  RegisterBrokerRequest,
  type ReplicaReport,
} from '@moldau/proto';
import type { Lease } from '../partitions/lease.ts';
import type { ActiveController, ControllerLink } from './controller-link.ts';

// States of a broker's registration:
//
//   searching ──controller found──> registering ──broker epoch──> beating
//       ^                                ^                           │
//       └────── stream or controller lost (same epoch) <─────────────┤
//                                        └── registration void ──────┘ (new incarnation, new epoch)

/** Minimum interval between heartbeats, whatever session timeout the controller returns. */
const HEARTBEAT_MS_MIN = 50;
/** Interval before the first response tells the session timeout. Every session is longer than this. */
const HEARTBEAT_MS_FIRST = 100;
/** Number of heartbeats per session, so that some may be late or lost. */
const HEARTBEATS_PER_SESSION = 8;
/**
 * Number of heartbeat intervals without a response after which the broker searches for the controller. Most of the
 * session is left then. The heartbeats go on until another controller is found, because this one may only be slow.
 */
const SILENT_HEARTBEATS_MAX = 3;
const REGISTER_TIMEOUT_MS = 5000;
const RETRY_MS_MIN = 20;
const RETRY_MS_MAX = 500;
/** Number of unanswered heartbeats after which the stream is replaced. */
const UNANSWERED_MAX = 64;
/** With these errors a registration fails in the same way until an operator changes this broker. */
const FINAL_CODES: readonly ErrorCode[] = ['INCONSISTENT_CLUSTER_ID', 'UNSUPPORTED_VERSION', 'INVALID_CONFIG'];

type BrokerStatus = Pick<
  HeartbeatRequest,
  | 'appliedOffset'
  | 'ready'
  | 'patienceMs'
  | 'stalls'
  | 'diskUsedPercent'
  | 'fullDirectoryIds'
  | 'space'
  | 'internalFactors'
  | 'heapBytes'
>;

export interface RegistrationFacts {
  readonly record: Omit<RegisterBrokerRecord, 'incarnationId' | 'brokerEpoch'>;
  readonly damaged: readonly ReplicaReport[];
}

export interface RegistrationEvents {
  /** The controller has granted a new broker epoch. Everything from earlier epochs is void. */
  registered(brokerEpoch: BrokerEpoch): void;
  /** The registration is void. The broker must not lead until the next one. */
  voided(): void;
  /** The active controller has committed up to this offset. */
  committed(offset: MetadataOffset): void;
  /** A response has come, also one that the controller has sent by itself. */
  told(response: HeartbeatResponse): void;
}

export class Registration {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #ports: Pick<Ports, 'clock' | 'timers' | 'random'>;
  readonly #logger: Logger;
  readonly #link: ControllerLink;
  readonly #lease: Lease;
  readonly #clusterId: string;
  readonly #brokerId: NodeId;
  readonly #facts: () => RegistrationFacts;
  readonly #status: () => BrokerStatus;
  readonly #events: RegistrationEvents;
  #incarnationId: string;
  #brokerEpoch: BrokerEpoch | undefined;
  #session: HeartbeatSession | undefined;
  #wantsShutdown = false;
  #onShutdown: ((offset: MetadataOffset) => void) | undefined;
  #closed = false;

  constructor(
    ports: Pick<Ports, 'clock' | 'timers' | 'random'>,
    logger: Logger,
    link: ControllerLink,
    lease: Lease,
    of: {
      readonly clusterId: string;
      readonly brokerId: NodeId;
      /** Called for each attempt to register. */
      readonly facts: () => RegistrationFacts;
      readonly status: () => BrokerStatus;
      readonly events: RegistrationEvents;
    },
  ) {
    this.#ports = ports;
    this.#clock = ports.clock;
    this.#timers = ports.timers;
    this.#logger = logger;
    this.#link = link;
    this.#lease = lease;
    this.#clusterId = of.clusterId;
    this.#brokerId = of.brokerId;
    this.#facts = of.facts;
    this.#status = of.status;
    this.#events = of.events;
    this.#incarnationId = randomUuid(ports.random);
  }

  /** Undefined before the first registration and after a registration has become void. */
  get brokerEpoch(): BrokerEpoch | undefined {
    return this.#brokerEpoch;
  }

  /**
   * Registers and sends heartbeats until {@link close}.
   *
   * @throws RequestError when the cluster will never accept this broker: it belongs to another cluster, its version
   *   is not supported, or it may not be in its unit
   */
  async run(): Promise<void> {
    const backoff = new Backoff(this.#ports.random, { msMin: RETRY_MS_MIN, msMax: RETRY_MS_MAX });
    while (!this.#closed) {
      try {
        const controller = await this.#link.find();
        if (this.#closed) return;
        const brokerEpoch = this.#brokerEpoch ?? (await this.#register());
        if (this.#closed) return;
        await this.#beat(controller, brokerEpoch, backoff);
      } catch (error) {
        if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
        if (error instanceof RequestError && FINAL_CODES.includes(error.code)) throw error;
        if (!this.#closed) this.#logger.warn('registration with the controller failed', { err: error });
      }
      if (!this.#closed) await sleep(this.#timers, backoff.next());
    }
  }

  /** Sends a heartbeat at once, because a status that the controller waits for has changed. */
  statusChanged(): void {
    this.#session?.beat();
  }

  /**
   * Registers again with a new incarnation, because the facts have changed. The broker leads nothing until then. So this
   * does nothing while no controller answers, and the caller must try again.
   */
  renew(): void {
    if (this.#session?.isAnswered) this.#session.end('void');
  }

  /**
   * Requests a controlled shutdown. Resolves when other brokers lead all partitions, with a metadata offset that
   * includes the changes.
   */
  requestShutdown(): Promise<MetadataOffset> {
    this.#wantsShutdown = true;
    return new Promise((resolve) => {
      this.#onShutdown = resolve;
      this.#session?.beat();
    });
  }

  close(): void {
    this.#closed = true;
    this.#session?.end('lost');
  }

  async #register(): Promise<BrokerEpoch> {
    const { record, damaged } = this.#facts();
    const registration = RegisterBrokerRecord.create({ ...record, incarnationId: this.#incarnationId });
    const request = RegisterBrokerRequest.create({
      clusterId: this.#clusterId,
      registration,
      damaged,
      history: this.#link.history,
    });
    const response = await this.#link.call(ControllerService.registerBroker, request, REGISTER_TIMEOUT_MS);
    assert(response.brokerEpoch > 0, 'a registration has an epoch', { brokerEpoch: response.brokerEpoch });
    if (this.#closed) return response.brokerEpoch;
    this.#brokerEpoch = response.brokerEpoch;
    this.#logger.info('registered', { brokerEpoch: response.brokerEpoch, incarnationId: this.#incarnationId });
    this.#events.registered(response.brokerEpoch);
    return response.brokerEpoch;
  }

  async #beat(controller: ActiveController, brokerEpoch: BrokerEpoch, backoff: Backoff): Promise<void> {
    const end = await new Promise<SessionEnd>((resolve) => {
      this.#session = new HeartbeatSession({
        clock: this.#clock,
        timers: this.#timers,
        open: (events) =>
          this.#link
            .channel(controller.address, 'heartbeat', { isLean: true })
            .open(ControllerService.heartbeat, events),
        request: (beat) =>
          HeartbeatRequest.create({
            brokerId: this.#brokerId,
            brokerEpoch,
            ...beat,
            history: this.#link.history,
            wantsShutdown: this.#wantsShutdown,
            ...this.#status(),
          }),
        answered: (response, sentMs) => {
          backoff.reset();
          this.#link.found(controller);
          this.#answered(response, sentMs);
        },
        told: (response) => {
          this.#lease.told(response);
          if (response.visitsVoters) this.#link.visitAll();
          this.#events.told(response);
        },
        isReplaced: async () => {
          this.#link.lost(controller);
          return (await this.#link.find()).address !== controller.address;
        },
        ended: resolve,
      });
    });
    this.#session = undefined;
    this.#lease.disconnected();
    if (end === 'void') {
      this.#logger.warn('registration is void', { brokerEpoch });
      this.#brokerEpoch = undefined;
      this.#incarnationId = randomUuid(this.#ports.random);
      this.#lease.reset();
      this.#events.voided();
    } else {
      this.#link.lost(controller);
      // An outdated DNS answer may have led this channel to another node than the one that the search found.
      if (end === 'rejected') this.#link.drop(controller.address, 'heartbeat');
    }
  }

  #answered(response: HeartbeatResponse, sentMs: number): void {
    this.#lease.renewed({ ...response, sentMs, isSuspect: response.suspectIds.includes(this.#brokerId) });
    this.#events.committed(response.committedOffset);
    if (response.mayShutDown && this.#wantsShutdown) this.#onShutdown?.(response.committedOffset);
  }
}

/** `lost`: search for the controller. `refused`: the same, after an error in a response. `void`: register again. */
type SessionEnd = 'lost' | 'rejected' | 'void';

/** Returns the heartbeat interval for a session timeout; the maximum while the timeout is unknown. */
function heartbeatMs(sessionTimeoutMs: number | undefined): number {
  if (sessionTimeoutMs === undefined) return HEARTBEAT_MS_MAX;
  return Math.max(HEARTBEAT_MS_MIN, Math.min(HEARTBEAT_MS_MAX, sessionTimeoutMs / HEARTBEATS_PER_SESSION));
}

interface SessionContext {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly open: (events: RpcStreamEvents<HeartbeatResponse>) => RpcStream<HeartbeatRequest>;
  readonly request: (beat: Pick<HeartbeatRequest, 'sequence' | 'unanswered'>) => HeartbeatRequest;
  readonly answered: (response: HeartbeatResponse, sentMs: number) => void;
  readonly told: (response: HeartbeatResponse) => void;
  /** Searches for the active controller. Rejects when the broker closes. */
  readonly isReplaced: () => Promise<boolean>;
  readonly ended: (end: SessionEnd) => void;
}

/** Heartbeats to one controller over one stream. */
class HeartbeatSession {
  readonly #context: SessionContext;
  readonly #stream: RpcStream<HeartbeatRequest>;
  /** Send times of the heartbeats that are not answered yet. */
  readonly #sentMs = new Map<number, number>();
  readonly #sequences = new WrappingNumbers();
  #answeredMs: number;
  /** Intervals since the last response. A stall of this process is one interval, however long it takes. */
  #silentIntervals = 0;
  #isSearching = false;
  #sessionTimeoutMs: number | undefined;
  #timer: Timer | undefined;
  #ended = false;

  constructor(context: SessionContext) {
    this.#context = context;
    this.#answeredMs = context.clock.nowMs();
    this.#stream = context.open({
      onMessage: (response) => this.#onMessage(response),
      onReady: () => undefined,
      onClose: () => this.end('lost'),
    });
    this.#tick();
  }

  /** Whether a response has come in this interval or the one before it. A silent stream stays open for much longer. */
  get isAnswered(): boolean {
    return this.#silentIntervals <= 1;
  }

  beat(): void {
    if (this.#ended || !this.#stream.ready()) return;
    const sequence = this.#sequences.next(this.#sentMs);
    this.#sentMs.set(sequence, this.#context.clock.nowMs());
    this.#stream.send(this.#context.request({ sequence, unanswered: this.#isSearching }));
  }

  #tick(): void {
    this.beat();
    this.#timer = this.#context.timers.after(this.#intervalMs(), () => {
      // The next heartbeat does not wait for the poll, which takes seconds on an overloaded broker.
      this.#tick();
      // Read answers that arrived during a stall of this process first.
      this.#context.timers.afterPoll(() => this.#checkSilence());
    });
  }

  #checkSilence(): void {
    if (this.#sentMs.size > UNANSWERED_MAX) this.end('lost');
    if (this.#ended || this.#isSearching || ++this.#silentIntervals < SILENT_HEARTBEATS_MAX) return;
    const silentMs = this.#context.clock.nowMs() - this.#answeredMs;
    if (silentMs <= SILENT_HEARTBEATS_MAX * heartbeatMs(this.#sessionTimeoutMs)) return;
    this.#isSearching = true;
    // If only the responses are lost, the controller learns of it from this heartbeat.
    this.beat();
    this.#context.isReplaced().then(
      (isReplaced) => {
        this.#isSearching = false;
        if (isReplaced) this.end('lost');
      },
      () => this.end('lost'),
    );
  }

  #intervalMs(): number {
    const isFirst = this.#sessionTimeoutMs === undefined && this.#sentMs.size <= HEARTBEATS_PER_SESSION;
    return isFirst ? HEARTBEAT_MS_FIRST : heartbeatMs(this.#sessionTimeoutMs);
  }

  #onMessage(response: HeartbeatResponse): void {
    if (this.#ended) return;
    this.#answeredMs = this.#context.clock.nowMs();
    this.#silentIntervals = 0;
    const sentMs = this.#sentMs.get(response.sequence);
    // A response also stands for the heartbeats before it. Their sequences may be higher, because sequences wrap.
    for (const sequence of this.#sentMs.keys()) if (this.#sentMs.has(response.sequence)) this.#sentMs.delete(sequence);
    if (response.errorCode !== NO_ERROR) {
      const code = errorCodeFromNumber(response.errorCode);
      this.end(code === 'STALE_BROKER_EPOCH' || code === 'BROKER_ID_NOT_REGISTERED' ? 'void' : 'rejected');
      return;
    }
    this.#sessionTimeoutMs = response.sessionTimeoutMs;
    this.#context.told(response);
    if (sentMs !== undefined) this.#context.answered(response, sentMs);
  }

  end(end: SessionEnd): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#timer?.cancel();
    this.#stream.close();
    this.#context.ended(end);
  }
}
