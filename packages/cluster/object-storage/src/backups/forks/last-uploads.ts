import { Backoff, type NodeId, RpcError, sleep, type UnaryMethod } from '@moldau/base';
import type { BrokerChannels } from '@moldau/coordinators';
import type { TopicImage } from '@moldau/metadata';
import { type LeaderEnd, TierUploadsService, UploadNowRequest } from '@moldau/proto';
import { manifestName } from '../../coordinator/coordinator-records.ts';
import { tieredTopics } from '../../coordinator/coordinator-state.ts';
import type { ActiveCoordinator } from '../../coordinator/coordinator-task.ts';
import type { Look } from './open-transactions.ts';

/** How long the fork or deletion of a topic waits for the topic's last records to reach the bucket. */
export const LAST_UPLOAD_MS_MAX = 7000;
/** Timeout of a call to a leader. It exceeds the leader's own wait for transaction markers. */
const LEADER_TIMEOUT_MS = 2000;
const POLL = { msMin: 20, msMax: 500 };

export interface Uploaded extends Look {
  /**
   * The topics whose records are all in the bucket, as the metadata shows them with the leader epochs in which their
   * leaders confirmed that.
   */
  readonly whole: readonly TopicImage[];
  /** For each topic that is not fully uploaded, by tier id, why the bucket lacks some of its records. */
  readonly lacks: ReadonlyMap<string, string>;
  /** The tier ids of the fully uploaded topics that have an open transaction. */
  readonly undecided: ReadonlySet<string>;
}

/** The storage coordinator's calls to the leaders of topics that are being forked or deleted. */
export class LastUploads {
  readonly #coordinator: ActiveCoordinator;
  readonly #channels: BrokerChannels;

  constructor(coordinator: ActiveCoordinator, channels: BrokerChannels) {
    this.#coordinator = coordinator;
    this.#channels = channels;
  }

  /**
   * Waits until the bucket has all records that the leaders had when this was called, or until the deadline.
   *
   * @throws RequestError
   */
  async reach(request: Partial<UploadNowRequest>, deadlineMs: number): Promise<Uploaded> {
    const { clock, random, timers } = this.#coordinator.context;
    const backoff = new Backoff(random, POLL);
    const targets = new Map<string, LeaderEnd>();
    const first = UploadNowRequest.create(request);
    for (let next = first; ; next = { ...first, awaitsMarkers: false }) {
      for (const { ends } of await this.#callLeaders(TierUploadsService.uploadNow, next)) {
        for (const answer of ends) {
          const known = targets.get(manifestName(answer));
          if (known === undefined || known.leaderEpoch < answer.leaderEpoch) targets.set(manifestName(answer), answer);
          else if (known.leaderEpoch === answer.leaderEpoch)
            targets.set(
              manifestName(answer),
              known.end === undefined ? answer : { ...known, obstacle: answer.obstacle },
            );
        }
      }
      if (this.#compare(first.tierIds, targets).lacks.size > 0) await sleep(timers, backoff.next());
      const uploaded = this.#compare(first.tierIds, targets);
      if (uploaded.lacks.size === 0 || clock.nowMs() >= deadlineMs) return uploaded;
    }
  }

  /**
   * Lets the topics' partitions accept batches again after their deletion has failed. A leader that this call does not
   * reach asks for a new leader epoch after a timeout.
   */
  async reopen(tierIds: readonly string[], closureId: number): Promise<void> {
    await this.#callLeaders(TierUploadsService.reopen, { tierIds, closureId });
  }

  #compare(tierIds: readonly string[], targets: ReadonlyMap<string, LeaderEnd>): Uploaded {
    this.#coordinator.checkReady();
    const topics = this.#topics(tierIds);
    const lacks = new Map<string, string>();
    for (const { tierId, partitions } of topics) {
      for (const { partition, leaderEpoch } of partitions.toReversed()) {
        const name = manifestName({ tierId, partition });
        const [target, manifest] = [targets.get(name), this.#coordinator.state.manifests.get(name)?.manifest];
        if (target?.leaderEpoch !== leaderEpoch) lacks.set(tierId, `partition ${partition} has no leader that answers`);
        else if ((manifest?.end ?? -1) < (target.end ?? Infinity))
          lacks.set(tierId, `the bucket lacks the last records of partition ${partition} (${target.obstacle})`);
      }
    }
    const ends = [...targets.values()].filter(
      ({ tierId, openProducerIds }) => !lacks.has(tierId) && openProducerIds.length > 0,
    );
    const open = ends.flatMap((end) =>
      end.openProducerIds.map((id) => [`${manifestName(end)}/${end.leaderEpoch}/${id}`, id] as const),
    );
    return {
      whole: topics.filter(({ tierId }) => !lacks.has(tierId)),
      lacks,
      undecided: new Set(ends.map(({ tierId }) => tierId)),
      open: new Map(open),
    };
  }

  async #callLeaders<Request extends { readonly tierIds: readonly string[] }, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
  ): Promise<Response[]> {
    const leaders = this.#topics(request.tierIds).flatMap(({ partitions }) => partitions.map(({ leader }) => leader));
    const call = async (brokerId: NodeId): Promise<Response[]> => {
      try {
        const channel = this.#channels.to(brokerId);
        return channel === undefined ? [] : [await channel.call(method, request, { timeoutMs: LEADER_TIMEOUT_MS })];
      } catch (err) {
        if (!(err instanceof RpcError)) throw err;
        this.#coordinator.context.logger.debug('a partition leader does not answer the storage coordinator', {
          peerId: brokerId,
          err,
        });
        return [];
      }
    };
    return (await Promise.all([...new Set(leaders)].map(call))).flat();
  }

  #topics(tierIds: readonly string[]): TopicImage[] {
    const topics = tieredTopics(this.#coordinator.context.metadata.image());
    return tierIds.flatMap((tierId) => topics.get(tierId) ?? []);
  }
}
