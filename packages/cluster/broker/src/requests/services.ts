import type { Crypto } from '@moldau/base';
import type { BrokerChannels } from '@moldau/coordinators';
import type { StorageCoordinatorClient } from '@moldau/object-storage';
import type { AuditLog } from '../access/audit/audit-log.ts';
import type { Authentication } from '../access/authentication/authentication.ts';
import type { Caller } from '../access/authorization/access.ts';
import type { Authorizer } from '../access/authorization/authorizer.ts';
import type { UserCopyRights } from '../access/authorization/user-copy-rights.ts';
import type { ClientQuotaManager } from '../access/quotas/client-quota-manager.ts';
import type { ControllerLink } from '../controller-link/controller-link.ts';
import type { MetadataObserver } from '../controller-link/metadata-observer.ts';
import type { CutDriver } from './cuts/cut-driver.ts';
import type { Departures } from './departures.ts';
import type { Durations } from './durations.ts';
import type { ClientGroups } from './groups/client-groups.ts';
import type { InFlightBytes } from './limits/in-flight-bytes.ts';
import type { RequestContext } from './request-context.ts';
import type { ClientTransactions } from './transactions/client-transactions.ts';
import type { ProducerIds } from './transactions/producer-ids.ts';

/** The services behind the gRPC API and the Kafka API. */
export interface Services {
  readonly requests: RequestContext;
  readonly authentication: Authentication;
  readonly authorizer: Authorizer;
  readonly audit: AuditLog;
  readonly userCopyRights: UserCopyRights;
  /** Whether a listener takes teams from OAuth tokens. */
  readonly hasTokenTeams: boolean;
  readonly crypto: Crypto;
  readonly inFlight: InFlightBytes;
  /** How long batches that arrive by gRPC take. */
  readonly produceDurations: Durations;
  readonly quotas: ClientQuotaManager;
  readonly observer: MetadataObserver;
  readonly link: ControllerLink;
  readonly channels: BrokerChannels;
  readonly storageClient: StorageCoordinatorClient;
  readonly cuts: CutDriver;
  readonly departures: Departures;
  readonly producerIds: ProducerIds;
  readonly groups: GroupsOf;
  /** @throws RequestError as {@link Authorizer.admit} does */
  readonly transactions: (caller: Caller) => ClientTransactions;
}

/** Returns the groups for one request. @throws RequestError as {@link Authorizer.admit} does */
export type GroupsOf = (caller: Caller) => ClientGroups;
