/** The admin's calls for the stored declarations of queues. */

import { type KnownOptions, QUEUE_RULE_RANGES } from '@moldau/base';
import { type DeclareQueueResponse, QueueApiService, type QueueRecord, QueueRules } from '@moldau/proto';
import { checkText } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { askAnyBroker, changeCluster, QUICK_ATTEMPT_MS } from '../calls/admin-calls.ts';
import type { AdminOptions, ChangeOptions } from '../calls/admin-options.ts';
import type { DeclareMode, QueueDeclaration } from './queue-types.ts';

export const DECLARATION_OPTIONS: KnownOptions<keyof QueueDeclaration> = {
  names: {
    name: true,
    topic: true,
    from: true,
    orderBy: true,
    deliveries: true,
    timeoutMs: true,
    rateLimit: true,
    idWindowMs: true,
    maxBytes: true,
    maxFailed: true,
    fateWindowMs: true,
    deadLetterTopic: true,
    isFixed: true,
  },
};

interface StoredQueue {
  readonly topic: string;
  readonly record: QueueRecord;
}

/** @throws MoldauError */
export async function declareQueue(
  source: ClientParts,
  declaration: QueueDeclaration,
  options: ChangeOptions & { readonly mode?: DeclareMode | undefined; readonly isTopicNew?: boolean },
): Promise<DeclareQueueResponse> {
  const { name, topic, from } = declaration;
  const { mode = 'update', isTopicNew = false, validateOnly = false } = options;
  checkDeclaration(declaration);
  checkChoice('mode', mode, ['create', 'advance', 'update', 'replace']);
  const rules = rulesOf(declaration);
  const request = { name, topic, rules, mode, startsAtEnd: from === 'latest', isTopicNew, validateOnly };
  return await changeCluster(source, QueueApiService.declareQueue, request, options);
}

/** Returns the stored declarations of the topics, without those of deleted queues. @throws MoldauError */
export async function storedQueues(
  source: ClientParts,
  topics: readonly string[],
  options: AdminOptions,
): Promise<StoredQueue[]> {
  return (await queueRecords(source, topics, options)).filter(({ record }) => !record.isDeleted);
}

/** Like {@link storedQueues}, with the deleted ones. @throws MoldauError */
export async function queueRecords(
  source: ClientParts,
  topics: readonly string[],
  options: AdminOptions,
): Promise<StoredQueue[]> {
  const asked = askAnyBroker(source, QueueApiService.describeDeclarations, { topics }, options, QUICK_ATTEMPT_MS);
  const { declarations } = await asked;
  return declarations.flatMap(({ topic, record }) => (record === undefined ? [] : { topic, record }));
}

function rulesOf({ name, topic, from, orderBy, rateLimit, ...same }: QueueDeclaration): QueueRules {
  return QueueRules.create({
    isOrderedByKey: orderBy && true,
    rateLimit: rateLimit?.jobs,
    rateWindowMs: rateLimit?.perMs,
    ...same,
  });
}

export function declarationOf({ topic, record }: StoredQueue): QueueDeclaration {
  const { isOrderedByKey, rateLimit: jobs, rateWindowMs: perMs, ...same } = record.rules ?? {};
  const rateLimit = jobs === undefined || perMs === undefined ? undefined : { jobs, perMs };
  return { name: record.name, topic, orderBy: isOrderedByKey ? 'key' : undefined, rateLimit, ...same };
}

/** @throws MoldauError INVALID_ARGUMENT */
export function checkDeclaration(declaration: QueueDeclaration): void {
  const { name, topic, from, orderBy, deadLetterTopic = '', rateLimit } = declaration;
  for (const [option, given] of Object.entries({ name, topic, deadLetterTopic })) checkText(option, given);
  checkChoice('from', from, ['earliest', 'latest']);
  checkChoice('orderBy', orderBy, ['key']);
  const { rateLimit: ofJobs, rateWindowMs: ofWindow, ...others } = QUEUE_RULE_RANGES;
  const given = new Map<string, unknown>(Object.entries(declaration));
  for (const [rule, range] of Object.entries(others))
    if (given.get(rule) !== undefined) checkRange(rule, given.get(rule), range);
  if (!rateLimit) return;
  checkRange('rateLimit.jobs', rateLimit.jobs, ofJobs);
  checkRange('rateLimit.perMs', rateLimit.perMs, ofWindow);
}

function checkRange(option: string, given: unknown, { min, max }: Record<'min' | 'max', number>): void {
  if (Number.isInteger(given) && Number(given) >= min && Number(given) <= max) return;
  const message = `${option} must be a whole number from ${min} to ${max}, not ${String(given)}`;
  throw new MoldauError('INVALID_ARGUMENT', message);
}

function checkChoice(option: string, given: string | undefined, choices: readonly string[]): void {
  if (given === undefined || choices.includes(given)) return;
  throw new MoldauError('INVALID_ARGUMENT', `${option} must be ${choices.join(' or ')}, not ${String(given)}`);
}
