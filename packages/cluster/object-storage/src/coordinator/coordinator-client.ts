import { type LeaderEpoch, type Offset, present, RequestError, RpcError, type UnaryMethod } from '@moldau/base';
import type { BrokerChannels, InternalTopic } from '@moldau/coordinators';
import {
  type ManifestError,
  type ManifestItem,
  type ManifestsResponse,
  type SavedEnds,
  type SuspectsResponse,
  TierKeeperService,
  TierScrubService,
  type TierSuspect,
} from '@moldau/proto';
import { DamagedBlob } from '../formats/bucket.ts';
import { readClusterManifestPart } from '../formats/cluster-manifests.ts';
import { NEW_MANIFEST, type PartitionManifest } from '../formats/partition-manifest.ts';
import { type CoordinatorContext, folderAccess, METADATA_WAIT_MS, WRITE_TIMEOUT_MS } from './coordinator-context.ts';
import type { ManifestKey } from './coordinator-records.ts';
import { MANIFESTS_PER_WRITE_MAX } from './coordinator-state.ts';

/** Longer than the keeper's own waits. */
const CALL_TIMEOUT_MS = METADATA_WAIT_MS + WRITE_TIMEOUT_MS + 1000;
/** A save may wait for another, and each makes four requests to the bucket or more. */
const SAVE_TIMEOUT_MS = 30_000;

type ManifestAnswer =
  | { readonly manifest: PartitionManifest; readonly saved: SavedEnds | undefined }
  | { readonly error: Exclude<ManifestError, 'unspecified'> };

/** A place in `__tier_state`. */
interface Position {
  readonly epoch: LeaderEpoch;
  readonly offset: Offset;
}

/**
 * A head that was answered `at` is saved once `savedAt` reaches that, with the same epoch and `recoveryId`. In another
 * epoch an unsaved head may have gone back, and must be opened again.
 */
export interface ManifestAnswers
  extends Pick<ManifestsResponse, 'folder' | 'generation' | 'secretId' | 'clusterManifest' | 'recoveryId'> {
  readonly at: Position;
  readonly savedAt: Position | undefined;
  readonly answers: readonly ManifestAnswer[];
}

/**
 * A broker's client of the keeper. The first call creates `__tier_state`. Calls are tried once, and throw a RequestError
 * when their outcome is unknown.
 */
export class StorageCoordinatorClient {
  readonly #context: CoordinatorContext;
  readonly #channels: BrokerChannels;
  readonly #topic: InternalTopic;
  #provenFolder: string | undefined;

  constructor(context: CoordinatorContext, channels: BrokerChannels, topic: InternalTopic) {
    this.#context = context;
    this.#channels = channels;
    this.#topic = topic;
  }

  /** Returns the heads, and makes all commits on their way fail. A new head has the end -1. */
  open(items: readonly { readonly key: ManifestKey; readonly leaderEpoch: LeaderEpoch }[]): Promise<ManifestAnswers> {
    const sent = items.map(({ key, leaderEpoch }) => ({
      ...key,
      manifest: { ...NEW_MANIFEST, leaderEpoch },
      generation: undefined,
    }));
    return this.#send('openHeads', sent);
  }

  /** A head has the version that it replaces. `generation` is the lowest of its new objects. Without items it only asks. */
  commit(
    items: readonly {
      readonly key: ManifestKey;
      readonly manifest: PartitionManifest;
      readonly generation?: number | undefined;
    }[],
  ): Promise<ManifestAnswers> {
    const sent = items.map(({ key, manifest, generation }) => ({ ...key, manifest, generation }));
    return this.#send('commitHeads', sent);
  }

  /** Has a catalog saved now. The keeper may have changed, so only `savedAt` tells which heads it has. */
  async save(): Promise<ManifestAnswers> {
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
  async prove({ folder, clusterManifest }: Pick<ManifestAnswers, 'folder' | 'clusterManifest'>): Promise<void> {
    if (this.#provenFolder === folder) return;
    const access = folderAccess(this.#context, folder);
    const read = async (name: string): Promise<unknown> =>
      readClusterManifestPart(access, name || (await this.save()).clusterManifest, 0);
    try {
      await read(clusterManifest);
    } catch (error) {
      if (!(error instanceof DamagedBlob)) throw error;
      // The next save may have deleted it.
      await read((await this.commit([])).clusterManifest);
    }
    this.#provenFolder = folder;
  }

  async #send(method: 'openHeads' | 'commitHeads', all: readonly ManifestItem[]): Promise<ManifestAnswers> {
    const from = (at: number): Promise<ManifestsResponse> => {
      const request = { metadataOffset: this.#topic.image.offset, items: all.slice(at, at + MANIFESTS_PER_WRITE_MAX) };
      return this.call(TierKeeperService[method], request, CALL_TIMEOUT_MS);
    };
    let last = await from(0);
    const results = [...last.results];
    for (let at = MANIFESTS_PER_WRITE_MAX; at < all.length; at += MANIFESTS_PER_WRITE_MAX) {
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

function toAnswers({ epoch, offset, savedOffset, results, ...terms }: ManifestsResponse): ManifestAnswers {
  const answers = results.map(({ error, manifest, saved }) =>
    error === 'unspecified' ? { manifest: present(manifest, 'the head of an answer'), saved } : { error },
  );
  const savedAt = savedOffset === undefined ? undefined : { epoch, offset: savedOffset };
  return { ...terms, at: { epoch, offset }, savedAt, answers };
}
