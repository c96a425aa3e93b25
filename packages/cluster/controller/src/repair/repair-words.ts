/** What `moldau why` and the timeline say about the repair of replicas. No text names a topic. */
import type { NodeId } from '@moldau/base';
import type { MoveMark } from '@moldau/metadata';

/** Why a repair waits, and what ends that. */
export const OBSTACLES = {
  'no-broker': [
    'no other broker can take them',
    'start the broker, or add one. Brokers that are cordoned, demoted, about to stop, or lack a disk take none',
  ],
  'no-zone': ['no broker can take them without the loss of a zone', 'start or add a broker in the same zone'],
  'kept-zone': [
    'no broker in the same zone can take them, and auto.repair.keep.zones is set',
    'start or add a broker in that zone, or move the replicas with `moldau reassign apply`',
  ],
  'no-relief': [
    'no other broker can take them and keep the copies as far apart',
    'enlarge the disk, shorten the retention, or add a broker in the same zone',
  ],
  'own-disk': [
    'no other broker can take them, but another disk of this broker has room',
    'find it with `moldau broker directories ID`, and name it under log_dirs in a plan for `moldau reassign apply -f`',
  ],
  'room-short': [
    'no broker that could take them has room',
    'add a broker, enlarge disks, shorten the retention, or raise auto.repair.disk.max.percent',
  ],
  'room-unknown': [
    'their sizes or the free space of the other brokers are unknown',
    'check the disks of the running brokers with `moldau broker directories ID`',
  ],
  'no-leader': [
    'they have no leader to copy from, and the broker may have the last copy',
    'bring the broker back with its disk',
  ],
  'below-zones': [
    'the new replicas would be in fewer zones than min.insync.zones',
    'add brokers in more zones, or move the replicas with `moldau reassign apply`',
  ],
  'foreign-move': [
    'a reassignment that a client has started needs this broker',
    'cancel it with `moldau reassign cancel`, or give it other brokers',
  ],
  'zone-away': [
    'all brokers of a zone are away',
    'bring the zone back; if it is gone for good, remove its brokers with `moldau broker remove`',
  ],
  'many-away': [
    'more than a third of the brokers are away',
    'start them, and remove those that are gone for good with `moldau broker remove`',
  ],
  restoring: ['a restore or a recovery from the bucket is in progress', 'wait for its end'],
  rejected: ['the move breaks a rule of reassignments', 'move them with `moldau reassign apply`, which names the rule'],
  'only-copy': [
    'the move cannot be cancelled, because its new replica is one of too few copies',
    'start the brokers that have the replicas',
  ],
} as const;

export type Obstacle = keyof typeof OBSTACLES;

/** A kind of move, and the broker that it is for. */
export interface Task {
  readonly reason: MoveMark['reason'];
  readonly brokerId?: NodeId;
}

/** Returns a phrase that follows "the controller cannot". */
export function taskText({ reason, brokerId }: Task): string {
  return {
    rebuild: `rebuild replicas of broker ${brokerId} on other brokers`,
    grow: 'add replicas to internal topics',
    spread: 'spread partitions over more zones',
    relieve: `move replicas off the nearly full disk of broker ${brokerId}`,
    'give-back': `give replicas back to broker ${brokerId}`,
    balance: 'even out the replicas',
  }[reason];
}
