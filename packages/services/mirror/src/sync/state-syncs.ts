import { ACL_SYNC } from './acl-sync.ts';
import { EPOCH_SYNC } from './epoch-sync.ts';
import { GROUP_CONFIG_SYNC } from './group-config-sync.ts';
import { GROUP_SYNC } from './group-sync.ts';
import { HIDDEN_POSITIONS } from './hidden-positions.ts';
import { QUEUE_SYNC } from './queue-sync.ts';
import { QUOTA_SYNC } from './quota-sync.ts';
import { RIGHTS_SYNC } from './rights-sync.ts';
import { SCHEMA_SYNC } from './schema-sync.ts';
import type { StateSync } from './state-sync.ts';
import { USER_SYNC } from './user-sync.ts';

/** All that a link copies besides topics. */
export const STATE_SYNCS: readonly StateSync[] = [
  ACL_SYNC,
  QUOTA_SYNC,
  GROUP_SYNC,
  QUEUE_SYNC,
  GROUP_CONFIG_SYNC,
  SCHEMA_SYNC,
  USER_SYNC,
  RIGHTS_SYNC,
  HIDDEN_POSITIONS,
  EPOCH_SYNC,
];
