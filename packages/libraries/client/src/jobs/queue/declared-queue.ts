import { type Codec, findUnknownOption, type KnownOptions, QUEUE_RULE_RANGES, topicNameProblem } from '@moldau/base';
import { checkDeclaration } from '../../admin/queues/queue-declarations.ts';
import type { QueueDeclaration } from '../../admin/queues/queue-types.ts';
import { checkObject } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { checkTopicName } from '../../core/base/topic-name.ts';
import type { DelayText } from '../../core/records/delay-options.ts';
import {
  type DeclaredTopic,
  defineTopic,
  type Form,
  type InputOf,
  isDeclaredTopic,
  type OutputOf,
  type TopicDefinition,
} from '../../core/typed/typed-topic.ts';
import { replyTopicOf } from '../requests/reply-topic.ts';
import { durationMs } from '../sending/delays.ts';
import { BULLMQ_ADVICE } from '../worker/bullmq-advice.ts';
import { BACKOFF_OPTIONS, jobRules, type WorkerOptions } from '../worker/worker-options.ts';

/** How the jobs of a queue run. */
export interface QueueRules extends Pick<WorkerOptions, 'orderBy' | 'retries' | 'backoff' | 'timeout'> {
  /** How many attempts may start within a time of 100 ms to one day, over all workers. Default: no limit. */
  readonly rateLimit?: { readonly jobs: number; readonly per: number | DelayText };
  /** For how long a second job with the same id is dropped, in ms or as text; default 1 hour, from 1 second to 30 days. */
  readonly idWindow?: number | DelayText;
  /** Limit for the bytes of a partition's unfinished jobs. At the limit, `send` is refused. Default 1 GiB. */
  readonly maxBytes?: number;
  /** Failed jobs stay until they are resent or discarded. At this number of them, `send` is refused. Default 100,000. */
  readonly maxFailed?: number;
  /** For how long `queue.job` knows how a job has ended, in ms or as text, from 1 second to 30 days. Default 1 day, or a shorter `retention.ms`. */
  readonly fateWindow?: number | DelayText;
  /** With `latest`, a new queue skips the records that its topic already has. Default `earliest`. */
  readonly from?: 'earliest' | 'latest';
  /** Topic for the jobs that are given up, with their errors. Default `dlq.NAME`. */
  readonly deadLetterTopic?: string;
}

/** Options of {@link defineQueue} for a queue with a topic of its own. */
export interface QueueDefinition<Key, Value> extends QueueRules, Omit<TopicDefinition<Key, Value>, 'keyIndex'> {
  /** Number of partitions; default 1. Any number of workers can share one partition. */
  readonly partitions?: number | undefined;
}

/** The option of {@link defineQueue} that allows `queue.request`. */
export interface QueueResult<Result> {
  /** A schema or a codec for what the handler returns. The queue then has the topic `NAME.replies` too. */
  readonly result?: Result;
}

/** A queue with the types and rules of its jobs, for senders, workers and tests. */
export interface DeclaredQueue<
  KeyInput = unknown,
  Key = KeyInput,
  ValueInput = unknown,
  Value = ValueInput,
  ResultInput = unknown,
  Result = ResultInput,
> {
  /** Name of the queue, and of its share group. */
  readonly name: string;
  readonly topic: DeclaredTopic<KeyInput, Key, ValueInput, Value>;
  /** The topic for the results of requests; only with `result`. */
  readonly replies?: DeclaredTopic<unknown, unknown, ResultInput, Result>;
  /** The options that all its workers have. */
  readonly rules: Pick<QueueRules, 'orderBy' | 'retries' | 'backoff' | 'timeout'> & {
    readonly deadLetterTopic: string;
  };
  /** What the cluster stores of it. */
  readonly declaration: QueueDeclaration;
}

type AnyDefinition = Partial<QueueDefinition<Form, Form>> & QueueResult<Form> & { readonly topic?: DeclaredTopic };

const DEFINITION_OPTIONS: KnownOptions<keyof AnyDefinition> = {
  names: {
    value: true,
    key: true,
    result: true,
    jsonSchema: true,
    partitions: true,
    replicationFactor: true,
    configs: true,
    topic: true,
    orderBy: true,
    retries: true,
    backoff: true,
    timeout: true,
    rateLimit: true,
    idWindow: true,
    maxBytes: true,
    maxFailed: true,
    fateWindow: true,
    from: true,
    deadLetterTopic: true,
  },
  renamed: { schema: 'value' },
  advice: { ...BULLMQ_ADVICE, concurrency: 'it is an option of client.worker' },
};

const RATE_OPTIONS: KnownOptions<'jobs' | 'per'> = {
  names: { jobs: true, per: true },
  renamed: { max: 'jobs', duration: 'per' },
};

/**
 * Declares a queue of jobs, with a topic of its name or on a declared `topic`. Pass the result to `client.queue` and
 * `client.worker`. It contacts no cluster: the first sender or worker sets the queue up.
 *
 * @throws MoldauError INVALID_ARGUMENT
 */
