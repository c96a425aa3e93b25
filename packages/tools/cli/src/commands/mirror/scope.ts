import type { LinkScope } from '@moldau/mirror';
import { type RegistryOptions, registryScope } from './registries.ts';
import type { SourceOptions } from './source.ts';

/** The options that say what a mirror copies. */
export interface ScopeOptions extends SourceOptions, RegistryOptions {
  readonly topics?: readonly string[];
  readonly groups?: readonly string[];
  readonly excludeTopics?: readonly string[];
  readonly excludeGroups?: readonly string[];
  readonly acls?: boolean;
  readonly queues?: boolean;
  readonly quotas?: boolean;
  readonly users?: boolean;
}

export const DEFAULT_SCOPE: Pick<LinkScope, 'topics' | 'groups' | 'copiesAcls'> = {
  topics: ['*'],
  groups: ['*'],
  copiesAcls: true,
};

/** Returns the fields of a link for which an option is given. */
export function scopeOf(options: ScopeOptions): Partial<LinkScope> {
  const { topics, groups, excludeTopics, excludeGroups, acls, quotas } = options;
  return {
    ...(topics && { topics }),
    ...(groups && { groups }),
    ...(excludeTopics && { excludedTopics: excludeTopics }),
    ...(excludeGroups && { excludedGroups: excludeGroups }),
    ...(acls !== undefined && { copiesAcls: acls }),
    ...(options.queues !== undefined && { copiesQueues: options.queues }),
    ...(quotas !== undefined && { copiesQuotas: quotas }),
    ...(options.users !== undefined && { copiesUsers: options.users }),
    ...registryScope(options),
  };
}
