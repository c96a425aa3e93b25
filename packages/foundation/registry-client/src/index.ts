export * from './api-types.ts';
export { contextOf, DEFAULT_CONTEXT, qualified, split } from './contexts.ts';
export {
  type Framed,
  frame,
  guidText,
  readMessageIndexes,
  SCHEMA_ID_HEADERS,
  unframe,
  unframeGuid,
} from './framing.ts';
export { keySchemaId, latestKeySchema } from './key-schemas.ts';
export { RegistryClient } from './registry-client.ts';
export { RegistryError, type RegistryFailure } from './registry-error.ts';
export { CONTENT_TYPE, type RegistryCallOptions, type RegistryClientOptions, type RegistryLogin } from './transport.ts';
