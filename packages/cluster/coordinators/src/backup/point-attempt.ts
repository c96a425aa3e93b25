import { type NodeId, RequestError, RpcError, randomUuid, type TopicId } from '@moldau/base';
import { BACKUP_PASSES } from '@moldau/metadata';
import { PointBrokerService, type PointPartition, PointStepRequest, type PointStepResponse } from '@moldau/proto';
import type { BrokerChannels } from '../runtime/broker-channels.ts';
import type { ActiveKeeper } from '../tier/keeper-task.ts';
import { abandoned, checkLeaders, type PointContent, pointContent } from './point-content.ts';

/** Time for which a restore point waits for the uploads of a broker. */
const POINT_STEP_MS_MAX = 300_000;
/** Longer than a broker's own waits. */
const CALL_TIMEOUT_MS = 4000;

/** Takes all brokers through the steps of one restore point. */
export class PointAttempt {
  /** Monotonic time from the hold to its release or failure; undefined if it did not begin. */
  heldMs: number | undefined;
  /** What the current step waits for. */
  obstacle: string | undefined;
  readonly #keeper: ActiveKeeper;
  readonly #channels: BrokerChannels;
  readonly #id: string;
  #brokers: readonly NodeId[] = [];

  constructor(keeper: ActiveKeeper, channels: BrokerChannels) {
    this.#keeper = keeper;
    this.#channels = channels;
    this.#id = randomUuid(keeper.context.random);
  }

  /** @param offline topics to leave out @throws RequestError */
  async run(holdMs: number, offline: ReadonlySet<TopicId>): Promise<PointContent & { readonly timeMs: number }> {
    const first = await this.#keeper.confirmedImage();
    checkLeaders(first, offline);
    this.#brokers = [...first.brokers.values()].flatMap(({ brokerId, fenced }) => (fenced ? [] : brokerId));
    try {
      await this.#all({ step: 'prepare', metadataOffset: first.offset });
      // Leaders may change during a long preparation.
      const before = this.#keeper.context.metadata.image();
      checkLeaders(before, offline);
      const timeMs = Math.floor(this.#keeper.context.clock.wallMs());
      const coordinators = await this.#mark(holdMs);
      // A leader that this metadata still names was not deposed when it answered.
      const image = await this.#keeper.confirmedImage();
      const partitions = await this.#all({ step: 'collect', metadataOffset: image.offset });
      const after = await this.#keeper.confirmedImage();
      return { ...pointContent({ before, image, after }, { coordinators, partitions }, offline), timeMs };
    } finally {
      // A broker that this does not reach ends the attempt by itself.
      await Promise.allSettled(this.#brokers.map((brokerId) => this.#call(brokerId, { step: 'end' })));
    }
  }

  async #mark(holdMs: number): Promise<PointPartition[]> {
    const { clock } = this.#keeper.context;
    const beganMs = clock.nowMs();
    try {
      const coordinators = await this.#all({ step: 'hold', holdMs });
      for (const index of BACKUP_PASSES.keys()) await this.#all({ step: 'mark', index });
      await this.#all({ step: 'release' });
      return coordinators;
    } finally {
      this.heldMs = clock.nowMs() - beganMs;
    }
  }

  /** Asks all brokers until none waits. Those that are ready are asked too, or they would give up. */
  async #all(request: Partial<PointStepRequest>): Promise<PointPartition[]> {
    const { clock } = this.#keeper.context;
    const endMs = clock.nowMs() + POINT_STEP_MS_MAX;
    const found = new Map<NodeId, readonly PointPartition[]>();
    const ask = async (brokerId: NodeId): Promise<boolean> => {
      const known = request.step === 'collect' ? (found.get(brokerId) ?? []) : [];
      const { waitsFor, partitions, hasMore } = await this.#call(brokerId, { index: known.length, ...request });
      found.set(brokerId, known.concat(partitions));
      if (waitsFor === '') return !hasMore;
      this.obstacle = `broker ${brokerId} waits for ${waitsFor}`;
      if (clock.nowMs() < endMs) return false;
      throw abandoned(this.obstacle);
    };
    while ((await Promise.all(this.#brokers.map(ask))).includes(false)) this.#keeper.checkReady();
    this.obstacle = undefined;
    return [...found.values()].flat();
  }

  async #call(brokerId: NodeId, fields: Partial<PointStepRequest>): Promise<PointStepResponse> {
    const channel = this.#channels.to(brokerId);
    if (channel === undefined) throw abandoned(`broker ${brokerId} was removed`);
    const request = PointStepRequest.create({ ...fields, attempt: this.#id });
    try {
      return await channel.call(PointBrokerService.stepPoint, request, { timeoutMs: CALL_TIMEOUT_MS });
    } catch (error) {
      if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
      throw abandoned(`broker ${brokerId} cannot take part: ${error.message}`);
    }
  }
}
