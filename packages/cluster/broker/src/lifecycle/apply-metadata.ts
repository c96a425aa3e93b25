import type { ClusterDelta, ClusterImage } from '@moldau/metadata';
import type { Activation } from './activation.ts';
import type { BrokerParts } from './broker-parts.ts';
import type { DirectoryUpkeep } from './directory-upkeep.ts';
import type { Shutdown } from './shutdown.ts';

/** A stall of this length explains missing heartbeats better than the network does. */
const EXPLAINING_STALL_MS_MIN = 1_000;

interface Lifecycle {
  readonly activation: Activation;
  readonly upkeep: DirectoryUpkeep;
  readonly shutdown: Shutdown;
}

/** Passes a change of the metadata to the parts of the broker that follow it. */
export function applyMetadata(
  parts: BrokerParts,
  { activation, upkeep, shutdown }: Lifecycle,
  image: ClusterImage,
  delta: ClusterDelta,
): void {
  const { client, clientQuotas, config, coordinators, departures, replicas, timeline } = parts;
  parts.releases.applied(delta, parts.observer.writtenMs);
  if (delta.credentials.length + delta.tokens.length > 0) parts.authentication.openLogins.review();
  for (const { brokerId, before, after } of delta.brokers) {
    // Also this broker, and also while it starts: its clients may still know the leaders from before the restart.
    const wasServing = before?.fenced === false && !before.shuttingDown;
    if (wasServing && after?.fenced === true) departures.fenced(brokerId);
    if (brokerId === config.nodeId) {
      if (
        before?.brokerEpoch === parts.registration.brokerEpoch &&
        before?.fenced === false &&
        after?.fenced === true &&
        !shutdown.hasBegun
      )
        logFencing(parts);
      continue;
    }
    if (before?.grpcAddress !== after?.grpcAddress) client.reconnect(brokerId);
    if (after?.fenced !== false) {
      client.fenced(brokerId);
      coordinators.fenced(brokerId);
    } else if (after.demotion !== undefined && before?.demotion === undefined) coordinators.fenced(brokerId);
    // A follower that is unfenced or reinstated now may join the ISR, and a demoted one leaves it.
    for (const partition of replicas.led()) {
      if (partition.leader?.replicas.includes(brokerId)) partition.progressed();
    }
  }
  if (delta.features.length > 0) upkeep.followFeatures(image);
  if (delta.quotas.length > 0) clientQuotas.changed();
  upkeep.setAgeClocks();
  activation.updateFencing(image);
  // Other brokers lead now. Following them for the last milliseconds would only delay the clients that still wait for
  // answers.
  if (shutdown.hasHandedOver(image)) replicas.leave(image);
  else if (activation.isActive) replicas.apply(image, delta);
  else activation.activate();
  if (delta.configs.length > 0) upkeep.followRequests();
  timeline.events.applied(delta);
  coordinators.applied(delta);
}

function logFencing({ logger, timeline }: BrokerParts): void {
  const { stallMs, patienceMs } = timeline.load;
  const cause =
    patienceMs > 0 || stallMs >= EXPLAINING_STALL_MS_MIN
      ? 'this process was overloaded or frozen, so its heartbeats were late'
      : 'this process ran, but the controller did not get its heartbeats: check the network and the controllers';
  logger.warn('fenced by the controller', { cause, stallMs });
}
