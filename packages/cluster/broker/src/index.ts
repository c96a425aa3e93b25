export type { AuthenticationSettings, SaslConfig } from './authentication/authentication-settings.ts';
export type { AuthorizerSettings } from './authorization/policy.ts';
export { Broker } from './broker.ts';
export type { BrokerHealthFact } from './broker-health.ts';
export type { BrokerConfig, KafkaListenersConfig } from './config.ts';
export { type Replacement, replaceWhileStopped } from './directories/replace-while-stopped.ts';
export type { BrokerInspection, PartitionInspection } from './inspection.ts';
export type { KafkaCall, KafkaHandler, KafkaInterceptor } from './kafka/kafka-handler.ts';
export { start } from './start.ts';
