import type { CreateAclRequest } from '@moldau/gateway';
import { formatWord } from '../text/format.ts';

export type Acl = CreateAclRequest;

/** The only name of a resource of the type `CLUSTER`. */
export const CLUSTER_NAME = 'kafka-cluster';

/** The operations that exist for each type of resource. */
export const OPERATIONS = {
  TOPIC: ['READ', 'WRITE', 'DESCRIBE', 'CREATE', 'DELETE', 'ALTER', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS'],
  GROUP: ['READ', 'DESCRIBE', 'DELETE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS'],
  CLUSTER: ['DESCRIBE', 'CREATE', 'ALTER', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS', 'IDEMPOTENT_WRITE', 'CLUSTER_ACTION'],
  TRANSACTIONAL_ID: ['WRITE', 'DESCRIBE'],
} as const satisfies Partial<Record<Acl['resource_type'], readonly Acl['operation'][]>>;

export type ResourceType = keyof typeof OPERATIONS;

export const RESOURCE_TYPES = withWords<ResourceType>(['TOPIC', 'GROUP', 'CLUSTER', 'TRANSACTIONAL_ID']);

/** Pairs each constant with its readable text, as the choices of a list. */
export function withWords<T extends string>(values: readonly T[]): (readonly [T, string])[] {
  return values.map((value) => [value, formatWord(value)]);
}

/** Returns the principal for what the user has typed: `alice` stands for `User:alice`. */
export function principalOf(text: string): string {
  return text.includes(':') ? text : `User:${text}`;
}
