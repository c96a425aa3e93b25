import { GROUP_SYNC } from './groups/group-sync.ts';
import { HIDDEN_POSITIONS } from './groups/hidden-positions.ts';
import { QUEUE_SYNC } from './queues/queue-sync.ts';
import { ACL_SYNC } from './rights/acl-sync.ts';
import { RIGHTS_SYNC } from './rights/rights-sync.ts';
import { USER_SYNC } from './rights/user-sync.ts';
import { SCHEMA_SYNC } from './schemas/schema-sync.ts';
import { GROUP_CONFIG_SYNC } from './settings/group-config-sync.ts';
import { QUOTA_SYNC } from './settings/quota-sync.ts';
import type { StateSync } from './state-sync.ts';
import { EPOCH_SYNC } from './topics/epoch-sync.ts';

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
