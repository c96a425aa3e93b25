import { present } from '@moldau/base';
import { ShareApiService, type ShareRequest, type ShareResponse, type ShareSubscribe } from '@moldau/proto';
import { replicaOf } from '../../checkers/partition-state.ts';
import { partitionKey } from '../../ghost/partition-key.ts';
import { brokerAddress } from '../names.ts';
import type { Tap } from '../tapped-rpc.ts';
import type { World } from '../world.ts';

/** Records each job at the moment at which a broker pushes it to a worker. */
export function deliveryTap(world: World): Tap {
  const { jobs } = world.ghost;
  return {
    accepted(path, address) {
      if (path !== ShareApiService.share.path) return undefined;
      const subscriptions = new Map<number, ShareSubscribe>();
      const stream = { isOpen: true };
      return {
        heard(request) {
          for (const each of (request as ShareRequest).subscribe) subscriptions.set(each.subscription, each);
        },
        sent(response) {
          for (const { subscription, acquired, lockMs } of (response as ShareResponse).pushes) {
            const { groupId, topicId, partition } = present(subscriptions.get(subscription), 'a subscription');
            const broker = world.watch.observation.brokers.find(({ brokerId }) => brokerAddress(brokerId) === address);
            const leaderEpoch = broker && replicaOf(broker, partitionKey(topicId, partition))?.leaderEpoch;
            const lock = { leaderEpoch, endMs: world.nowMs + lockMs / (1 + world.options.clockDrift), stream };
            for (const { firstOffset, endOffset, deliveryCount: count } of acquired)
              for (let offset = firstOffset; offset < endOffset; offset++)
                jobs.pushed({ queue: groupId, place: { partition, offset }, wallMs: world.wallMs, count, lock });
          }
        },
        closed() {
          stream.isOpen = false;
        },
      };
    },
  };
}
