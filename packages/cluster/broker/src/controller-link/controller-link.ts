import {
  Backoff,
  type ClusterId,
  type Logger,
  type NodeId,
  type Ports,
  RequestError,
  type RpcChannel,
  type RpcConnectOptions,
  RpcError,
  sleep,
  type UnaryMethod,
} from '@moldau/base';
import {
  briefHistoryOf,
  type ClusterImage,
  compareHistories,
  EMPTY_IMAGE,
  historyRefusal,
  RECOVERY_ADVICE,
} from '@moldau/metadata';
import { ControllerService, type DescribeQuorumResponse, MetadataHistory } from '@moldau/proto';

/** Long, because a second question would only wait behind the first. A silent node does not delay asking the others. */
const DESCRIBE_TIMEOUT_MS = 10_000;
const SEARCH_MS_MIN = 20;
const SEARCH_MS_MAX = 500;
/** Pause for a node that was slow twice in a row. It needs its processor for the election. */
const SLOW_NODE_REST_MS = 2_000;
const LONG_SEARCH_MS = 10_000;
const WARN_EVERY_MS = 60_000;
/** Maximum number of known addresses. Voters may change, but a quorum is small. */
const ADDRESSES_MAX = 32;

export interface ActiveController {
  readonly nodeId: NodeId;
  readonly address: string;
  readonly clusterId: ClusterId;
  /** See `DescribeQuorumResponse.isConverted`. */
  readonly isConverted: boolean;
}

/** Finds the active controller, and finds the new one after a change. */
export class ControllerLink {
  readonly #ports: Pick<Ports, 'clock' | 'rpc' | 'timers' | 'random' | 'stopProcess'>;
  readonly #logger: Logger;
  readonly #clientId: string;
  readonly #channels = new Map<string, RpcChannel>();
  /** By address: how long its last question took, and when it may get the next. */
  readonly #asked = new Map<string, { readonly tookMs: number; readonly dueMs: number }>();
  /** The addresses that refused the last question of this search, or knew no leader that the broker accepts. */
  readonly #leaderless = new Set<string>();
  /** The addresses of the voters in the last response that had any. */
  #voters: readonly string[];
  #addresses: readonly string[];
  #active: ActiveController | undefined;
  #search: PromiseWithResolvers<ActiveController> | undefined;
  #image: () => ClusterImage = () => EMPTY_IMAGE;
  #refusal: string | undefined;
  #searchStartMs = 0;
  #closed = false;

  constructor(
    ports: Pick<Ports, 'clock' | 'rpc' | 'timers' | 'random' | 'stopProcess'>,
    logger: Logger,
    of: { readonly bootstrap: readonly string[]; readonly clientId: string },
  ) {
    this.#ports = ports;
    this.#logger = logger;
    this.#addresses = of.bootstrap;
    this.#voters = of.bootstrap;
    this.#clientId = of.clientId;
  }

  /** The last known active controller. */
  get active(): ActiveController | undefined {
    return this.#active;
  }

  /** Why the broker refuses the quorum that it has found, while it has no other. */
  get refusal(): string | undefined {
    return this.#refusal;
  }

  /** Whether the broker refuses the quorum, or has searched for longer than an election takes. */
  get lacksQuorum(): boolean {
    const isLong = this.#search !== undefined && this.#ports.clock.nowMs() - this.#searchStartMs >= LONG_SEARCH_MS;
    return isLong || this.#refusal !== undefined;
  }

  /** Whether at least half of the voters lack a leader or refuse connections. A firewall may do that for live ones. */
  get seemsQuorumDown(): boolean {
    return 2 * this.#voters.filter((address) => this.#leaderless.has(address)).length >= this.#voters.length;
  }

