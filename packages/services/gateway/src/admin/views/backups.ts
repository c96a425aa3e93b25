import type { ConfigDescription, RestoreDescription, RestorePoint } from '@moldau/client';
import type { AdminScope } from '../admin-route.ts';
import type { BackupList, RestorePointData } from '../shapes/backup.ts';
import { Gaps } from './gaps.ts';

/** @throws MoldauError */
export async function backupsOf({ admin, call, links }: AdminScope): Promise<BackupList> {
  const gaps = new Gaps(call);
  const [[store], restore, configs] = await Promise.all([
    admin.listBackups(call),
    admin.describeRestore(call),
    gaps.optional('schedule', admin.describeConfigs([{ type: 'cluster', name: '' }], gaps.call), ['schedule']),
  ]);
  return {
    ...links.list('RestorePoint', (store?.points ?? []).map(pointData).reverse()),
    now_ms: Date.now(),
    store_id: store?.storeId ?? null,
    schedule: configs?.[0] === undefined ? null : scheduleOf(configs[0]),
    restore: restore === undefined ? null : restoreData(restore),
    gaps: gaps.all,
  };
}

export function pointData(point: RestorePoint): RestorePointData {
  return {
    id: point.id,
    time_ms: point.timeMs,
    topics_count: point.topicCount,
    partitions_count: point.partitionCount,
    size_bytes: point.bytes,
    left_out_count: point.leftOutCount,
    left_out: point.leftOut.map(({ topic, reason }) => ({ topic_name: topic, reason })),
    damaged: point.damaged.map(({ topic, reason }) => ({ topic_name: topic === '' ? null : topic, reason })),
  };
}

/** Returns null for Apache Kafka. */
function scheduleOf({ entries }: ConfigDescription): BackupList['schedule'] {
  const [enable, interval, retention] = ['enable', 'interval.ms', 'retention.ms'].map(
    (config) => entries.find(({ name }) => name === `backup.${config}`)?.value,
  );
  if (enable === undefined) return null;
  return { is_enabled: enable === 'true', interval_ms: Number(interval), retention_ms: Number(retention) };
}

function restoreData({ storeId, point, isDone, step, problem, warnings }: RestoreDescription): BackupList['restore'] {
  return {
    store_id: storeId,
    point: pointData(point),
    is_done: isDone,
    step,
    problem: problem || null,
    warnings: [...warnings],
  };
}
