/**
 * Creates the topics that a library or a service keeps for itself. Managed services allow only some configs, and say so
 * in their own words or not at all. So no message is parsed: the cluster is asked about each config.
 */

import type { Logger } from '@moldau/base';
import { withoutUnit } from '@moldau/base';
import { type ClientErrorCode, MoldauError, PartialFailureError, unlessError } from '../../core/base/errors.ts';
import type { Admin } from '../admin.ts';
import type { AdminOptions, ChangeOptions } from '../calls/admin-options.ts';
import type { NewTopicSpec } from '../calls/admin-types.ts';

type Configs = Readonly<Record<string, string>>;

/** A topic of a library or a service. Its `configs` are necessary: without them it would lose or change records. */
export interface InternalTopicSpec extends NewTopicSpec {
  /** Configs that it can do without. Each has its values in the order of preference. */
  readonly preferredConfigs?: Readonly<Record<string, readonly string[]>> | undefined;
}

/** The parts of a client that create topics. */
interface Creator {
  readonly ports: { readonly logger: Logger };
  admin(): Pick<Admin, 'createTopics' | 'describeConfigs' | 'describeTopics'>;
}

/** The codes with which clusters reject a config. */
const CONFIG_REJECTIONS: readonly ClientErrorCode[] = ['INVALID_CONFIG', 'POLICY_VIOLATION', 'INVALID_REQUEST'];

/** Creates a topic unless it exists, and returns whether it was missing. Only then the login needs the right to create. */
export async function createTopicIfMissing(
  client: Creator,
  topic: InternalTopicSpec,
  call: AdminOptions = {},
): Promise<boolean> {
  if (await unlessError('UNKNOWN_TOPIC_OR_PARTITION', client.admin().describeTopics([topic.name], call))) return false;
  await createInternalTopics(client, [topic], call);
  return true;
}

/**
 * Creates topics with their `configs`, and with those `preferredConfigs` that the cluster allows. It logs
 * `client.topic_configs_left_out` for the others. A topic that exists stays as it is.
 *
 * @throws MoldauError if the cluster rejects a topic; INVALID_CONFIG if it has ignored one of the `configs`;
 * REQUEST_TIMED_OUT only if there is no other error
 */
export async function createInternalTopics(
  client: Creator,
  topics: readonly InternalTopicSpec[],
  call: AdminOptions = {},
): Promise<void> {
  if (topics.length === 0) return;
  const specs = topics.map((topic) => specOf(topic, firstChoices(topic)));
  const { errors, hasIds } = await attempt(client, specs, call);
  // Moldau and Kafka apply all that they accept. A cluster that rejects configs or has no topic ids may be neither.
  const mayIgnore = hasIds === false || errors.some(isConfigRejection);
  const failures: MoldauError[] = [];
  for (const [index, topic] of topics.entries()) {
    const first = errors[index];
    const { error, accepted } = isConfigRejection(first)
      ? await createWithLess(client, topic, first, call)
      : { error: first, accepted: firstChoices(topic) };
    if (error === undefined) {
      if (mayIgnore) await checkEffect(client, topic, { accepted, reason: first?.message }, call);
    } else if (error.code !== 'TOPIC_ALREADY_EXISTS') failures.push(withNeeds(error, topic));
  }
  const failure = failures.find(({ code }) => code !== 'REQUEST_TIMED_OUT') ?? failures[0];
  if (failure !== undefined) throw failure;
}

async function createWithLess(
  client: Creator,
  topic: InternalTopicSpec,
  rejection: MoldauError | undefined,
  call: AdminOptions,
): Promise<{ readonly error: MoldauError | undefined; readonly accepted: Configs }> {
  if (topic.preferredConfigs === undefined) return { error: rejection, accepted: {} };
  const errorWith = async (configs: Configs, options: ChangeOptions): Promise<MoldauError | undefined> =>
    (await attempt(client, [specOf(topic, configs)], options)).errors[0];
  const accepted: Record<string, string> = {};
  for (const [name, values] of Object.entries(topic.preferredConfigs)) {
    for (const value of values) {
      const error = await errorWith({ ...accepted, [name]: value }, { ...call, validateOnly: true });
      if (isConfigRejection(error)) continue;
      if (error !== undefined) return { error, accepted };
      accepted[name] = value;
      break;
    }
  }
  const error = await errorWith(accepted, call);
  // A service may check less when it only validates.
  if (isConfigRejection(error) && Object.keys(accepted).length > 0)
    return { error: await errorWith({}, call), accepted: {} };
  return { error, accepted };
}

