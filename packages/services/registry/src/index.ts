export { endImport, SchemaImport } from './import/schema-import.ts';
export { type Registry, type RegistryOptions, startRegistry } from './start-registry.ts';