  /** The history of the broker's metadata, for its requests. */
  get history(): MetadataHistory {
    return briefHistoryOf(this.#image());
  }

  /** From now on, only a controller that continues this metadata counts as active. */
  requireHistoryOf(image: () => ClusterImage): void {
    this.#image = image;
  }

  /** Addresses of all known quorum nodes, with the active controller first. */
  get addresses(): readonly string[] {
    const active = this.#active?.address;
    return active === undefined ? this.#addresses : [active, ...this.#addresses.filter((each) => each !== active)];
  }

  channel(address: string, purpose: string, options?: Pick<RpcConnectOptions, 'isLean'>): RpcChannel {
    const key = `${purpose} ${address}`;
    let channel = this.#channels.get(key);
    if (channel === undefined) {
      channel = this.#ports.rpc.connect(address, { purpose, clientId: this.#clientId, ...options });
      this.#channels.set(key, channel);
    }
    return channel;
  }

  /** Closes a channel that may have reached another node. The next one resolves the name again. */
  drop(address: string, purpose: string): void {
    const key = `${purpose} ${address}`;
    this.#channels.get(key)?.close();
    this.#channels.delete(key);
  }

  /** Asks all known nodes until one of them is the active controller. Rejects only when the link is closed. */
  find(): Promise<ActiveController> {
    if (this.#active !== undefined) return Promise.resolve(this.#active);
    if (this.#search !== undefined) return this.#search.promise;
    const search = Promise.withResolvers<ActiveController>();
    this.#search = search;
    this.#searchStartMs = this.#ports.clock.nowMs();
    this.#askAll(search).catch(search.reject);
    return search.promise;
  }

  /** Asks each known node once, which also shows it that this broker reaches it. */
  visitAll(): void {
    if (this.#closed) return;
    for (const address of this.#addresses) this.#askIfDue(address).catch(this.#ports.stopProcess);
  }

  /** Reports that a controller has answered as the active one. This ends a search. */
  found(controller: ActiveController): void {
    this.#active ??= controller;
    this.#refusal = undefined;
    this.#leaderless.clear();
    this.#search?.resolve(this.#active);
    this.#search = undefined;
  }

  /** Reports that a controller did not answer or is not active. The next call searches again. */
  lost(controller: ActiveController): void {
    if (this.#active?.address === controller.address) this.#active = undefined;
  }

  /**
   * Calls the active controller. If the node is no longer active, calls the next one.
   *
   * @param searchMs how long the call waits while no active controller is known
   * @throws RpcError when the outcome is unknown or the time is over; RequestError when the controller rejected
   */
  async call<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    timeoutMs: number,
    searchMs: number = timeoutMs,
  ): Promise<Response> {
    let isOver = false;
    const timer = this.#ports.timers.after(timeoutMs, () => {
      isOver = true;
    });
    const backoff = new Backoff(this.#ports.random, { msMin: SEARCH_MS_MIN, msMax: SEARCH_MS_MAX });
    try {
      for (;;) {
        const controller = await this.#within(searchMs, this.find());
        try {
          return await this.channel(controller.address, 'control').call(method, request, { timeoutMs });
        } catch (error) {
          if (isElsewhere(error) || error instanceof RpcError) this.lost(controller);
          // Retry only if the call certainly had no effect: the connection was refused, or the node was not active. The
          // caller decides about other errors.
          const isUntouched = isElsewhere(error) || (error instanceof RpcError && error.code === 'refused');
          if (!isUntouched || isOver || this.#closed) throw error;
        }
        await sleep(this.#ports.timers, backoff.next());
      }
    } finally {
      timer.cancel();
    }
  }

  close(): void {
    this.#closed = true;
    for (const channel of this.#channels.values()) channel.close();
    this.#channels.clear();
  }

  /** Each node has at most one open question, and its answer counts however late it is. */
  async #askAll(search: PromiseWithResolvers<ActiveController>): Promise<void> {
    const backoff = new Backoff(this.#ports.random, { msMin: SEARCH_MS_MIN, msMax: SEARCH_MS_MAX });
    let warnsAtMs = this.#searchStartMs + LONG_SEARCH_MS;
    while (this.#search === search) {
      if (this.#closed) throw new RpcError({ code: 'cancelled', message: 'the broker is closing' });
      if (this.#ports.clock.nowMs() >= warnsAtMs && this.#image().clusterId !== '') {
        warnsAtMs = this.#ports.clock.nowMs() + WARN_EVERY_MS;
        this.#logger.warn('no active controller', {
          controllers: this.#addresses,
          advice: this.#refusal ?? RECOVERY_ADVICE,
        });
      }
      this.visitAll();
      await sleep(this.#ports.timers, backoff.next());
    }
  }

  async #askIfDue(address: string): Promise<void> {
    const { clock } = this.#ports;
    const startMs = clock.nowMs();
    const last = this.#asked.get(address) ?? { tookMs: 0, dueMs: startMs };
    if (startMs < last.dueMs) return;
    this.#asked.set(address, { ...last, dueMs: Number.POSITIVE_INFINITY });
    const controller = await this.#ask(address);
    const tookMs = clock.nowMs() - startMs;
    const isSlow = Math.min(tookMs, last.tookMs) > SEARCH_MS_MAX;
    this.#asked.set(address, { tookMs, dueMs: clock.nowMs() + (isSlow ? SLOW_NODE_REST_MS : 0) });
    if (controller !== undefined) this.found(controller);
  }

  /**
   * Asks one node. It counts as active only if it says so about itself, since other nodes may have outdated
   * information.
   */
  async #ask(address: string): Promise<ActiveController | undefined> {
    let quorum: DescribeQuorumResponse;
    try {
      quorum = await this.channel(address, 'control').call(
        ControllerService.describeQuorum,
        {},
        { timeoutMs: DESCRIBE_TIMEOUT_MS },
      );
    } catch (error) {
      if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
      this.#logger.debug('quorum node does not answer', { address, err: error });
      this.#noteLeaderless(address, error.code === 'refused');
      return undefined;
    }
    for (const voter of quorum.voters) this.#remember(voter.address);
    const { nodeId, leaderId, clusterId, voters } = quorum;
    if (voters.length > 0) this.#voters = voters.map((voter) => voter.address);
    this.#noteLeaderless(address, leaderId < 0 || this.#refusal !== undefined);
    // An outdated DNS response has led to another node, and would hide this voter for as long as the connection lasts.
    if (voters.some((voter) => voter.address === address && voter.nodeId !== nodeId)) this.drop(address, 'control');
    return leaderId === nodeId && leaderId >= 0 && this.#accepts(address, quorum)
      ? { nodeId, address, clusterId, isConverted: quorum.isConverted }
      : undefined;
  }

  #noteLeaderless(address: string, isLeaderless: boolean): void {
    if (isLeaderless && this.#search !== undefined) this.#leaderless.add(address);
    else this.#leaderless.delete(address);
  }

  #accepts(address: string, { clusterId, epoch, commitOffset, history }: DescribeQuorumResponse): boolean {
    const broker = this.history;
    if (broker.clusterId === '') return true;
    const differs = history !== undefined && compareHistories(history, broker) === 'differs';
    if (clusterId === broker.clusterId && epoch >= broker.epoch && !differs) return true;
    // A controller that has just been deposed has a lower term, and its uncommitted end differs.
    const mayBeDeposed = clusterId === broker.clusterId && epoch < broker.epoch;
    const isCertain = differs && !mayBeDeposed;
    if (this.#search === undefined || !(isCertain || this.lacksQuorum)) return false;
    const quorum = history ?? MetadataHistory.create({ clusterId, epoch, offset: commitOffset });
    const reason = historyRefusal({ quorum, broker });
    if (this.#refusal === undefined) this.#logger.error('broker refuses the quorum', { address, reason });
    this.#refusal = reason;
    return false;
  }

  #remember(address: string): void {
    if (address === '' || this.#addresses.includes(address) || this.#addresses.length >= ADDRESSES_MAX) return;
    this.#addresses = [...this.#addresses, address];
  }

  #within<T>(timeoutMs: number, work: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const timer = this.#ports.timers.after(timeoutMs, () => {
        reject(new RpcError({ code: 'refused', message: `no active controller found within ${timeoutMs} ms` }));
      });
      work.then(resolve, reject).finally(() => timer.cancel());
    });
  }
}

/** The called node is not the active controller and did nothing. */
function isElsewhere(error: unknown): boolean {
  return error instanceof RequestError && error.code === 'NOT_CONTROLLER';
}
