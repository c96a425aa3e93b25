export { httpSink } from './http/http-sink.ts';
export { webhookSource } from './http/webhook-source.ts';
export { kafkaSource } from './kafka/kafka-source.ts';
export { mqttSink } from './mqtt/mqtt-sink.ts';
export { mqttSource } from './mqtt/mqtt-source.ts';
export { redisSink } from './redis/redis-sink.ts';
export { redisSource } from './redis/redis-source.ts';
export { s3Sink } from './s3/s3-sink.ts';
