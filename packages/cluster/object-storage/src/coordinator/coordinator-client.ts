import { type LeaderEpoch, type Offset, present, RequestError, RpcError, type UnaryMethod } from '@moldau/base';
import type { BrokerChannels, InternalTopic } from '@moldau/coordinators';
import {
  type HeadError,
  type HeadItem,
  type HeadsResponse,
  type SavedEnds,
  type SuspectsResponse,
  TierKeeperService,
  TierScrubService,
  type TierSuspect,
} from '@moldau/proto';
import { DamagedBlob } from '../formats/bucket.ts';
import { readCatalogPart } from '../formats/cluster-manifests.ts';
import { type Head, NEW_HEAD } from '../formats/partition-manifest.ts';
import { type KeeperContext, METADATA_WAIT_MS, storeAccess, WRITE_TIMEOUT_MS } from './coordinator-context.ts';
import type { HeadKey } from './coordinator-records.ts';
import { HEADS_PER_WRITE_MAX } from './coordinator-state.ts';

/** Longer than the keeper's own waits. */
const CALL_TIMEOUT_MS = METADATA_WAIT_MS + WRITE_TIMEOUT_MS + 1000;
/** A save may wait for another, and each makes four requests to the bucket or more. */
const SAVE_TIMEOUT_MS = 30_000;

type HeadAnswer =
  | { readonly head: Head; readonly saved: SavedEnds | undefined }
  | { readonly error: Exclude<HeadError, 'unspecified'> };

/** A place in `__tier_state`. */
interface Position {
  readonly epoch: LeaderEpoch;
  readonly offset: Offset;
}

/**
 * A head that was answered `at` is saved once `savedAt` reaches that, with the same epoch and `recoveryId`. In another
 * epoch an unsaved head may have gone back, and must be opened again.
 */
export interface HeadAnswers
  extends Pick<HeadsResponse, 'store' | 'generation' | 'secretId' | 'catalog' | 'recoveryId'> {
  readonly at: Position;
  readonly savedAt: Position | undefined;
  readonly answers: readonly HeadAnswer[];
}

/**
 * A broker's client of the keeper. The first call creates `__tier_state`. Calls are tried once, and throw a RequestError
 * when their outcome is unknown.
 */
export class Heads {
  readonly #context: KeeperContext;
  readonly #channels: BrokerChannels;
  readonly #topic: InternalTopic;
  #provenStore: string | undefined;

  constructor(context: KeeperContext, channels: BrokerChannels, topic: InternalTopic) {
    this.#context = context;
    this.#channels = channels;
    this.#topic = topic;
  }

  /** Returns the heads, and makes all commits on their way fail. A new head has the end -1. */
  open(items: readonly { readonly key: HeadKey; readonly leaderEpoch: LeaderEpoch }[]): Promise<HeadAnswers> {
    const sent = items.map(({ key, leaderEpoch }) => ({
      ...key,
      head: { ...NEW_HEAD, leaderEpoch },
      generation: undefined,
    }));
    return this.#send('openHeads', sent);
  }

  /** A head has the version that it replaces. `generation` is the lowest of its new objects. Without items it only asks. */
  commit(
    items: readonly { readonly key: HeadKey; readonly head: Head; readonly generation?: number | undefined }[],
  ): Promise<HeadAnswers> {
    const sent = items.map(({ key, head, generation }) => ({ ...key, head, generation }));
    return this.#send('commitHeads', sent);
  }

  /** Has a catalog saved now. The keeper may have changed, so only `savedAt` tells which heads it has. */
  async save(): Promise<HeadAnswers> {
    return toAnswers(await this.call(TierKeeperService.saveHeads, {}, SAVE_TIMEOUT_MS));
  }

  /** Reports damage, and returns where leaders should look for more; undefined if the keeper is of a version without a scrub. */
  async exchangeSuspects(found: readonly TierSuspect[]): Promise<SuspectsResponse | undefined> {
    const request = { metadataOffset: this.#topic.image.offset, found };
    try {
      return await this.call(TierScrubService.exchangeSuspects, request, CALL_TIMEOUT_MS);
    } catch (error) {
      const cause = error instanceof RequestError ? error.cause : undefined;
      if (cause instanceof RpcError && cause.code === 'unimplemented') return undefined;
      throw error;
    }
  }

  /**
   * Reads a catalog, once for each store. That proves that this broker has the keeper's bucket and secret.
   *
   * @throws RequestError, DamagedBlob, MissingSecret, ObjectStoreError
   */
  async prove({ store, catalog }: Pick<HeadAnswers, 'store' | 'catalog'>): Promise<void> {
    if (this.#provenStore === store) return;
    const access = storeAccess(this.#context, store);
    const read = async (name: string): Promise<unknown> =>
      readCatalogPart(access, name || (await this.save()).catalog, 0);
    try {
      await read(catalog);
    } catch (error) {
      if (!(error instanceof DamagedBlob)) throw error;
      // The next save may have deleted it.
      await read((await this.commit([])).catalog);
    }
    this.#provenStore = store;
  }

  async #send(method: 'openHeads' | 'commitHeads', all: readonly HeadItem[]): Promise<HeadAnswers> {
    const from = (at: number): Promise<HeadsResponse> => {
      const request = { metadataOffset: this.#topic.image.offset, items: all.slice(at, at + HEADS_PER_WRITE_MAX) };
      return this.call(TierKeeperService[method], request, CALL_TIMEOUT_MS);
    };
    let last = await from(0);
    const results = [...last.results];
    for (let at = HEADS_PER_WRITE_MAX; at < all.length; at += HEADS_PER_WRITE_MAX) {
      const next = await from(at);
      if (next.epoch !== last.epoch || next.recoveryId !== last.recoveryId)
        throw new RequestError('NOT_COORDINATOR', 'the keeper has changed during the request');
      results.push(...next.results);
      last = next;
    }
    return toAnswers({ ...last, results });
  }

  /** Calls the broker that is the keeper. */
  async call<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    timeoutMs: number,
  ): Promise<Response> {
    const { brokerId } = await this.#topic.coordinatorOf('');
    const channel = this.#channels.to(brokerId);
    if (channel === undefined) throw new RequestError('COORDINATOR_NOT_AVAILABLE', `broker ${brokerId} was removed`);
    try {
      return await channel.call(method, request, { timeoutMs });
    } catch (cause) {
      if (!(cause instanceof RpcError)) throw cause;
      const message = `the keeper on broker ${brokerId} did not answer (${cause.message})`;
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', message, { cause });
    }
  }
}

function toAnswers({ epoch, offset, savedOffset, results, ...terms }: HeadsResponse): HeadAnswers {
  const answers = results.map(({ error, head, saved }) =>
    error === 'unspecified' ? { head: present(head, 'the head of an answer'), saved } : { error },
  );
  const savedAt = savedOffset === undefined ? undefined : { epoch, offset: savedOffset };
  return { ...terms, at: { epoch, offset }, savedAt, answers };
}
