import { type NodeId, type Ports, RequestError, type RpcChannel, RpcError, type UnaryMethod } from '@moldau/base';
import { BrokerChannels } from '@moldau/coordinators';
import type { ClusterImage, LoadMeter, Timeline } from '@moldau/metadata';
import {
  type ClockReading,
  type ClusterProblem,
  ControllerService,
  type DescribeQuorumResponse,
  type EventCursor,
  type ProblemStart,
  type SilentNode,
  TimelineService,
} from '@moldau/proto';
import type { ControllerLink } from '../broker-view.ts';

/** Timeout of one call. A node that does not answer delays the client's response by this time. */
const CALL_TIMEOUT_MS = 1_000;
/**
 * Upper limit for the timeout of a call to another node. The timeout grows while this broker is overloaded, but stays
 * below the client's.
 */
const CALL_TIMEOUT_MS_MAX = 4_000;
/** Maximum number of pages of events that are read from one node at a time. That is more than a timeline can hold. */
const CALLS_MAX = 1_000;

type QueryPorts = Pick<Ports, 'rpc' | 'clock' | 'logger' | 'stopProcess'>;

/** Why a node has not answered. */
export interface Silence extends SilentNode {
  /** Whether the call has waited for its whole timeout. */
  readonly hasTimedOut?: boolean;
}

/** What the controller at an address says about its quorum. */
export interface QuorumView {
  readonly address: string;
  /** Undefined if it has not answered. */
  readonly quorum: DescribeQuorumResponse | undefined;
}

export interface VoterAnswers {
  /** Undefined if no active controller has answered. */
  readonly quorum: DescribeQuorumResponse | undefined;
  readonly problems: readonly ClusterProblem[];
  readonly notes: readonly ClusterProblem[];
  readonly clocks: readonly ClockReading[];
  readonly silences: readonly Silence[];
}

/**
 * Fetches events and problems from the other nodes whenever a client asks for them. The response is then up to date
 * even if the controllers have no quorum.
 */
export class NodeQueries {
  readonly #nodeId: NodeId;
  readonly #timeline: Timeline;
  readonly #load: LoadMeter;
  readonly #link: ControllerLink;
  readonly #image: () => ClusterImage;
  readonly #channels: BrokerChannels;
  /** How far the events of each broker have been read. The key -1 stands for the active controller. */
  readonly #cursors = new Map<NodeId, EventCursor | undefined>();
  /**
   * The problems that each broker reported about itself with its latest events. The key -1 stands for the active
   * controller.
   */
  readonly #problems = new Map<NodeId, readonly ClusterProblem[]>();
  #running: Promise<readonly Silence[]> | undefined;
  #isClosed = false;

