import type { AuditLog } from '../audit/audit-log.ts';
import type { Authorizer } from '../authorization/authorizer.ts';
import type { ControllerLink } from '../controller-link/controller-link.ts';
import type { MetadataObserver } from '../controller-link/metadata-observer.ts';
import type { GroupCoordinator } from '../groups/group-coordinator.ts';
import type { ClientQuotaManager } from '../quotas/client-quota-manager.ts';
import type { TransactionCoordinator } from '../transactions/transaction-coordinator.ts';
import type { InFlightBytes } from './in-flight-bytes.ts';
import type { ProducerIds } from './producer-ids.ts';
import type { RequestContext } from './request-context.ts';

/** The services behind the gRPC API and the Kafka API. */
export interface Services {
  readonly requests: RequestContext;
  readonly authorizer: Authorizer;
  readonly audit: AuditLog;
  readonly inFlight: InFlightBytes;
  readonly quotas: ClientQuotaManager;
  readonly observer: MetadataObserver;
  readonly link: ControllerLink;
  readonly producerIds: ProducerIds;
  readonly groups: GroupCoordinator;
  readonly transactions: TransactionCoordinator;
}
