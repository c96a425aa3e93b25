import { type RpcHandler, unaryHandler } from '@moldau/base';
import { CLUSTER_RESOURCE } from '@moldau/metadata';
import { ApiService } from '@moldau/proto';
import type { BrokerCounters, TopicCounters } from '../partitions/counters.ts';
import type { Services } from '../requests/services.ts';

/** Answers with this broker's counters of the topics that the caller may describe. They begin now. */
export function trafficHandler(
  { authorizer, requests: { clock } }: Services,
  counters: BrokerCounters,
  topicCounters: () => ReadonlyMap<string, TopicCounters>,
): RpcHandler {
  const startedMs = Math.floor(clock.wallMs());
  return unaryHandler(ApiService.describeTraffic, async (_, call) => {
    const access = authorizer.admit(call);
    const seesCluster = access.allows('describeCluster', CLUSTER_RESOURCE);
    const topics = [...topicCounters()]
      .filter(([topic]) => access.allows('describeTopic', topic))
      .sort(([left], [right]) => (left < right ? -1 : 1))
      .map(([topic, { bytesIn, bytesOut, messagesIn, offsetsOut }]) => {
        return { topic, bytesIn, bytesOut, recordsIn: messagesIn, recordsOut: offsetsOut };
      });
    return {
      startedMs,
      timeMs: Math.floor(clock.wallMs()),
      replicationBytesIn: seesCluster ? counters.replicationBytesIn : 0,
      replicationBytesOut: seesCluster ? counters.replicationBytesOut : 0,
      topics,
    };
  });
}