  constructor(
    ports: QueryPorts,
    nodeId: NodeId,
    parts: {
      readonly timeline: Timeline;
      readonly link: ControllerLink;
      readonly image: () => ClusterImage;
      readonly load: LoadMeter;
    },
  ) {
    this.#nodeId = nodeId;
    this.#timeline = parts.timeline;
    this.#load = parts.load;
    this.#link = parts.link;
    this.#image = parts.image;
    this.#channels = new BrokerChannels(ports, { purpose: 'timeline', clientId: `broker-${nodeId}` }, (id) => {
      const broker = parts.image().brokers.get(id);
      return this.#isClosed || broker?.fenced !== false ? undefined : broker.grpcAddress;
    });
  }

  /**
   * Fetches the new events of all nodes, and returns the nodes that did not answer. Concurrent callers share the calls.
   */
  fetchEvents(): Promise<readonly Silence[]> {
    this.#running ??= this.#fetchEvents().finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  /** The problems that the other nodes reported about themselves in the latest {@link fetchEvents}. */
  get problems(): readonly ClusterProblem[] {
    return [...this.#problems.values()].flat();
  }

  /** Returns when each problem began, as far as the active controller knows. */
  async problemStarts(): Promise<{ readonly starts: readonly ProblemStart[]; readonly silence: Silence | undefined }> {
    let starts: readonly ProblemStart[] = [];
    const silence = await this.#askController(async (channel) => {
      ({ starts } = await channel.call(TimelineService.listProblemStarts, {}, { timeoutMs: this.#timeoutMs() }));
    });
    return { starts, silence };
  }

  /** Calls the other brokers. A fenced one serves nothing, and is left out. */
  async askBrokers<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
  ): Promise<{ readonly responses: readonly Response[]; readonly silences: readonly Silence[] }> {
    const responses: Response[] = [];
    const ask = async (channel: RpcChannel, index: number): Promise<void> => {
      responses[index] = await channel.call(method, request, { timeoutMs: this.#timeoutMs() });
    };
    const silences = await Promise.all(
      [...this.#image().brokers.keys()].map(async (nodeId, index) => {
        const channel = nodeId === this.#nodeId ? undefined : this.#channels.to(nodeId);
        return channel && (await silenceOf({ nodeId, isController: false }, ask(channel, index)));
      }),
    );
    return {
      responses: responses.filter((each) => each !== undefined),
      silences: silences.filter((each) => each !== undefined),
    };
  }

  /** Returns the state of the controller quorum, and the problems that its voters report about themselves. */
  async askVoters(): Promise<VoterAnswers> {
    const limits = { timeoutMs: this.#timeoutMs() };
    const problems: ClusterProblem[] = [];
    const notes: ClusterProblem[] = [];
    const clocks: ClockReading[] = [];
    let silences: readonly Silence[] = [];
    let quorum: DescribeQuorumResponse | undefined;
    const ask = async (address: string): Promise<void> => {
      const channel = this.#link.channel(address, 'timeline');
      const found = await channel.call(TimelineService.readFindings, { groupId: '' }, limits);
      problems.push(...found.problems);
      notes.push(...found.notes);
      if (found.clock !== undefined) clocks.push(found.clock);
    };
    // The voters may know why none of them is active. That is reported already, so their silence adds nothing.
    if (this.#link.active === undefined && !this.#isClosed) {
      await Promise.all(this.#link.addresses.map((each) => silenceOf({ nodeId: -1, isController: true }, ask(each))));
      return { quorum, problems, notes, clocks, silences };
    }
    await this.#askController(async (channel) => {
      quorum = await channel.call(ControllerService.describeQuorum, {}, limits);
      const voters = this.#isClosed ? [] : quorum.voters;
      const asked = voters.map(({ nodeId, address }) => silenceOf({ nodeId, isController: true }, ask(address)));
      silences = (await Promise.all(asked)).filter((each) => each !== undefined);
      // The newer contacts tell a voter that has just stopped from one that only this broker cannot reach.
      if (silences.length > 0 && !this.#isClosed)
        quorum = await channel.call(ControllerService.describeQuorum, {}, limits);
    });
    return { quorum, problems, notes, clocks, silences };
  }

  /** Asks each known controller, unless one is active. */
  async quorumViews(): Promise<readonly QuorumView[]> {
    if (this.#link.active !== undefined || this.#isClosed) return [];
    const limits = { timeoutMs: this.#timeoutMs() };
    return await Promise.all(
      this.#link.addresses.map(async (address) => {
        let quorum: DescribeQuorumResponse | undefined;
        const ask = async (): Promise<void> => {
          quorum = await this.#link.channel(address, 'timeline').call(ControllerService.describeQuorum, {}, limits);
        };
        await silenceOf({ nodeId: -1, isController: true }, ask());
        return { address, quorum };
      }),
    );
  }

  close(): void {
    this.#isClosed = true;
    this.#channels.close();
  }

  #timeoutMs(): number {
    return Math.min(CALL_TIMEOUT_MS + this.#load.patienceMs, CALL_TIMEOUT_MS_MAX);
  }

  async #fetchEvents(): Promise<readonly Silence[]> {
    this.#problems.clear();
    const others = [...this.#image().brokers.keys()].filter((id) => id !== this.#nodeId);
    const ofBrokers = others
      .sort((left, right) => left - right)
      .map(async (nodeId) => {
        const channel = this.#channels.to(nodeId);
        if (channel === undefined) return { nodeId, isController: false, reason: 'it is fenced' };
        return await silenceOf({ nodeId, isController: false }, this.#read(channel, nodeId));
      });
    const silences = await Promise.all([this.#askController((channel) => this.#read(channel, -1)), ...ofBrokers]);
    return silences.filter((each) => each !== undefined);
  }

  async #read(channel: RpcChannel, key: NodeId): Promise<void> {
    for (let calls = 0; calls < CALLS_MAX; calls++) {
      const request = { after: this.#cursors.get(key), ownOnly: key >= 0, waitMs: 0 };
      const { copies, next, hasMore, problems } = await channel.call(TimelineService.readEvents, request, {
        timeoutMs: this.#timeoutMs(),
      });
      this.#cursors.set(key, next);
      this.#problems.set(key, problems);
      if (copies !== undefined) this.#timeline.merge(copies, next?.run ?? '');
      if (!hasMore) return;
    }
  }

  async #askController(ask: (channel: RpcChannel) => Promise<void>): Promise<Silence | undefined> {
    const { active } = this.#link;
    if (active === undefined || this.#isClosed)
      return { nodeId: -1, isController: true, reason: 'no active controller is known' };
    return await silenceOf(
      { nodeId: active.nodeId, isController: true },
      ask(this.#link.channel(active.address, 'timeline')),
    );
  }
}

async function silenceOf(node: Omit<SilentNode, 'reason'>, asking: Promise<void>): Promise<Silence | undefined> {
  try {
    await asking;
    return undefined;
  } catch (error) {
    if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
    return {
      ...node,
      hasTimedOut: error.code === 'deadline',
      reason: `it does not answer (${error.code})`,
    };
  }
}
