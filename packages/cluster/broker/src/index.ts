export type { AuthenticationSettings, SaslConfig } from './access/authentication/authentication-settings.ts';
export type { AuthorizerSettings } from './access/authorization/policy.ts';
export { Broker } from './broker.ts';
export type { BrokerConfig, KafkaListenersConfig } from './config.ts';
export type { KafkaCall, KafkaHandler, KafkaInterceptor } from './kafka/kafka-handler.ts';
export type { BrokerHealthFact } from './lifecycle/broker-health.ts';
export type { BrokerInspection, PartitionInspection } from './metrics/inspection.ts';
export { type Replacement, replaceWhileStopped } from './partitions/directories/replace-while-stopped.ts';
export { start } from './start.ts';
