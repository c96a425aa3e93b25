import { type Offset, RequestError, RpcError } from '@moldau/base';
import { shareGroupConfig, topicByName } from '@moldau/metadata';
import {
  type FoundJob,
  InspectLettersRequest,
  type InspectLettersResponse,
  ShareCoordinationService,
} from '@moldau/proto';
import type { BrokerView, Partition } from '../broker-view.ts';
import { type DeadLetterContext, letterErrorKey } from './dead-letter-producer.ts';

const CALL_MS_MAX = 2500;

/** Asks the leader of each partition of a queue's dead-letter topic. @throws RequestError */
export function inspectLetters(
  { image, channels }: BrokerView,
  of: Pick<InspectLettersRequest, 'groupId' | 'jobTopic'> & Partial<InspectLettersRequest>,
): Promise<InspectLettersResponse[]> {
  const topic = topicByName(image(), shareGroupConfig(image(), of.groupId).deadLetterTopic);
  const calls = (topic?.partitions ?? []).map(async ({ topicId, partition, leader }) => {
    const channel = channels.to(leader);
    if (channel === undefined)
      throw new RequestError('LEADER_NOT_AVAILABLE', 'the dead-letter topic has no leader now');
    try {
      const request = InspectLettersRequest.create({ ...of, topicId, partition });
      return await channel.call(ShareCoordinationService.inspectLetters, request, { timeoutMs: CALL_MS_MAX });
    } catch (cause) {
      if (!(cause instanceof RpcError || cause instanceof RequestError)) throw cause;
      throw new RequestError('REQUEST_TIMED_OUT', `the dead letters cannot be read now (${cause.message})`, { cause });
    }
  });
  return Promise.all(calls);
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
  const letter = (await inspectLetters(broker, job)).find((each) => each.error !== undefined);
  return { error: letter?.error, deliveryCount: letter?.deliveryCount };
}