/** Returns the error of each topic, if there is any, and otherwise whether the cluster has given them ids. */
async function attempt(
  client: Creator,
  specs: readonly NewTopicSpec[],
  options: ChangeOptions,
): Promise<{ readonly errors: readonly (MoldauError | undefined)[]; readonly hasIds?: boolean }> {
  try {
    const created = await client.admin().createTopics(specs, options);
    return { errors: [], hasIds: created.every(({ topicId }) => topicId !== '') };
  } catch (error) {
    if (!(error instanceof PartialFailureError)) throw error;
    return { errors: error.outcomes.map((each) => each.error) };
  }
}

/** Compares a new topic with what was wanted. @throws MoldauError INVALID_CONFIG */
async function checkEffect(
  client: Creator,
  topic: InternalTopicSpec,
  { accepted, reason }: { readonly accepted: Configs; readonly reason: string | undefined },
  call: AdminOptions,
): Promise<void> {
  const { name, configs = {} } = topic;
  const wanted = Object.entries({ ...firstChoices(topic), ...configs });
  if (wanted.length === 0) return;
  const described = await describedConfigs(client, name, call);
  const actual = described ?? { ...accepted, ...configs };
  const unmet = wanted.filter(([config, value]) => !isSameConfigValue({ name: config, value }, actual[config]));
  const [config, value] = unmet.find(([each]) => each in configs && each in actual) ?? [];
  if (config !== undefined) {
    const message = `topic ${name} needs ${config}=${value}, but the cluster has created it with ${actual[config]}: change it with the tools of the cluster's provider`;
    throw new MoldauError('INVALID_CONFIG', message, { topic: name });
  }
  if (unmet.length === 0) return;
  client.ports.logger.warn('client.topic_configs_left_out', {
    topic: name,
    wanted: Object.fromEntries(unmet),
    actual: Object.fromEntries(unmet.map(([each]) => [each, actual[each] ?? 'unknown'])),
    reason: reason ?? 'the cluster has accepted these configs, but does not describe the topic with them',
  });
}

/** Returns the configs of a new topic; undefined if the cluster does not tell them. Its creator may lack the right to ask. */
export async function describedConfigs(
  client: Creator,
  name: string,
  call: AdminOptions,
): Promise<Configs | undefined> {
  try {
    const [found] = await client.admin().describeConfigs([{ type: 'topic', name }], call);
    return Object.fromEntries(found?.entries.map((entry) => [entry.name, entry.value]) ?? []);
  } catch (error) {
    const untold = ['TOPIC_AUTHORIZATION_FAILED', 'UNKNOWN_TOPIC_OR_PARTITION', 'UNSUPPORTED_VERSION'];
    if (!(error instanceof MoldauError && untold.includes(error.code))) throw error;
    client.ports.logger.warn('client.topic_configs_unchecked', { topic: name, reason: error.message });
    return undefined;
  }
}

/** Whether a config has the wanted value. Brokers describe numbers, truth values and lists in their own spelling. */
export function isSameConfigValue(
  config: { readonly name: string; readonly value: string },
  actual: string | undefined,
): boolean {
  const wanted = withoutUnit(config);
  const plain = (value: string): string => value.toLowerCase().replaceAll(' ', '').split(',').sort().join();
  return actual !== undefined && (plain(wanted) === plain(actual) || Number(wanted) === Number(actual));
}

/** Names the topic and its needs, because the rejection of a policy may have no text. */
function withNeeds(error: MoldauError, { name, configs = {}, replicationFactor }: InternalTopicSpec): MoldauError {
  if (!isConfigRejection(error)) return error;
  const needs = Object.entries(configs).map(([config, value]) => `${config}=${value}`);
  if (replicationFactor !== undefined) needs.push(`replication factor ${replicationFactor}`);
  const message = `the cluster refuses to create topic ${name}${needs.length > 0 ? ` with ${needs.join(', ')}` : ''}: ${error.message}`;
  return new MoldauError(error.code, message, { topic: name, cause: error });
}

function isConfigRejection(error: MoldauError | undefined): boolean {
  return error !== undefined && CONFIG_REJECTIONS.includes(error.code);
}

function firstChoices({ preferredConfigs = {} }: InternalTopicSpec): Configs {
  return Object.fromEntries(
    Object.entries(preferredConfigs).flatMap(([name, [value]]) => (value === undefined ? [] : [[name, value]])),
  );
}

function specOf({ preferredConfigs: _, ...spec }: InternalTopicSpec, preferred: Configs): NewTopicSpec {
  return { ...spec, configs: { ...spec.configs, ...preferred } };
}
