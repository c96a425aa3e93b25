/** How the calls of `Admin` reach the brokers, and which of them may be repeated. */

import { type AbortSignalLike, RequestError, type RpcChannel, type UnaryMethod } from '@moldau/base';
import { ApiService, BackupApiService, QueueApiService } from '@moldau/proto';
import { MoldauError } from '../../core/base/errors.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { DescribedMetadata } from '../../core/cluster/described-metadata.ts';
import { type AdminOptions, callOptions } from './admin-options.ts';

/** Any broker has metadata and configs at hand. One that is frozen must not use up the time of the whole call. */
export const QUICK_ATTEMPT_MS = 1_500;

/**
 * After a success, a second attempt of these calls would be rejected. So they end with REQUEST_TIMED_OUT, and the caller
 * must check whether the change was made.
 */
const NOT_REPEATABLE: ReadonlySet<string> = new Set(
  [
    ApiService.createTopics,
    ApiService.deleteTopics,
    ApiService.createPartitions,
    ApiService.alterScramCredentials,
    ApiService.unregisterBroker,
    ApiService.resetStorage,
    ApiService.addVoter,
    ApiService.removeVoter,
    BackupApiService.deleteBackups,
    BackupApiService.forkTopic,
    BackupApiService.undeleteTopic,
    BackupApiService.purgeDeletedTopic,
  ].map(({ path }) => path),
);

/** These calls wait for uploads. A second attempt would only begin again. */
const SLOW: ReadonlySet<string> = new Set(
  [BackupApiService.createBackup, BackupApiService.forkTopic, BackupApiService.undeleteTopic].map(({ path }) => path),
);

/** A broker answers these from its copy of the metadata, and their requests cannot say how new that must be. */
const READS_OF_METADATA: ReadonlySet<string> = new Set(
  [
    ApiService.describeConfigs,
    QueueApiService.describeDeclarations,
    ApiService.describeAcls,
    ApiService.checkAccess,
    ApiService.describeTeams,
    ApiService.describeClientQuotas,
    ApiService.describeScramCredentials,
  ].map(({ path }) => path),
);

/** A request without the offset of the metadata, which the admin adds. */
export type Unversioned<Request> = Omit<Request, 'metadataOffset'>;

/** Sends a request to any broker, and tries others until the call times out. */
export function askAnyBroker<Request, Response>(
  source: ClientParts,
  method: UnaryMethod<Request, Response>,
  request: Request,
  options: AdminOptions,
  firstAttemptMs: number = Infinity,
): Promise<Response> {
  const { clock } = source.ports;
  const attempt = (channel: RpcChannel, limits: { timeoutMs: number; signal: AbortSignalLike }): Promise<Response> => {
    const minMetadataOffset = source.metadata.metadataOffset;
    if (minMetadataOffset <= 0 || !READS_OF_METADATA.has(method.path)) return channel.call(method, request, limits);
    const deadlineMs = clock.nowMs() + limits.timeoutMs;
    // The broker answers the first call when it has applied all that this client has changed or seen.
    return channel
      .call(ApiService.metadata, { topics: [], brokersOnly: true, minMetadataOffset }, limits)
      .then(() => channel.call(method, request, { ...limits, timeoutMs: Math.max(deadlineMs - clock.nowMs(), 1) }));
  };
  return source.calls.any(attempt, {
    ...callOptions(options),
    firstAttemptMs,
    isMadeOnce: NOT_REPEATABLE.has(method.path),
  });
}

/** Sends a change to any broker, and makes later calls of this client see it. */
export async function changeCluster<Request, Response extends { readonly metadataOffset: number }>(
  source: ClientParts,
  method: UnaryMethod<Request, Response>,
  request: Request,
  options: AdminOptions,
): Promise<Response> {
  const response = await askAnyBroker(source, method, request, options);
  source.metadata.saw(response.metadataOffset);
  return response;
}

/** Returns metadata that contains all earlier changes of this client. */
export async function askMetadata(
  source: ClientParts,
  wanted: { readonly topics: readonly string[]; readonly brokersOnly: boolean },
  options: AdminOptions,
  method: typeof ApiService.metadata = ApiService.metadata,
): Promise<DescribedMetadata> {
  const { metadata } = source;
  const response = await askAnyBroker(
    source,
    method,
    { ...wanted, minMetadataOffset: metadata.metadataOffset },
    options,
    QUICK_ATTEMPT_MS,
  );
  metadata.saw(response.metadataOffset);
  return response;
}

/** Sends a request for the storage coordinator through any broker. */
export async function askStorageCoordinator<Request, Response>(
  source: ClientParts,
  method: UnaryMethod<Request, Response>,
  request: NoInfer<Unversioned<Request>>,
  options: AdminOptions,
): Promise<Response> {
  const { clock } = source.ports;
  const { timeoutMs, signal } = callOptions(options);
  const startMs = clock.nowMs();
  const isSlow = SLOW.has(method.path);
  // Its one long attempt must not go to a demoted broker, which may be unable to pass it on.
  if (isSlow) source.calls.brokersAre((await askMetadata(source, { topics: [], brokersOnly: true }, options)).brokers);
  const sent = { ...request, metadataOffset: source.metadata.metadataOffset } as Request;
  return await source.calls.any((channel, limits) => channel.call(method, sent, limits).catch(throwFinal), {
    timeoutMs: Math.max(1, timeoutMs - Math.floor(clock.nowMs() - startMs)),
    signal,
    isMadeOnce: NOT_REPEATABLE.has(method.path),
    isSlow,
  });
}

/** Makes later calls see the metadata of a response, and returns its other fields. */
export function takeMetadataOffset<Response extends { readonly metadataOffset: number }>(
  source: ClientParts,
  { metadataOffset, ...rest }: Response,
): Unversioned<Response> {
  source.metadata.saw(metadataOffset);
  return rest;
}

/** The storage coordinator has applied all changes of this client before it answers. So a topic that it lacks is not worth a retry. */
function throwFinal(error: unknown): never {
  if (!(error instanceof RequestError) || error.code !== 'UNKNOWN_TOPIC_OR_PARTITION') throw error;
  throw new MoldauError(error.code, error.message, { retriable: false, cause: error });
}
