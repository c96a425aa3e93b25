import type { RpcHandler, Timers } from '@moldau/base';
import type { Services } from '../requests/services.ts';
import { describeConfigsHandler } from './config-requests.ts';
import { fetchHandler } from './fetch-stream.ts';
import { findCoordinatorHandler } from './find-coordinator.ts';
import { forwardedHandlers } from './forwarded-requests.ts';
import { groupHandlers } from './group-requests.ts';
import { readKeysHandler } from './key-stream.ts';
import { markerHandler } from './marker-requests.ts';
import { metadataHandlers } from './metadata-requests.ts';
import { mirrorHandlers } from './mirror-requests.ts';
import { offsetHandlers } from './offset-requests.ts';
import { produceHandler } from './produce-stream.ts';
import { storageHandler } from './storage-requests.ts';
import { transactionHandlers } from './transaction-requests.ts';

/** All handlers of the gRPC API. */
export function grpcHandlers(services: Services, timers: Timers): RpcHandler[] {
  const { requests, groups } = services;
  return [
    produceHandler(services),
    fetchHandler(services),
    readKeysHandler(services),
    ...offsetHandlers(services, timers),
    markerHandler(requests),
    describeConfigsHandler(services),
    storageHandler(services),
    ...metadataHandlers(services),
    ...forwardedHandlers(services),
    findCoordinatorHandler(services),
    ...groupHandlers(groups),
    ...transactionHandlers(services),
    ...mirrorHandlers(services),
  ];
}
