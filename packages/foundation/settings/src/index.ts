export {
  BACKUP,
  BACKUP_ORDER_CONFIG,
  CLAIM_CONFIG,
  UNDELETE_CONFIG,
} from './configs/backup-configs.ts';
export {
  AUTO_REPLICA_REBALANCE,
  CORDONED_LOG_DIRS,
  DISK_MOVE_RATE,
  REASSIGNMENT_RATE,
  STALL_TIME,
} from './configs/balance-configs.ts';
export { BROKER_CONFIGS, RACK_AWARE_SELECTOR, SKIPPED_RECORDS } from './configs/broker-configs.ts';
export { type ConfigDefinition, type ConfigScope, type ConfigType, isSecret } from './configs/config-definition.ts';
export { configDefinition, configProblem, integerValue, isManagedConfig, keptValue } from './configs/config-value.ts';
export { GROUP_CONFIGS, NORMAL_WAIT_MS } from './configs/group-configs.ts';
export { idleTopicConfigs } from './configs/idle-topic-configs.ts';
export { KEY_INDEX_CONFIG, type KeyIndexKind, keyIndexConfigs, keyIndexOf } from './configs/key-configs.ts';
export { DRAINED_ZONES, PREFERRED_ZONES } from './configs/leader-zone-configs.ts';
export {
  CLOSED_GROUP_CONFIGS,
  KEPT_OFFSETS_CONFIG,
  MIRROR_CONFIGS,
  type MirrorState,
  mirrorStateOf,
  ORIGINAL_DELETED_CONFIG,
} from './configs/mirror-configs.ts';
export { NODE_CONFIGS } from './configs/node-configs.ts';
export {
  AUTO_REPAIR,
  KEEP_ZONES_CONFIG,
  REPAIR_PAUSED_UNTIL,
  REPAIR_RATE,
} from './configs/repair-configs.ts';
export { SSE_ALGORITHMS, STORAGE_CONFIGS } from './configs/storage-configs.ts';
export {
  FAILOVER_POINT_CONFIG,
  SOURCE_EPOCH_CONFIG,
  TAKEOVERS_CONFIG,
  takeoverText,
  takeoverValue,
} from './configs/takeover-configs.ts';
export { isThrottled, type ThrottledReplicas, throttledReplicas } from './configs/throttled-replicas.ts';
export { REFILL_RATE, TIERING } from './configs/tiering-configs.ts';
export { TOPIC_CONFIGS } from './configs/topic-configs.ts';
export {
  BATCH_VALIDATION,
  REGISTRY_CONFIGS,
  schemaRulesOf,
  VALIDATION_CONFIGS,
} from './configs/validation-configs.ts';
export { CONFIG_DIRECTORY } from './node/config-directory.ts';
export { CLUSTER_DEFAULT_NAMES, GREATER_UNITS, SETTING_DEFINITIONS } from './node/definitions.ts';
export { allOf, demand, eachOf, Faults } from './node/faults.ts';
export { literalDoubt } from './node/literal-values.ts';
export { splitPrincipals } from './node/principal-list.ts';
export { PROPERTIES_BYTES_MAX, parseProperties } from './node/properties.ts';
export { publicSettings, type ReadSettings, readSettings, type SettingSources } from './node/read-settings.ts';
export { ConfigError, LISTENER_PREFIX, listenerPrefix, Settings } from './node/setting.ts';
