import { ControllerService } from '@moldau/proto';
import type { Ghost } from '../../ghost/ghost.ts';
import type { Observation } from '../../observation.ts';
import { controllerAddress } from '../names.ts';
import type { Tap } from '../tapped-rpc.ts';

/** Requests that only the active controller answers, and that it answers in one step. */
const DECIDED: ReadonlySet<string> = new Set(
  [
    ControllerService.registerBroker,
    ControllerService.alterPartition,
    ControllerService.reportReplicas,
    ControllerService.createTopics,
    ControllerService.deleteTopics,
    ControllerService.createPartitions,
    ControllerService.alterConfigs,
    ControllerService.alterPartitionReassignments,
    ControllerService.electLeaders,
  ].map(({ path }) => path),
);

/**
 * Reports when a controller answers a request that it received after another controller was elected: the response may be
 * out of date.
 */
export function deposedControllersTap(world: {
  readonly ghost: Ghost;
  readonly watch: { readonly observation: Observation };
}): Tap {
  return {
    asked(path, _request, address) {
      if (!DECIDED.has(path)) return undefined;
      const { quorum } = world.watch.observation;
      const own = quorum.find(({ nodeId }) => controllerAddress(nodeId) === address);
      const next = quorum.find(({ role, term }) => role === 'leader' && term > (own?.term ?? Number.POSITIVE_INFINITY));
      if (own === undefined || next === undefined) return undefined;
      return () =>
        world.ghost.staleResponseSeen(
          `controller ${own.nodeId} in term ${own.term} answers ${path}, received when controller ${next.nodeId} led term ${next.term}`,
        );
    },
  };
}
