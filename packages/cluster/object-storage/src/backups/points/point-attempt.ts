import { type NodeId, RequestError, RpcError, randomUuid } from '@moldau/base';
import type { BrokerChannels } from '@moldau/coordinators';
import { allPartitions, BACKUP_PASSES, type ClusterImage } from '@moldau/metadata';
import { PointBrokerService, PointStepRequest, type PointStepResponse } from '@moldau/proto';
import type { ActiveCoordinator } from '../../coordinator/coordinator-task.ts';
import {
  abandoned,
  checkLeaders,
  checkRestored,
  heldProducersOf,
  type PointContent,
  pointContent,
} from './point-content.ts';

/** Timeout of a call to a broker. It exceeds the broker's own waits. */
const CALL_TIMEOUT_MS = 4000;
/**
 * The fraction of `holdMs` within which a lenient attempt, which goes on without slow brokers, resumes transaction
 * commits. It is below 1, so that no broker's own timeout resumes them first.
 */
const HOLD_SHARE = 0.9;

export interface AttemptTerms {
  /**
   * Whether the attempt at a restore point leaves out unhealthy topics, and goes on without brokers that fail.
   * Otherwise the attempt is strict, and is abandoned in those cases.
   */
  readonly isLenient: boolean;
  /** The longest time for which a transaction's commit may be delayed. */
  readonly holdMs: number;
  /** The longest time for which one step waits for a broker. */
  readonly stepMs: number;
}

export type TimedContent = PointContent & { readonly timeMs: number };

type Answers = ReadonlyMap<NodeId, PointStepResponse>;

/**
 * One attempt at a restore point, in which the storage coordinator takes all brokers through the steps.
 *
 * Every attempt leaves a topic out after 10 s of a first copy, a recovery from the bucket or damage. Where a strict
 * attempt fails, a lenient one leaves out:
 *
 * - a topic without a leader, with a new one, or with one that cannot reach the start of its epoch;
 * - a topic whose upload fails again, or takes a minute;
 * - the topics that are not uploaded yet when DeleteRecords has waited 10 s;
 * - after 2 s, the topics that lack the marker of a commit;
 * - the topics that a hanging or slow broker leads;
 * - the topics with a transaction whose coordinator is missing, changes, or is on such a broker.
 */
export class PointAttempt {
  /**
   * How long this attempt paused the commits of transactions, until it resumed them or failed. Undefined if it has not
   * paused them.
   */
  heldMs: number | undefined;
  /** What the current step is waiting for, as a clause for users. */
  obstacle: string | undefined;
  readonly #coordinator: ActiveCoordinator;
  readonly #channels: BrokerChannels;
  readonly #terms: AttemptTerms;
  readonly #id: string;
  #brokers: readonly NodeId[] = [];
  /** The brokers that have failed in a lenient attempt, which goes on without them. */
  readonly #absent = new Set<NodeId>();

  constructor(coordinator: ActiveCoordinator, channels: BrokerChannels, terms: AttemptTerms) {
    this.#coordinator = coordinator;
    this.#channels = channels;
    this.#terms = terms;
    this.#id = randomUuid(coordinator.context.random);
  }

