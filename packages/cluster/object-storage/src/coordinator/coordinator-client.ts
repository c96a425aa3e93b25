import {
  type Denial,
  type LeaderEpoch,
  type Offset,
  present,
  RequestError,
  RpcError,
  type UnaryMethod,
} from '@moldau/base';
import type { BrokerChannels, InternalTopic } from '@moldau/coordinators';
import type { TopicImage } from '@moldau/metadata';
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
import { fullerFollowerDenials } from './fuller-followers.ts';

/**
 * Timeout of a call to the storage coordinator. It exceeds the coordinator's own waits for metadata and replication.
 */
const CALL_TIMEOUT_MS = METADATA_WAIT_MS + WRITE_TIMEOUT_MS + 1000;
/**
 * Timeout of a request to save the cluster manifest. A save may have to wait for another one, and each makes at least
 * four requests to the bucket.
 */
const SAVE_TIMEOUT_MS = 30_000;

type ManifestAnswer =
  | { readonly manifest: PartitionManifest; readonly saved: SavedEnds | undefined }
  | { readonly error: Exclude<ManifestError, 'unspecified'> };

/** A position in the log of `__tier_state`, the topic in which the storage coordinator keeps its state. */
interface Position {
  readonly epoch: LeaderEpoch;
  readonly offset: Offset;
}

/**
 * The storage coordinator's response to a request that opens or commits partition manifests.
 *
 * The coordinator has written the manifests to `__tier_state`, up to the position `at`. That does not put them into the
 * bucket yet. `savedAt` is the position up to which the coordinator has saved `__tier_state` in the bucket.
 *
 * So the manifests are in the bucket once a later response has a `savedAt` at or after this response's `at`. If a
 * response with another epoch or `recoveryId` comes first, the coordinator has changed or has reloaded its state. It
 * may have lost the manifests, so the caller must open them again.
 */
export interface ManifestAnswers
  extends Pick<ManifestsResponse, 'folder' | 'generation' | 'secretId' | 'clusterManifest' | 'recoveryId'> {
  readonly at: Position;
  readonly savedAt: Position | undefined;
  readonly answers: readonly ManifestAnswer[];
}

/**
 * The client through which a broker calls the storage coordinator. The first call creates `__tier_state`. A call is
 * tried once, and throws a RequestError if its outcome is unknown.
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

  /**
   * Fetches partition manifests from the storage coordinator for their leader. The coordinator gives each a new
   * version, so that any commit still in flight fails. If nothing was ever committed for a partition, its manifest has
   * the end offset -1.
   */
  open(items: readonly { readonly key: ManifestKey; readonly leaderEpoch: LeaderEpoch }[]): Promise<ManifestAnswers> {
    const sent = items.map(({ key, leaderEpoch }) => ({
      ...key,
      manifest: { ...NEW_MANIFEST, leaderEpoch },
      generation: undefined,
    }));
    return this.#send('openHeads', sent);
  }

  /**
   * Commits new partition manifests. Each new manifest must carry the version of the manifest that it replaces.
   * `generation` is the lowest generation among the objects that the new manifest adds. A call without items only
   * fetches the coordinator's current state.
   */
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

  /**
   * Asks the storage coordinator to save the cluster manifest now. Another broker may have become the coordinator, so
   * only `savedAt` in the response tells which partition manifests were saved.
   */
  async save(): Promise<ManifestAnswers> {
    return toAnswers(await this.call(TierKeeperService.saveHeads, {}, SAVE_TIMEOUT_MS));
  }

  /**
   * Reports damaged ranges to the storage coordinator, and returns the ranges that leaders should check.
   */
  exchangeSuspects(found: readonly TierSuspect[]): Promise<SuspectsResponse> {
    const request = { metadataOffset: this.#topic.image.offset, found };
    return this.call(TierScrubService.exchangeSuspects, request, CALL_TIMEOUT_MS);
  }

  /**
   * Proves that this broker uses the same bucket and secret as the storage coordinator, by reading a cluster manifest.
   * It does so once for each cluster folder.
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
      // A newer save may have deleted that cluster manifest, so try the current one.
      await read((await this.commit([])).clusterManifest);
    }
    this.#provenFolder = folder;
  }

  /** See {@link fullerFollowerDenials}. It asks the leaders, so it works without the coordinator and the bucket. */
  fullerFollowerDenials(topics: readonly TopicImage[]): Promise<Map<string, Denial>> {
    return fullerFollowerDenials(this.#channels, topics);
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
        throw new RequestError('NOT_COORDINATOR', 'the storage coordinator changed during the request; try again');
      results.push(...next.results);
      last = next;
    }
    return toAnswers({ ...last, results });
  }

  /** Calls the broker that currently is the storage coordinator. */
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
      const message = `the storage coordinator on broker ${brokerId} did not answer (${cause.message})`;
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', message, { cause });
    }
  }
}

function toAnswers({ epoch, offset, savedOffset, results, ...terms }: ManifestsResponse): ManifestAnswers {
  const answers = results.map(({ error, manifest, saved }) =>
    error === 'unspecified' ? { manifest: present(manifest, 'the manifest of an answer'), saved } : { error },
  );
  const savedAt = savedOffset === undefined ? undefined : { epoch, offset: savedOffset };
  return { ...terms, at: { epoch, offset }, savedAt, answers };
}
