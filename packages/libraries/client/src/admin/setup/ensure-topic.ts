import type { KnownOptions, Logger } from '@moldau/base';
import { checkObject } from '../../core/base/checks.ts';
import { MoldauError, unlessError } from '../../core/base/errors.ts';
import { abortable, throwIfAborted } from '../../core/base/waiting.ts';
import { patternProblems } from '../../core/typed/pattern-problems.ts';
import { registeredCodecs } from '../../core/typed/registered-codecs.ts';
import { type Registrations, unusableSchema, validationConfig } from '../../core/typed/registrations.ts';
import { isSchemaPart, type SchemaPart } from '../../core/typed/topic-part.ts';
import { type DeclaredTopic, isDeclaredTopic } from '../../core/typed/typed-topic.ts';
import type { FieldPlace } from '../../core/typed/validation.ts';
import type { Admin } from '../admin.ts';
import type { AdminOptions } from '../calls/admin-options.ts';

/** Patterns that the message of an error names. */
const PROBLEMS_IN_MESSAGE_MAX = 5;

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

interface Parts {
  readonly admin: Admin;
  readonly registrations: Registrations | undefined;
  readonly logger: Logger;
}

/** Checks and registers the schemas first, so that a rejection leaves no topic behind. */
export async function ensureTopic(
  parts: Parts,
  topic: DeclaredTopic,
  options: EnsureTopicOptions,
): Promise<{ readonly created: boolean }> {
  if (!isDeclaredTopic(topic)) throw new MoldauError('INVALID_ARGUMENT', 'ensureTopic takes the result of defineTopic');
  checkObject('options', options);
  const { admin, registrations } = parts;
  const { brokerValidation = false, signal, timeoutMs } = options;
  const call = { signal, timeoutMs };
  const { name, partitions, replicationFactor, configs } = topic;
  const schemas = (['value', 'key'] as const).flatMap((part) => {
    const codec = topic[part];
    return isSchemaPart(codec) ? { field: { topic: name, part }, codec, setting: validationConfig(part) } : [];
  });
  if (brokerValidation && (registrations === undefined || schemas.length === 0)) {
    const advice = schemas.length === 0 ? `give topic ${name} a schema` : 'give the client the option registry';
    throw new MoldauError('INVALID_ARGUMENT', `brokers validate against registered schemas: ${advice}`, {
      topic: name,
    });
  }
  throwIfAborted(call.signal);
  const validated = schemas.filter(({ setting }) => brokerValidation || String(configs?.[setting]) === 'true');
  if (registrations !== undefined)
    for (const { field, codec } of validated) await checkPatterns(parts, field, codec, call);
  await abortable(registeredCodecs(topic, registrations), call.signal);
  const settings = brokerValidation ? schemas.map(({ setting }) => setting) : [];
  const validation = Object.fromEntries(settings.map((setting) => [setting, 'true']));
  const spec = { name, partitions, replicationFactor, configs: { ...configs, ...validation } };
  const created = await unlessError('TOPIC_ALREADY_EXISTS', admin.createTopics([spec], call));
  const changes = settings.map((setting) => ({ type: 'topic' as const, name, setting, value: 'true' }));
  if (!created && changes.length > 0) await admin.alterConfigs(changes, call);
  for (const { field } of validated) registrations?.markValidated(field);
  return { created: Boolean(created) };
}

/** A topic that validates already gets only a warning, because its program works for the other records. */
async function checkPatterns(
  { admin, logger }: Parts,
  field: FieldPlace,
  part: SchemaPart,
  call: AdminOptions,
): Promise<void> {
  const problems = patternProblems(field, part);
  if (problems.length === 0) return;
  const told = problems.slice(0, PROBLEMS_IN_MESSAGE_MAX);
  if (problems.length > told.length) told.push(`and ${problems.length - told.length} more`);
  const advice = 'Rewrite the pattern, or check it in a refinement, which is not registered';
  const problem = `brokers cannot check ${told.join('; ')}. ${advice}`;
  const described = admin.describeConfigs([{ type: 'topic', name: field.topic }], call);
  const [found] = (await unlessError('UNKNOWN_TOPIC_OR_PARTITION', described)) ?? [];
  const isOn = found?.entries.some(({ name, value }) => name === validationConfig(field.part) && value === 'true');
  if (!isOn) throw unusableSchema(field, problem);
  logger.warn('client.pattern_not_checkable', { ...field, problem });
}
