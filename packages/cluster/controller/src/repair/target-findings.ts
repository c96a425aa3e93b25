/** What `moldau why` and `cluster health` say about targets that are not met, whether the repair is on or not. */
import {
  AffectedTopics,
  type ClusterImage,
  isClusterConfigSet,
  partitionTargets,
  problemOf,
  registeredZones,
  repairConfig,
  replicationFactor,
  topicByName,
  type WantedFactors,
} from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import { AUTO_REPAIR } from '@moldau/settings';

const MIN_ZONES = 'min.insync.zones';

export function targetFindings(image: ClusterImage, factors: WantedFactors): ClusterProblem[] {
  return [...tooFewReplicas(image, factors), ...unchosenZones(image)];
}

/** A replica that is being added counts only when the move has ended. */
function tooFewReplicas(image: ClusterImage, factors: WantedFactors): ClusterProblem[] {
  const targetOf = partitionTargets(image, factors);
  const short = new AffectedTopics();
  for (const [topic, factor] of factors)
    for (const state of topicByName(image, topic)?.partitions ?? [])
      if (replicationFactor(state) < Math.min(factor, targetOf(state).replicaCount)) short.add(topic, state.partition);
  const topics = short.sorted();
  if (topics.length === 0) return [];
  return [
    problemOf('too-few-replicas', {
      summary: 'internal topics have fewer replicas than they should',
      cause: 'they were created with fewer brokers, or with a lower replication factor',
      nextStep: repairConfig(image).isEnabled
        ? 'the controller adds replicas once the present ones are in sync; `moldau why` shows what holds it up'
        : `run \`moldau cluster config set ${AUTO_REPAIR}=true\`, or \`moldau reassign apply TOPIC --replication-factor COUNT\``,
      topics,
    }),
  ];
}

/** With two zones, each value gives something up, so no default is right. */
function unchosenZones(image: ClusterImage): ClusterProblem[] {
  if (registeredZones(image).length !== 2 || isClusterConfigSet(image, MIN_ZONES)) return [];
  return [
    problemOf('min-zones-unchosen', {
      summary: `the brokers are in two zones, and nobody has chosen ${MIN_ZONES}`,
      nextStep: `run \`moldau cluster config set ${MIN_ZONES}=2\`, so that the loss of a zone stops writes and loses no acknowledged record. With 1, writes go on and records may be lost`,
    }),
  ];
}