export function defineQueue<KeyInput, Key, ValueInput, Value, Result extends Form = Codec<unknown>>(
  name: string,
  definition: QueueRules & QueueResult<Result> & { readonly topic: DeclaredTopic<KeyInput, Key, ValueInput, Value> },
): DeclaredQueue<KeyInput, Key, ValueInput, Value, InputOf<Result>, OutputOf<Result>>;
export function defineQueue<Value extends Form, Key extends Form = Codec<string>, Result extends Form = Codec<unknown>>(
  name: string,
  definition: QueueDefinition<Key, Value> & QueueResult<Result>,
): DeclaredQueue<InputOf<Key>, OutputOf<Key>, InputOf<Value>, OutputOf<Value>, InputOf<Result>, OutputOf<Result>>;
export function defineQueue(name: string, definition: AnyDefinition): DeclaredQueue {
  checkTopicName(name);
  checkOptionNames('defineQueue', definition, DEFINITION_OPTIONS);
  const { value, key, jsonSchema, partitions, replicationFactor, configs, topic: shared, ...ofJobs } = definition;
  const {
    result,
    from,
    rateLimit,
    idWindow,
    maxBytes,
    maxFailed,
    fateWindow,
    deadLetterTopic = `dlq.${name}`,
    ...ofWorkers
  } = ofJobs;
  checkQueueName(name, definition);
  const topic = topicOf(name, shared, { value, key, jsonSchema, partitions, replicationFactor, configs });
  if (topic.configs?.['queue.groups'] !== undefined)
    throw invalid(`queue ${name} adds itself to queue.groups: leave that out of the configs of its topic`);
  const rules = { ...ofWorkers, deadLetterTopic };
  if (rules.backoff !== undefined) checkOptionNames('backoff', rules.backoff, BACKOFF_OPTIONS);
  const { attemptsMax, timeoutMs } = jobRules(topic.name, rules);
  if (rateLimit !== undefined) checkOptionNames('rateLimit', rateLimit, RATE_OPTIONS);
  const ms = (option: string, given: number | DelayText, rule: keyof typeof QUEUE_RULE_RANGES): number =>
    Math.ceil(durationMs(option, given, QUEUE_RULE_RANGES[rule]));
  const declaration: QueueDeclaration = {
    name,
    topic: topic.name,
    from,
    orderBy: rules.orderBy,
    deliveries: Math.min(attemptsMax, QUEUE_RULE_RANGES.deliveries.max),
    timeoutMs: timeoutMs && Math.ceil(timeoutMs),
    rateLimit: rateLimit && { jobs: rateLimit.jobs, perMs: ms('rateLimit.per', rateLimit.per, 'rateWindowMs') },
    idWindowMs: idWindow === undefined ? undefined : ms('idWindow', idWindow, 'idWindowMs'),
    maxBytes,
    maxFailed,
    fateWindowMs: fateWindow === undefined ? undefined : ms('fateWindow', fateWindow, 'fateWindowMs'),
    deadLetterTopic,
  };
  checkDeclaration(declaration);
  const replies = result === undefined ? undefined : defineTopic(replyTopicOf(name), { value: result });
  return { name, topic, rules, declaration, ...(replies && { replies }) };
}

/** Whether the argument is the result of {@link defineQueue}. */
export function isDeclaredQueue(given: unknown): given is DeclaredQueue {
  return typeof given === 'object' && given !== null && 'rules' in given && 'topic' in given;
}

/** Refuses unknown options, because a job that ignored one would run in another way than was meant. */
export function checkOptionNames(of: string, given: object, known: KnownOptions<string>): void {
  checkObject(`the options of ${of}`, given);
  const unknown = findUnknownOption(given as Record<string, unknown>, known);
  if (unknown !== undefined) throw invalid(`${of} has no option ${unknown.option}: ${unknown.advice}`);
}

/** Checks the names of the topics that are named after the queue. */
function checkQueueName(name: string, { topic, deadLetterTopic, result }: AnyDefinition): void {
  if (topic !== undefined && deadLetterTopic !== undefined && result === undefined) return;
  const problem =
    topicNameProblem(name) ??
    (deadLetterTopic === undefined ? topicNameProblem(`dlq.${name}`) : undefined) ??
    (result === undefined ? undefined : topicNameProblem(replyTopicOf(name)));
  if (problem !== undefined)
    throw invalid(`a queue cannot be named ${JSON.stringify(name)}, because its topics are named after it. ${problem}`);
}

function topicOf(
  name: string,
  shared: DeclaredTopic | undefined,
  own: TopicDefinition<Form | undefined, Form | undefined>,
): DeclaredTopic {
  if (shared === undefined) {
    const { key, value, partitions = 1, ...others } = own;
    if (value === undefined) throw invalid(`queue ${name} needs value, which is a schema or a codec, or topic`);
    return defineTopic(name, { ...others, ...(key !== undefined && { key }), value, partitions });
  }
  if (!isDeclaredTopic(shared)) throw invalid(`topic of queue ${name} must be the result of defineTopic`);
  const [option] = Object.entries(own).find(([, given]) => given !== undefined) ?? [];
  if (option === undefined) return shared;
  throw invalid(`queue ${name} has both topic and ${option}: give ${option} to defineTopic`);
}

function invalid(message: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', message);
}
