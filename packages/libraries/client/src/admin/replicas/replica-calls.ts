/** Calls to the brokers of one partition's replicas. */
import type { UnaryMethod } from '@moldau/base';
import { ApiService } from '@moldau/proto';
import { checkPartitions } from '../../core/base/checks.ts';
import { errorFromCall, MoldauError } from '../../core/base/errors.ts';
import type { PartitionName } from '../../core/base/partition-name.ts';
import { backoffMs, delay, throwIfAborted } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { type AdminOptions, callOptions } from '../calls/admin-options.ts';
import type { PartitionDescription, TopicDescription } from '../calls/admin-types.ts';
import { describeCluster } from '../cluster/cluster-admin.ts';
import { describeTopics } from '../topics/topic-admin.ts';

/** A partition as the metadata has it at one moment. */
export interface LocatedPartition extends PartitionDescription {
  readonly topicId: string;
  /** The brokers that are registered and not fenced. */
  readonly running: readonly number[];
  /** Repeats the call after retriable errors, until `timeoutMs` is over. @throws MoldauError */
  ask<Request, Response>(brokerId: number, method: UnaryMethod<Request, Response>, request: Request): Promise<Response>;
}

/** @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION */
export async function locatePartition(
  source: ClientParts,
  name: PartitionName,
  options: AdminOptions,
  known?: TopicDescription,
): Promise<LocatedPartition> {
  checkPartitions('partition', [name]);
  const { clock, timers, random } = source.ports;
  const { timeoutMs, signal } = callOptions(options);
  const [topic] =
    known?.name === name.topic ? [known] : await describeTopics(source, [name.topic], options, ApiService.metadata);
  const described = topic?.partitions.find(({ partition }) => partition === name.partition);
  if (topic === undefined || described === undefined)
    throw new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', `topic ${name.topic} has no partition ${name.partition}`, {
      retriable: false,
    });
  const { brokers } = await describeCluster(source, { timeoutMs, signal });
  const ask: LocatedPartition['ask'] = async (brokerId, method, request) => {
    const address = brokers.find((each) => each.brokerId === brokerId)?.grpcAddress;
    if (address === undefined) throw new MoldauError('UNREACHABLE', `broker ${brokerId} is not registered`);
    const deadlineMs = clock.nowMs() + timeoutMs;
    for (let attempt = 1; ; attempt++) {
      try {
        return await source.connections
          .channel(address)
          .call(method, request, { timeoutMs, ...(signal && { signal }) });
      } catch (cause) {
        throwIfAborted(signal);
        const error = errorFromCall(cause);
        if (!(error instanceof MoldauError && error.retriable) || clock.nowMs() >= deadlineMs) throw error;
        await delay(timers, backoffMs(random, attempt), signal);
      }
    }
  };
  const running = brokers.filter(({ fenced }) => !fenced).map(({ brokerId }) => brokerId);
  return { ...described, topicId: topic.topicId, running, ask };
}
