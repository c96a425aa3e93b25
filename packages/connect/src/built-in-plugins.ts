import { byteArrayConverter } from './converters/plain.ts';
import type { Plugin } from './sdk/plugin.ts';

/** The converters, transforms and predicates that every worker has. They have the names of Kafka's classes. */
export const BUILT_IN_PLUGINS: readonly Plugin[] = [byteArrayConverter];
