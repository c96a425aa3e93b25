/** The admin's calls for the cluster as a whole: its brokers, its controllers and its feature levels. */

import { sleep, type UnaryMethod } from '@moldau/base';
import { ApiService, type QuorumReplica } from '@moldau/proto';
import { checkPartition } from '../../core/base/checks.ts';
import { errorFromCall, MoldauError } from '../../core/base/errors.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { clusterMetadata } from '../../core/cluster/described-metadata.ts';
import { askAnyBroker, askMetadata, changeCluster } from '../calls/admin-calls.ts';
import { type AdminOptions, type ChangeOptions, callOptions } from '../calls/admin-options.ts';
import type {
  ClusterDescription,
  FeaturesDescription,
  QuorumDescription,
  QuorumMember,
  StopAnswer,
  VoterIdentity,
} from '../calls/admin-types.ts';
import { askMayStop, waitUntilMayStop } from './may-stop.ts';

const STARTING_RETRY_MS = 200;

export async function describeCluster(source: ClientParts, options: AdminOptions): Promise<ClusterDescription> {
  const { clusterId, controllerId, brokers, restoreId, lacksTransactions, isUnconfirmed } = await askMetadata(
    source,
    { topics: [], brokersOnly: true },
    options,
    clusterMetadata,
  );
  return {
    clusterId,
    controllerId,
    ...(restoreId !== '' && { restoreId }),
    ...(lacksTransactions && { lacksTransactions }),
    ...(isUnconfirmed && { isUnconfirmed }),
    brokers: [...brokers].sort((left, right) => left.brokerId - right.brokerId),
  };
}

/** Sends a request to this broker. It is repeated only while the broker starts, and so does nothing. */
export async function askBroker<Request, Response>(
  source: ClientParts,
  brokerId: number,
  method: UnaryMethod<Request, Response>,
  request: Request,
  options: AdminOptions,
): Promise<Response> {
  const { brokers } = await describeCluster(source, callOptions(options));
  const broker = brokers.find((each) => each.brokerId === brokerId);
  if (broker === undefined) throw new MoldauError('INVALID_ARGUMENT', `there is no broker ${brokerId}`);
  const { timeoutMs, signal } = callOptions(options);
  const { clock, timers } = source.ports;
  const endMs = clock.nowMs() + timeoutMs;
  for (;;) {
    try {
      const limits = { timeoutMs: Math.max(1, Math.ceil(endMs - clock.nowMs())), ...(signal && { signal }) };
      return await source.connections.channel(broker.grpcAddress).call(method, request, limits);
    } catch (error) {
      const cause = errorFromCall(error);
      if (!(cause instanceof MoldauError) || cause.code !== 'NOT_LEADER_OR_FOLLOWER') throw cause;
      if (clock.nowMs() + STARTING_RETRY_MS >= endMs)
        throw new MoldauError('REQUEST_TIMED_OUT', `broker ${brokerId}: ${cause.message}`, { cause });
    }
    await sleep(timers, STARTING_RETRY_MS, signal);
  }
}

export async function unregisterBroker(source: ClientParts, brokerId: number, options: AdminOptions): Promise<void> {
  checkPartition('brokerId', brokerId);
  await changeCluster(source, ApiService.unregisterBroker, { brokerId, onlyIfEmpty: true }, options);
}

export async function mayStop(
  source: ClientParts,
  nodeId: number,
  options: ChangeOptions & { readonly wait?: boolean | undefined },
): Promise<StopAnswer> {
  checkPartition('nodeId', nodeId);
  const ask = options.wait === true ? waitUntilMayStop : askMayStop;
  return await ask(source, { nodeId, validateOnly: options.validateOnly ?? false }, callOptions(options));
}

export async function describeQuorum(source: ClientParts, options: AdminOptions): Promise<QuorumDescription> {
  const found = await askAnyBroker(source, ApiService.describeQuorum, {}, options);
  const { clusterId, leaderId, epoch } = found;
  return {
    clusterId,
    leaderId,
    epoch,
    commitOffset: BigInt(found.commitOffset),
    voters: found.voters.map(memberOf),
    observers: found.observers.map(memberOf),
  };
}

export async function addVoter(
  source: ClientParts,
  voter: VoterIdentity & { readonly address: string },
  options: AdminOptions,
): Promise<void> {
  await askAnyBroker(source, ApiService.addVoter, voter, options);
}

export async function removeVoter(
  source: ClientParts,
  voter: VoterIdentity & { readonly isReplaced?: boolean },
  options: AdminOptions,
): Promise<void> {
  await askAnyBroker(source, ApiService.removeVoter, { ...voter, isReplaced: voter.isReplaced ?? false }, options);
}

export async function describeFeatures(source: ClientParts, options: AdminOptions): Promise<FeaturesDescription> {
  return await askAnyBroker(source, ApiService.describeFeatures, {}, options);
}

export async function updateFeatures(
  source: ClientParts,
  name: string,
  level: number,
  options: ChangeOptions,
): Promise<void> {
  await changeCluster(
    source,
    ApiService.updateFeatures,
    { name, level, validateOnly: options.validateOnly ?? false },
    options,
  );
}

function memberOf({ nodeId, directoryId, address, logEndOffset, lastContactMs }: QuorumReplica): QuorumMember {
  return { nodeId, directoryId, address, logEndOffset: BigInt(logEndOffset), lastContactMs };
}
