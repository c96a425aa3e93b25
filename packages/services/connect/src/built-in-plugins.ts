import { jsonConverter } from './converters/json.ts';
import { PLAIN_CONVERTERS } from './converters/plain.ts';
import { REGISTRY_CONVERTERS } from './converters/registry/plugins.ts';
import { simpleHeaderConverter } from './converters/simple-header.ts';
import type { Plugin } from './sdk/plugin.ts';
import { FIELD_TRANSFORMS } from './transforms/fields.ts';
import { HEADER_TRANSFORMS } from './transforms/headers.ts';
import { PREDICATES, ROUTING_TRANSFORMS } from './transforms/routing.ts';
import { timestampConverter } from './transforms/timestamp-converter.ts';
import { VALUE_TRANSFORMS } from './transforms/values.ts';

/** The converters, transforms and predicates that every worker has. They have the names of the classes of Kafka and Confluent. */
export const BUILT_IN_PLUGINS: readonly Plugin[] = [
  jsonConverter,
  ...PLAIN_CONVERTERS,
  ...REGISTRY_CONVERTERS,
  simpleHeaderConverter,
  ...FIELD_TRANSFORMS,
  ...VALUE_TRANSFORMS,
  ...timestampConverter,
  ...HEADER_TRANSFORMS,
  ...ROUTING_TRANSFORMS,
  ...PREDICATES,
];
