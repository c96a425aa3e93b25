/** Finds the services that a declaration needs, and waits for those that are not ready. */
import { setTimeout as delay } from 'node:timers/promises';
import { CliError, EXIT } from '../../../cli-error.ts';
import type { Context } from '../../../context.ts';
import type { Declaration } from '../../../input/declaration.ts';
import { restClient } from '../../connect/rest-client.ts';
import { registryClient } from '../../schema/connection.ts';
import { connectorSteps, declaredDefinitions } from './connector-steps.ts';
import { readSchemas } from './schema-entries.ts';
import { schemaSteps } from './schema-steps.ts';
import { about, type Service, type Step } from './step.ts';

/** A service that drops packets must not hold up the ACLs that it waits for. */
const PROBE_MS_MAX = 5_000;
const PROBE_PAUSE_MS = 1_000;

export type ServiceOptions = { readonly [Flag in `${Service['name']}${'Url' | 'User' | 'Ca'}`]?: string };

/** Reads files and logins, and sends nothing. The registry is first, because connectors use schemas. @throws CliError */
export async function openServices(
  context: Context,
  declared: Declaration,
  file: string,
  options: ServiceOptions,
): Promise<Service[]> {
  const flagsOf = (name: Service['name']) => ({
    url: options[`${name}Url`],
    user: options[`${name}User`],
    ca: options[`${name}Ca`],
  });
  const services: Service[] = [];
  if (declared.schemas.length > 0) {
    const entries = await readSchemas(context, declared.schemas, file);
    const registry = await atService('registry', () => registryClient(context, flagsOf('registry')));
    services.push({
      name: 'registry',
      awaitsLogin: declared.users.length + declared.teams.length > 0,
      probe: (timeoutMs) => registry.subjects({ ...context.call, timeoutMs, limit: 1 }),
      plan: () => schemaSteps(context, registry, entries),
    });
  }
  if (declared.connectors.length > 0) {
    const connectors = declaredDefinitions(declared.connectors, file);
    const rest = await atService('connect', () => restClient(context, flagsOf('connect')));
    services.push({
      name: 'connect',
      awaitsLogin: declared.users.length + declared.teams.length > 0,
      probe: (timeoutMs) => rest('GET', ['connectors'], { timeoutMs }),
      plan: () => connectorSteps(context, rest, connectors),
    });
  }
  return services;
}

/** Plans at once if the service is ready. Otherwise the returned function waits for it, and plans then. @throws CliError */
export async function planService(context: Context, service: Service): Promise<() => Promise<readonly Step[]>> {
  const obstacle = await obstacleOf(context, service);
  if (obstacle === undefined) {
    const steps = await service.plan();
    return async () => steps;
  }
  if (context.options.dryRun === true) return () => Promise.reject(obstacle);
  return async () => {
    context.note(`waiting for up to ${context.options.timeout} for ${obstacle.message}`);
    const deadlineMs = context.io.nowMs() + context.call.timeoutMs;
    for (;;) {
      const last = await obstacleOf(context, service);
      if (last === undefined) return await service.plan();
      if (context.io.nowMs() + PROBE_PAUSE_MS >= deadlineMs) throw last;
      await delay(PROBE_PAUSE_MS);
    }
  };
}

/** Returns why the service is not ready, if it is not. @throws CliError if waiting cannot help */
async function obstacleOf(context: Context, service: Service): Promise<CliError | undefined> {
  try {
    await atService(service.name, () => service.probe(Math.min(PROBE_MS_MAX, context.call.timeoutMs)));
    return undefined;
  } catch (error) {
    if (!(error instanceof CliError) || error.exitCode === EXIT.interrupted) throw error;
    if (error.code === 'AUTHENTICATION_FAILED' && !service.awaitsLogin) throw error;
    return error;
  }
}

/** The clients' hints name the flags of `schema` and `connect`, which have a prefix here. */
async function atService<T>(name: Service['name'], work: () => Promise<T>): Promise<T> {
  try {
    return await about(name, work);
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    const hint = error.hint.replace(/--(url|user|ca)\b/g, `--${name}-$1`);
    throw new CliError(error.code, error.message, { exitCode: error.exitCode, hint });
  }
}
