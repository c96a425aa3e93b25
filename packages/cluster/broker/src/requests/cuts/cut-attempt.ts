import { type NodeId, type Random, RequestError, RpcError, randomUuid, type TopicId } from '@moldau/base';
import type { BrokerChannels } from '@moldau/coordinators';
import type { ClusterImage, TopicImage } from '@moldau/metadata';
import {
  ControllerService,
  CutBrokerService,
  type CutNotes,
  CutStepRequest,
  type CutStepResponse,
} from '@moldau/proto';
import { APPLY_WAIT_MS, askController, type ControllerAccess } from '../../controller-link/controller-requests.ts';
import type { RequestContext } from '../request-context.ts';
import { coordinatorTopics, isEmpty, type Noted, notedOf, type Selection } from './cut-content.ts';
import { cutFailure, MissingMarker } from './cut-failure.ts';
import { PREPARATION_WAIT_MS } from './cut-steps.ts';

/** It exceeds the waits of a broker. */
const CALL_TIMEOUT_MS = 3 * PREPARATION_WAIT_MS;

export interface CutParts extends ControllerAccess {
  readonly requests: RequestContext;
  readonly random: Random;
  readonly channels: BrokerChannels;
}

export interface ConfirmedNotes {
  readonly noted: Noted;
  /** Confirmed by the controller after all brokers have answered. */
  readonly image: ClusterImage;
}

/** Takes the leaders that some callers need through the steps of one cut, or of one check. */
export class CutAttempt {
  /** Before this time, one of the brokers would refuse another hold. */
  restEndMs: number = Number.NEGATIVE_INFINITY;
  /** How long commits were held; undefined if the attempt did not come that far. */
  heldMs: number | undefined;
  readonly #parts: CutParts;
  readonly #image: ClusterImage;
  readonly #id: string;
  readonly #selections: readonly Selection[];
  readonly #topicIds: readonly TopicId[];

  constructor(parts: CutParts, image: ClusterImage, selections: readonly Selection[]) {
    this.#parts = parts;
    this.#image = image;
    this.#id = randomUuid(parts.random);
    this.#selections = selections;
    const topics = new Set(selections.flatMap(({ read, described }) => [...read, ...described]));
    this.#topicIds = [...topics].map(({ topicId }) => topicId);
  }

  /** @throws RequestError or MissingMarker */
  async cut(holdMs: number): Promise<ConfirmedNotes> {
    if (this.#selections.every(isEmpty)) return await this.#confirmed([]);
    const brokers = this.#leadersWith(coordinatorTopics(this.#image));
    const prepared = await this.#all(brokers, { step: 'prepare', ...this.#subject }, CALL_TIMEOUT_MS);
    if (prepared.some(({ restMs }) => restMs > 0)) throw cutFailure('commits have just waited for another cut');
    try {
      await this.#holdAndMark(brokers, holdMs);
    } catch (error) {
      await this.#release(brokers);
      throw error;
    }
    const answers = (await this.#release(brokers)).map((outcome) => {
      if (outcome.status === 'fulfilled') return outcome.value;
      throw outcome.reason;
    });
    return await this.#confirmed(answers);
  }

  /** @throws RequestError */
  async check(): Promise<ConfirmedNotes> {
    const request = { step: 'check', ...this.#subject } as const;
    return await this.#confirmed(await this.#all(this.#leadersWith([]), request, CALL_TIMEOUT_MS));
  }

  async #holdAndMark(brokers: readonly NodeId[], holdMs: number): Promise<void> {
    const { clock } = this.#parts.requests;
    const beganMs = clock.nowMs();
    try {
      await this.#all(brokers, { step: 'hold', holdMs }, holdMs);
      await this.#all(brokers, { step: 'mark' }, holdMs);
    } finally {
      this.heldMs = clock.nowMs() - beganMs;
    }
  }

  /** Waits for all answers, since each tells of a rest. A broker that the call does not reach ends its hold by itself. */
  #release(brokers: readonly NodeId[]): Promise<PromiseSettledResult<CutStepResponse>[]> {
    return Promise.allSettled(brokers.map((brokerId) => this.#call(brokerId, { step: 'release' }, CALL_TIMEOUT_MS)));
  }

  get #subject(): Partial<CutStepRequest> {
    return { metadataOffset: this.#image.offset, topicIds: this.#topicIds };
  }

  #leadersWith(further: readonly TopicImage[]): NodeId[] {
    const topics = new Set([...further, ...this.#selections.flatMap(({ read }) => read)]);
    return [...new Set([...topics].flatMap(({ partitions }) => partitions.map(({ leader }) => leader)))];
  }

  async #confirmed(answers: readonly CutStepResponse[]): Promise<ConfirmedNotes> {
    const notes = answers.map((answer): CutNotes => {
      if (answer.notes !== undefined) return answer.notes;
      throw cutFailure('the brokers have needed longer than commits may wait');
    });
    const parts = this.#parts;
    try {
      const { metadataOffset } = await askController(parts, ControllerService.confirmMetadata, {}, CALL_TIMEOUT_MS);
      if (await parts.observer.awaitOffset(metadataOffset, APPLY_WAIT_MS))
        return { noted: notedOf(this.#topicIds, notes), image: parts.requests.image() };
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      throw cutFailure(`no active controller has confirmed the leaders (${error.code})`);
    }
    throw cutFailure(`the metadata of broker ${parts.requests.nodeId} is behind`);
  }

  #all(brokers: readonly NodeId[], fields: Partial<CutStepRequest>, timeoutMs: number): Promise<CutStepResponse[]> {
    return Promise.all(brokers.map((brokerId) => this.#call(brokerId, fields, timeoutMs)));
  }

  async #call(brokerId: NodeId, fields: Partial<CutStepRequest>, timeoutMs: number): Promise<CutStepResponse> {
    const channel = this.#parts.channels.to(brokerId);
    if (channel === undefined) throw cutFailure(`broker ${brokerId} cannot be reached`);
    const request = CutStepRequest.create({ ...fields, attempt: this.#id });
    const answer = await channel.call(CutBrokerService.stepCut, request, { timeoutMs }).catch((error: unknown) => {
      if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
      throw cutFailure(`broker ${brokerId} cannot take part: ${error.message}`);
    });
    this.restEndMs = Math.max(this.restEndMs, this.#parts.requests.clock.nowMs() + answer.restMs);
    if (answer.unmarkedTopic !== '') throw new MissingMarker(answer.unmarkedTopic);
    return answer;
  }
}
