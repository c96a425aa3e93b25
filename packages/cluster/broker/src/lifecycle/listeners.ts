import { type RpcHandler, type RpcListener, unaryHandler } from '@moldau/base';
import { BrokerProducerService, CutBrokerService, PointBrokerService } from '@moldau/proto';
import { TrustedProxies } from '../access/authorization/trusted-proxies.ts';
import { backupHandlers } from '../grpc/backup-requests.ts';
import { brokerProduceHandler } from '../grpc/broker-produce.ts';
import { CallLogins } from '../grpc/call-logins.ts';
import { declarationHandlers } from '../grpc/declaration-requests.ts';
import { findJobHandler } from '../grpc/find-job.ts';
import { grpcHandlers } from '../grpc/handlers.ts';
import { jobHandlers } from '../grpc/job-requests.ts';
import { lagHandlers } from '../grpc/lag-requests.ts';
import { logDirHandlers } from '../grpc/log-dir-requests.ts';
import { mirrorGroupHandlers } from '../grpc/mirror-group-requests.ts';
import { queueHandlers } from '../grpc/queue-requests.ts';
import { replicaHandlers } from '../grpc/replica-requests.ts';
import { shareStartHandlers } from '../grpc/share-starts.ts';
import { shareHandler } from '../grpc/share-stream.ts';
import { trafficHandler } from '../grpc/traffic-requests.ts';
import { producerHandlers, transactionJoinHandler } from '../grpc/transaction-requests.ts';
import { KafkaCounters } from '../kafka/kafka-counters.ts';
import type { KafkaInterceptor } from '../kafka/kafka-handler.ts';
import type { KafkaListeners } from '../kafka/kafka-listeners.ts';
import { openKafkaListeners } from '../kafka/open-kafka-listeners.ts';
import { CutSteps } from '../requests/cuts/cut-steps.ts';
import type { Services } from '../requests/services.ts';
import type { BrokerParts } from './broker-parts.ts';
import type { DirectoryUpkeep } from './directory-upkeep.ts';
import { FirstRequests } from './first-requests.ts';

/** Time for responses that are already on their way when the broker stops. */
const LISTENER_GRACE_MS = 500;

/** The gRPC listener and the Kafka listeners of a broker. */
export class Listeners {
  readonly kafkaCounters: KafkaCounters = new KafkaCounters();
  readonly #parts: BrokerParts;
  #grpc: RpcListener | undefined;
  #kafka: KafkaListeners | undefined;
  #address = '';

  constructor(parts: BrokerParts) {
    this.#parts = parts;
  }

  /** The advertised gRPC address; empty before {@link open}. */
  get address(): string {
    return this.#address;
  }

  get kafkaListeners(): KafkaListeners['listeners'] {
    return this.#kafka?.listeners ?? [];
  }

  /** The address of the first Kafka listener; empty without one. */
  get kafkaAddress(): string {
    return this.kafkaListeners[0]?.address ?? '';
  }

  /** @throws ListenError */
  async open(services: Services, upkeep: DirectoryUpkeep): Promise<void> {
    const { audit, config, cordons, directories, logger, moves, ports, share } = this.#parts;
    const { listenAddress, listenerName = 'grpc', advertisedAddress, sasl, kafka } = config;
    const proxies = new TrustedProxies(config.authorizer?.trustedProxies ?? [], logger);
    const first = new FirstRequests(this.#parts, services.requests.isCurrent);
    const handlers = this.#handlers(services, upkeep).map((each) => proxies.withOrigin(first.grpc(each)));
    this.#grpc = await ports.rpc.listen({
      address: listenAddress,
      listener: listenerName,
      identity: () => ({
        clusterId: services.requests.image().clusterId || undefined,
        nodeId: services.requests.nodeId,
      }),
      authenticate: sasl && new CallLogins(services.authentication, sasl).authenticate,
      onDenied: ({ path, ...caller }) =>
        audit.record({ ...caller, action: path, outcome: 'denied', reason: 'is not a node' }),
      handlers: [...handlers, proxies.handler(services.authorizer)],
    });
    this.#address = advertisedAddress ?? this.#grpc.address;
    logger.info('listening', { address: this.#grpc.address, advertised: this.#address });
    if (kafka === undefined) return;
    const interceptor: KafkaInterceptor = (handler) => first.kafka(kafka.interceptor?.(handler) ?? handler);
    this.#kafka = await openKafkaListeners(ports, logger, { ...kafka, interceptor }, this.kafkaCounters, {
      ...services,
      directories,
      moves,
      cordons,
      share,
      coordinators: this.#parts.coordinators,
      disks: this.#parts.disks,
    });
  }

  async close(): Promise<void> {
    const grace = { graceMs: LISTENER_GRACE_MS };
    await Promise.all([this.#grpc?.close(grace), this.#kafka?.close(grace)]);
  }

  #handlers(services: Services, upkeep: DirectoryUpkeep): RpcHandler[] {
    const { coordinators, counters, ports, replicas, server, share, timeline } = this.#parts;
    const { authorizer } = services;
    const cutSteps = new CutSteps(services, coordinators);
    return [
      server.handler(),
      this.#parts.witness.handler(),
      ...this.#parts.recovery.handlers(),
      ...grpcHandlers(services, ports.timers),
      ...coordinators.handlers(),
      ...this.#parts.storageCoordination.handlers(),
      ...backupHandlers(services, services.storageClient),
      brokerProduceHandler(services),
      ...producerHandlers(BrokerProducerService, services),
      transactionJoinHandler(coordinators.transactions),
      unaryHandler(PointBrokerService.stepPoint, (request) => this.#parts.tiering.stepPoint(request)),
      unaryHandler(CutBrokerService.stepCut, (request) => cutSteps.step(request)),
      ...this.#parts.tiering.handlers(),
      ...lagHandlers(services, ports.timers),
      ...timeline.handlers(authorizer),
      ...this.#parts.problems.handlers(authorizer),
      trafficHandler(services, counters, () => replicas.topicCounters()),
      ...this.#parts.series.handlers(authorizer),
      shareHandler(services, share, ports.random),
      findJobHandler(services, share),
      ...shareStartHandlers(services, share),
      ...mirrorGroupHandlers({ requests: services.requests, coordinators, share }, authorizer),
      ...declarationHandlers(services, share),
      ...jobHandlers(services, share),
      ...queueHandlers(services, share, coordinators.shareStates, coordinators.groups),
      ...this.#parts.workReports.handlers(authorizer),
      ...replicaHandlers(services, share, (replica) => this.#parts.client.copyAnew(replica)),
      ...logDirHandlers(this.#parts, authorizer, (name) => upkeep.replace(name)),
    ];
  }
}
