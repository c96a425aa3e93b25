import { letterTopicsOf, type NodeId, type Offset, RequestError, RpcError, type UnaryMethod } from '@moldau/base';
import { queueRecordsOf, shareGroupConfig, topicByName } from '@moldau/metadata';
import {
  type FoundJob,
  InspectLettersRequest,
  type InspectLettersResponse,
  ShareCoordinationService,
} from '@moldau/proto';
import { resentGroupOf, settledCount } from '@moldau/records';
import type { BrokerView, Partition } from '../broker-view.ts';
import { type DeadLetterContext, letterErrorKey } from './dead-letter-producer.ts';

const CALL_MS_MAX = 2500;

/** What one partition of a dead-letter topic has of a queue, or why that is unknown. */
interface Inspection {
  readonly letterTopic: string;
  /** Identifies the partition. */
  readonly key: string;
  readonly found?: InspectLettersResponse;
  readonly failure?: RequestError;
}

/** Asks the leader of each partition of a queue's dead-letter topics, the present one first. */
export function inspectLetters(
  broker: BrokerView,
  of: Pick<InspectLettersRequest, 'groupId' | 'jobTopic'> & Partial<InspectLettersRequest>,
): Promise<Inspection[]> {
  const image = broker.image();
  const records = queueRecordsOf(image, of.jobTopic).filter(({ name }) => name === of.groupId);
  const topics = new Set([shareGroupConfig(image, of.groupId).deadLetterTopic, ...records.flatMap(letterTopicsOf)]);
  const calls = [...topics].flatMap((letterTopic) =>
    (topicByName(image, letterTopic)?.partitions ?? []).map(async ({ topicId, partition, leader }) => {
      const request = InspectLettersRequest.create({ ...of, topicId, partition });
      const place = { letterTopic, key: `${topicId} ${partition}` };
      try {
        return { ...place, found: await ask(broker, leader, ShareCoordinationService.inspectLetters, request) };
      } catch (failure) {
        if (!(failure instanceof RequestError)) throw failure;
        return { ...place, failure };
      }
    }),
  );
  return Promise.all(calls);
}

/** Returns how many letters of a queue were resent or discarded, and are still in the partition. @throws RequestError */
export async function countSettled(
  broker: BrokerView,
  { topic, partition, log, history }: Partition,
  key: string,
): Promise<number> {
  const { brokerId } = await broker.groupCoordinator(resentGroupOf(topic));
  const { metadata } = await ask(broker, brokerId, ShareCoordinationService.readSettledLetters, { topic, partition });
  return settledCount(metadata, key, {
    start: history.knownStart(),
    endOf: (epoch) => log.epochs.endOffsetFor(epoch)?.endOffset,
  });
}

async function ask<Request, Response>(
  { channels }: BrokerView,
  nodeId: NodeId,
  method: UnaryMethod<Request, Response>,
  request: Request,
): Promise<Response> {
  const channel = channels.to(nodeId);
  if (channel === undefined)
    throw new RequestError('LEADER_NOT_AVAILABLE', 'no broker answers for the dead letters now');
  try {
    return await channel.call(method, request, { timeoutMs: CALL_MS_MAX });
  } catch (cause) {
    if (!(cause instanceof RpcError || cause instanceof RequestError)) throw cause;
    throw new RequestError('REQUEST_TIMED_OUT', `the dead letters cannot be read now (${cause.message})`, { cause });
  }
}

/** Returns why a job has failed, while its letter is being written and for as long as that stays. @throws RequestError */
export async function failureOf(
  { broker, letterErrors }: DeadLetterContext,
  source: Partition,
  groupId: string,
  offset: Offset,
): Promise<Pick<FoundJob, 'error' | 'deliveryCount'>> {
  const error = letterErrors.get(letterErrorKey(source, groupId, offset));
  if (error !== undefined) return { error, deliveryCount: undefined };
  const job = { groupId, jobTopic: source.topic, jobPartition: source.partition, jobOffset: offset };
  const inspections = await inspectLetters(broker, job);
  const letter = inspections.find(({ found }) => found?.error !== undefined)?.found;
  const failure = inspections.find((each) => each.failure !== undefined)?.failure;
  if (letter === undefined && failure !== undefined) throw failure;
  return { error: letter?.error, deliveryCount: letter?.deliveryCount };
}
