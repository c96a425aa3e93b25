import type { KnownOptions } from '@moldau/base';
import { checkObject } from '../checks.ts';
import { MoldauError, unlessError } from '../errors.ts';
import type { Registrations } from '../typed/registrations.ts';
import { isTypedTopic, type TypedTopic } from '../typed/typed-topic.ts';
import { abortable, throwIfAborted } from '../waiting.ts';
import type { Admin, AdminOptions } from './admin.ts';

/** Options of `client.ensureTopic`. */
export interface EnsureTopicOptions extends AdminOptions {
  /**
   * Whether the brokers reject records that do not fit the registered schemas, from any producer. It needs a registry,
   * in the client and on the brokers. Default false, which leaves an existing topic as it is.
   */
  readonly brokerValidation?: boolean | undefined;
}

const OF_THE_TOPIC = 'it is an option of defineTopic';

export const ENSURE_TOPIC_OPTIONS: KnownOptions<keyof EnsureTopicOptions> = {
  names: { signal: true, timeoutMs: true, brokerValidation: true },
  advice: { partitions: OF_THE_TOPIC, replicationFactor: OF_THE_TOPIC, configs: OF_THE_TOPIC },
};

/** Registers the schemas first, so that a rejection leaves no topic behind. */
export async function ensureTopic(
  { admin, registrations }: { readonly admin: Admin; readonly registrations: Registrations | undefined },
  topic: TypedTopic,
  options: EnsureTopicOptions,
): Promise<{ readonly created: boolean }> {
  if (!isTypedTopic(topic)) throw new MoldauError('INVALID_ARGUMENT', 'ensureTopic takes the result of defineTopic');
  checkObject('options', options);
  const { brokerValidation = false, signal, timeoutMs } = options;
  const call = { signal, timeoutMs };
  const { name, partitions, replicationFactor } = topic;
  if (brokerValidation && registrations === undefined) {
    const message = 'brokers validate against registered schemas: give the client the option registry';
    throw new MoldauError('INVALID_ARGUMENT', message, { topic: name });
  }
  const validation: Record<string, string> = {};
  for (const partName of ['value', 'key'] as const) {
    const part = topic[partName];
    if (!('schema' in part)) continue;
    throwIfAborted(call.signal);
    const registered = await abortable(Promise.resolve(registrations?.of(topic, partName, part)), call.signal);
    if (registered instanceof MoldauError) throw registered;
    if (brokerValidation) validation[`confluent.${partName}.schema.validation`] = 'true';
  }
  const spec = { name, partitions, replicationFactor, configs: { ...topic.configs, ...validation } };
  if (await unlessError('TOPIC_ALREADY_EXISTS', admin.createTopics([spec], call))) return { created: true };
  const changes = Object.entries(validation).map(([setting, value]) => ({
    type: 'topic' as const,
    name,
    setting,
    value,
  }));
  if (changes.length > 0) await admin.alterConfigs(changes, call);
  return { created: false };
}
