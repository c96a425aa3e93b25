import { enforce, errorCodeFromNumber, NO_ERROR, RequestError } from '@moldau/base';
import type { ConfigResource } from '@moldau/metadata';
import { AlterConfigsRequest, ConfigChange, type ListChange, type Outcome } from '@moldau/proto';
import { configProblem } from '@moldau/settings';
import type { Access } from '../access/authorization/access.ts';
import { forwardAlterConfigs } from '../requests/forwarding/config-changes.ts';
import { askedLevel } from './broker-loggers.ts';
import {
  BROKER_LOGGER,
  configResourceOf,
  errorOutcome,
  type KafkaResource,
  type ResourceOutcome,
  successOutcome,
} from './config-resources.ts';
import type { KafkaContext } from './kafka-context.ts';

/** One config change, common to AlterConfigs and IncrementalAlterConfigs. */
export interface AskedChange {
  readonly name: string;
  /** `undefined` resets the config to its default. */
  readonly value: string | undefined;
  readonly listChange: ListChange;
}

/** The changes requested for one resource. */
export interface AskedAlteration {
  readonly resource: KafkaResource;
  /** @throws RequestError for an invalid change */
  readonly changes: () => AskedChange[];
}

interface Alteration {
  readonly resource: ConfigResource;
  readonly changes: readonly AskedChange[];
}

/** Changes configs. Each resource has its own outcome and is changed completely or not at all. */
export async function alterConfigs(
  context: KafkaContext,
  access: Access,
  asked: readonly AskedAlteration[],
  options: { readonly replace: boolean; readonly validateOnly: boolean },
): Promise<ResourceOutcome[]> {
  const counts = new Map<string, number>();
  for (const { resource } of asked) counts.set(resourceKey(resource), (counts.get(resourceKey(resource)) ?? 0) + 1);
  const understood = asked.map((alteration) => {
    try {
      if (counts.get(resourceKey(alteration.resource)) !== 1)
        throw new RequestError('INVALID_REQUEST', 'The request names this resource twice. Name it once.');
      return parseResource(context, access, alteration, options.validateOnly);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      return error;
    }
  });
  const valid = understood.filter((each): each is Alteration => each !== undefined && !(each instanceof RequestError));
  const outcomes = new Map(valid.map((each, index) => [each, index] as const));
  const responses = valid.length === 0 ? [] : await ask(context, access, valid, options);
  return asked.map(({ resource }, index) => {
    const alteration = understood[index];
    const error =
      alteration === undefined || alteration instanceof RequestError
        ? alteration
        : responses[outcomes.get(alteration) ?? -1];
    return error === undefined ? successOutcome(resource) : errorOutcome(resource, error);
  });
}

/**
 * Returns the change to send to the controllers, `undefined` if there is none. Changes of loggers are applied here:
 * they belong to this broker. @throws RequestError
 */
function parseResource(
  { requests, logThreshold }: KafkaContext,
  access: Access,
  { resource, changes }: AskedAlteration,
  validateOnly: boolean,
): Alteration | undefined {
  const known = configResourceOf(resource, requests.nodeId);
  // Changes of other resources are authorized when they are forwarded.
  if (known === undefined) enforce(access.clusterRejection('alterClusterConfigs'));
  const asked = changes();
  if (new Set(asked.map(({ name }) => name)).size !== asked.length)
    throw new RequestError('INVALID_REQUEST', 'The request names a config of this resource twice. Name it once.');
  if (resource.resourceType === BROKER_LOGGER) {
    const { level: before } = logThreshold;
    const level = askedLevel(asked) ?? before;
    if (validateOnly || level === before) return undefined;
    requests.logger.info('log level changed', { before, after: level });
    access.changed('alterClusterConfigs', `broker-logger ${requests.nodeId}: set level=${level}`, undefined);
    logThreshold.level = level;
    return undefined;
  }
  if (known === undefined) {
    const [first] = asked;
    if (first === undefined) return undefined;
    throw new RequestError(
      'INVALID_CONFIG',
      `There is no config ${JSON.stringify(first.name)}: resources of this type have no configs yet.`,
    );
  }
  // Tools also reset configs that only other versions have. That has no effect here and is no error.
  const isVain = ({ name, value }: AskedChange): boolean =>
    value === undefined && configProblem(known.type, name, undefined) !== undefined;
  return { resource: known, changes: asked.filter((change) => !isVain(change)) };
}

/** Sends the changes to the controllers. Returns the error of each, `undefined` for success. */
async function ask(
  context: KafkaContext,
  access: Access,
  alterations: readonly Alteration[],
  { replace, validateOnly }: { readonly replace: boolean; readonly validateOnly: boolean },
): Promise<(RequestError | undefined)[]> {
  const named = ({ resource }: Alteration) => ({ resourceType: resource.type, resourceName: resource.name });
  const request = AlterConfigsRequest.create({
    changes: alterations.flatMap((each) =>
      each.changes.map((change) => ConfigChange.create({ ...named(each), ...change })),
    ),
    resources: alterations.map((each) => ({ ...named(each), replace })),
    validateOnly,
  });
  try {
    const response = await forwardAlterConfigs({ services: context, access }, request);
    return alterations.map(({ resource }, index) => errorOf(response.resourceOutcomes[index], resource));
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return alterations.map(() => error);
  }
}

/** Returns the error of an outcome. A broker config that cannot be set gets INVALID_REQUEST, as in Kafka. */
function errorOf(outcome: Outcome | undefined, { type }: ConfigResource): RequestError | undefined {
  if (outcome === undefined || outcome.errorCode === NO_ERROR) return undefined;
  const code = errorCodeFromNumber(outcome.errorCode);
  const isOfBroker = code === 'INVALID_CONFIG' && type !== 'topic' && type !== 'group';
  return new RequestError(isOfBroker ? 'INVALID_REQUEST' : code, outcome.message);
}

function resourceKey({ resourceType, resourceName }: KafkaResource): string {
  return `${resourceType} ${resourceName}`;
}
