import { topicCompaction } from '@moldau/base';
import { BACKUP, BACKUP_ORDER_CONFIG, UNDELETE_CONFIG } from './backup-configs.ts';
import { integerValue, keptValue } from './config-value.ts';
import { TIERING, TIERING_CONFIGS } from './tiering-configs.ts';
import { BATCH_VALIDATION, FORMAT_VALIDATION, STRATEGY_DEFAULT } from './validation-configs.ts';

const BEFORE_MS = 'message.timestamp.before.max.ms';

/**
 * Returns a sentence for each config of a topic that has no effect because of the others.
 *
 * @param configOf returns undefined for a default
 * @param isOwn false for a value of the cluster, which is meant for its tiered topics
 */
export function idleTopicConfigs(
  configOf: (name: string) => string | undefined,
  isOwn: (name: string) => boolean = () => true,
): string[] {
  const has = (name: string, value: string): boolean => configOf(name)?.trim().toLowerCase() === value.toLowerCase();
  const parts = ['value', 'key'].map((part) => ({
    validation: `confluent.${part}.schema.validation`,
    strategy: `confluent.${part}.subject.name.strategy`,
  }));
  const idle = parts
    .filter(
      ({ validation, strategy }) => configOf(strategy) && !has(strategy, STRATEGY_DEFAULT) && !has(validation, 'true'),
    )
    .map(({ validation, strategy }) => `${strategy} has no effect: set ${validation}=true`);
  const active = parts.find(({ validation }) => has(validation, 'true'))?.validation;
  if (has(FORMAT_VALIDATION, 'true') && active === undefined)
    idle.push(
      `${FORMAT_VALIDATION} has no effect: set ${parts.map(({ validation }) => `${validation}=true`).join(' or ')}`,
    );
  const limitsAge =
    integerValue(keptValue('topic', BEFORE_MS, configOf(BEFORE_MS) ?? 'Infinity')) < Number.MAX_SAFE_INTEGER &&
    !has('message.timestamp.type', 'LogAppendTime');
  const cause = active || (topicCompaction(configOf) !== 'none' && 'compaction') || (limitsAge && BEFORE_MS);
  if (has(BATCH_VALIDATION, 'false') && cause)
    idle.push(`${BATCH_VALIDATION}=false has no effect: ${cause} needs the check of each record`);
  if (has(TIERING, 'true')) return idle;
  // Who creates a topic does not know whether the cluster will tier it.
  const exception = configOf(TIERING) === undefined ? `, unless the cluster has ${BACKUP}=true` : '';
  // The order may be set before backups are on. It has no effect only if the topic itself switches tiering off.
  const ifLeftOut = has(TIERING, 'false') && isOwn(TIERING) ? [BACKUP_ORDER_CONFIG] : [];
  for (const { name, defaultValue = '' } of [...TIERING_CONFIGS, UNDELETE_CONFIG, ...ifLeftOut]) {
    // The flag for switching off stays set afterwards.
    if (configOf(name) && isOwn(name) && !has(name, defaultValue) && name !== 'remote.log.delete.on.disable')
      idle.push(`${name} has no effect: set ${TIERING}=true${exception}`);
  }
  return idle;
}