  /** @throws RequestError */
  async run(): Promise<TimedContent> {
    const { isLenient } = this.#terms;
    const check = isLenient ? checkRestored : checkLeaders;
    const first = await this.#coordinator.confirmedImage();
    check(first);
    this.#brokers = participantsOf(first);
    try {
      await this.#all({ step: 'prepare', metadataOffset: first.offset });
      // Read the metadata again, since leaders may have changed during a long preparation.
      const before = this.#coordinator.context.metadata.image();
      check(before);
      const timeMs = Math.floor(this.#coordinator.context.clock.wallMs());
      const { holds, releases } = await this.#mark();
      // Get metadata that the controller has confirmed as current. A leader that it still names cannot have been
      // replaced before that leader answered.
      const image = await this.#coordinator.confirmedImage();
      // Count a broker's transaction commits as paused only if the broker also answered the step that resumes them.
      const held = [...releases].map(([brokerId, { heldProducerIds }]) => ({
        coordinators: holds.get(brokerId)?.partitions ?? [],
        heldProducerIds,
      }));
      const heldProducers = heldProducersOf({ before, image }, held);
      if (heldProducers !== undefined && !isLenient) throw abandoned('a transaction coordinator has changed');
      const collected = await this.#all({ step: 'collect', metadataOffset: image.offset, heldProducers });
      const after = await this.#coordinator.confirmedImage();
      const answers = {
        isLenient,
        partitions: [...collected.values()].flatMap(({ partitions }) => partitions),
        unmarked: new Set([...holds.values()].flatMap(({ unmarkedTopics }) => unmarkedTopics)),
        absent: this.#absent,
      };
      return { ...pointContent({ before, image, after }, answers), timeMs };
    } finally {
      // Tell all brokers that the attempt is over, and ignore failures. A broker that this call does not reach ends the
      // attempt after a timeout.
      await Promise.allSettled(this.#brokers.map((brokerId) => this.#call(brokerId, { step: 'end' }, CALL_TIMEOUT_MS)));
    }
  }

  async #mark(): Promise<Record<'holds' | 'releases', Answers>> {
    const { clock } = this.#coordinator.context;
    const { holdMs, isLenient } = this.#terms;
    const beganMs = clock.nowMs();
    // In a lenient attempt each call gets half of the remaining time, so the other brokers can finish without a slow
    // one.
    const callMs = (): number =>
      isLenient ? Math.max(Math.ceil((beganMs + holdMs * HOLD_SHARE - clock.nowMs()) / 2), 1) : CALL_TIMEOUT_MS;
    try {
      const holds = await this.#all({ step: 'hold', holdMs }, callMs());
      for (const index of BACKUP_PASSES.keys()) await this.#all({ step: 'mark', index }, callMs());
      return { holds, releases: await this.#all({ step: 'release' }, callMs()) };
    } finally {
      this.heldMs = clock.nowMs() - beganMs;
    }
  }

  /**
   * Repeats a step on all brokers until none is waiting. Brokers that have finished the step are asked again too,
   * because a broker gives up the restore point if it hears nothing for a while.
   */
  async #all(request: Partial<PointStepRequest>, callMs = CALL_TIMEOUT_MS): Promise<Answers> {
    const { clock } = this.#coordinator.context;
    const endMs = clock.nowMs() + this.#terms.stepMs;
    const answers = new Map<NodeId, PointStepResponse>();
    const ask = async (brokerId: NodeId): Promise<boolean> => {
      const known = request.step === 'collect' ? (answers.get(brokerId)?.partitions ?? []) : [];
      const answer = await this.#call(brokerId, { index: known.length, ...request }, callMs);
      answers.set(brokerId, { ...answer, partitions: known.concat(answer.partitions) });
      if (answer.waitsFor !== '') {
        this.obstacle = `broker ${brokerId} waits for ${answer.waitsFor}`;
        if (clock.nowMs() < endMs) return false;
        throw abandoned(this.obstacle);
      }
      return !answer.hasMore;
    };
    const goOnWithout = (brokerId: NodeId, error: unknown): true => {
      if (!(this.#terms.isLenient && error instanceof RequestError)) throw error;
      this.#coordinator.context.logger.warn('a restore point goes on without a broker', { brokerId, err: error });
      this.#absent.add(brokerId);
      answers.delete(brokerId);
      return true;
    };
    const round = (): Promise<boolean[]> =>
      Promise.all(
        this.#brokers
          .filter((brokerId) => !this.#absent.has(brokerId))
          .map((brokerId) => ask(brokerId).catch((error: unknown) => goOnWithout(brokerId, error))),
      );
    while ((await round()).includes(false)) this.#coordinator.checkReady();
    this.obstacle = undefined;
    return answers;
  }

  async #call(brokerId: NodeId, fields: Partial<PointStepRequest>, timeoutMs: number): Promise<PointStepResponse> {
    const channel = this.#channels.to(brokerId);
    if (channel === undefined) throw abandoned(`broker ${brokerId} was removed`);
    const request = PointStepRequest.create({ ...fields, attempt: this.#id, isLenient: this.#terms.isLenient });
    try {
      return await channel.call(PointBrokerService.stepPoint, request, { timeoutMs });
    } catch (error) {
      if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
      throw abandoned(`broker ${brokerId} cannot take part: ${error.message}`);
    }
  }
}

/** A demoted broker may not answer. Like a fenced one, it has nothing to add if it leads nothing. */
function participantsOf(image: ClusterImage): NodeId[] {
  const leads = (brokerId: NodeId): boolean => [...allPartitions(image)].some(({ leader }) => leader === brokerId);
  return [...image.brokers.values()].flatMap(({ brokerId, fenced, demotion }) =>
    fenced || (demotion !== undefined && !leads(brokerId)) ? [] : brokerId,
  );
}
