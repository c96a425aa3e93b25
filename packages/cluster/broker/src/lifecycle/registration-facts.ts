import { assert, topicPartitionKey } from '@moldau/base';
import type { LogDirectory } from '@moldau/log';
import { SUPPORTED_FEATURES } from '@moldau/metadata';
import { ReplicaReport } from '@moldau/proto';
import type { RegistrationFacts } from '../controller-link/registration.ts';
import type { BrokerParts } from './broker-parts.ts';
import type { Listeners } from './listeners.ts';

/** Returns what a broker tells the controller when it registers. */
export function registrationFacts(
  { config, directories }: Pick<BrokerParts, 'config' | 'directories'>,
  listeners: Listeners,
): RegistrationFacts {
  const { nodeId, rack = '', host = '', unit } = config;
  const { address: grpcAddress, kafkaAddress } = listeners;
  assert(grpcAddress !== '', 'a broker listens before it registers');
  const kafkaListeners = listeners.kafkaListeners.length > 1 ? listeners.kafkaListeners : [];
  const record = { brokerId: nodeId, grpcAddress, kafkaAddress, kafkaListeners, rack, host, ...directories.claims() };
  const storage = config.objectStorage;
  const objectStore = storage && { location: storage.location, secretIds: storage.secrets.map(({ id }) => id) };
  return {
    record: { ...record, objectStore, unit, features: SUPPORTED_FEATURES },
    damaged: findDamagedReplicas(directories.online),
  };
}

/**
 * Returns the damaged replicas. Two copies of one replica count as damaged: one of them is outdated, and it is unknown
 * which.
 */
function findDamagedReplicas(directories: readonly LogDirectory[]): ReplicaReport[] {
  const seen = new Set<string>();
  const damaged: ReplicaReport[] = [];
  for (const directory of directories) {
    for (const { name, damagedAt } of directory.logs()) {
      const { topicId, partition, incarnation } = name;
      const key = `${topicPartitionKey(topicId, partition)}/${incarnation}`;
      if (damagedAt !== undefined || seen.has(key))
        damaged.push(ReplicaReport.create({ topicId, partition, fault: 'damaged' }));
      seen.add(key);
    }
  }
  return damaged;
}
