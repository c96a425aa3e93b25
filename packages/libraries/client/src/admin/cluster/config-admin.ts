/** The admin's calls for configs. */

import { withoutUnit } from '@moldau/base';
import { ApiService, type ConfigChange } from '@moldau/proto';
import { checkList } from '../../core/base/checks.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { askAnyBroker, changeCluster, QUICK_ATTEMPT_MS } from '../calls/admin-calls.ts';
import type { AdminOptions, ChangeOptions, ForceOptions } from '../calls/admin-options.ts';
import type { ConfigAlteration, ConfigDescription, ConfigTarget } from '../calls/admin-types.ts';
import { checkTopics, checkValues, expectedTopicOf } from '../calls/expected-state.ts';
import { throwRejected } from '../calls/item-outcomes.ts';
import { type GuardedOptions, MIRROR_GUARD } from '../calls/mirror-guard.ts';
import { askBroker } from './cluster-admin.ts';

export async function describeConfigs(
  source: ClientParts,
  targets: readonly ConfigTarget[],
  options: AdminOptions & { readonly brokerId?: number | undefined },
): Promise<readonly ConfigDescription[]> {
  checkList('targets', targets);
  const request = { resources: targets.map(({ type, name }) => ({ resourceType: type, resourceName: name })) };
  const { resources } = await (options.brokerId === undefined
    ? askAnyBroker(source, ApiService.describeConfigs, request, options, QUICK_ATTEMPT_MS)
    : askBroker(source, options.brokerId, ApiService.describeConfigs, request, options));
  throwRejected(
    targets.map((target) => ({ name: nameOf(target), topic: topicOf(target) })),
    resources.map((resource) => resource.outcome),
  );
  return targets.map((target, index) => ({ ...target, entries: resources[index]?.entries ?? [] }));
}

export async function alterConfigs(
  source: ClientParts,
  changes: readonly ConfigAlteration[],
  options: ChangeOptions & ForceOptions & GuardedOptions,
  listChange: ConfigChange['listChange'] = 'unspecified',
): Promise<void> {
  checkList('changes', changes);
  await checkTopics(
    source,
    changes.map(({ name, expectedTopicId }) => ({ topic: name, expectedTopicId })),
    options,
  );
  const naming = changes.filter(({ expectedValue }) => expectedValue !== undefined);
  // Kafka rejects a request that names a resource twice.
  const targets = [...new Map(naming.map(({ type, name }) => [nameOf({ type, name }), { type, name }])).values()];
  if (targets.length > 0) checkValues(naming, await describeConfigs(source, targets, options));
  const request = {
    changes: changes.map(({ type, name, setting, value, expectedTopicId, expectedValue }) => ({
      resourceType: type,
      resourceName: name,
      name: setting,
      value: value && withoutUnit({ name: setting, value }),
      listChange,
      expectedTopic: expectedTopicOf(expectedTopicId),
      expectedValue: expectedValue === undefined ? undefined : { value: expectedValue ?? undefined },
    })),
    resources: [],
    validateOnly: options.validateOnly ?? false,
    force: options.force === true,
    guard: options[MIRROR_GUARD],
  };
  const { outcomes } = await changeCluster(source, ApiService.alterConfigs, request, options);
  throwRejected(
    changes.map((change) => ({ name: `${nameOf(change)}: ${change.setting}`, topic: topicOf(change) })),
    outcomes,
  );
}

function nameOf({ type, name }: ConfigTarget): string {
  return name === '' ? type : `${type} ${name}`;
}

function topicOf({ type, name }: ConfigTarget): string | undefined {
  return type === 'topic' ? name : undefined;
}
