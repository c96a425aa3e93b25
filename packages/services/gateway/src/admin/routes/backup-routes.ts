// Only the command line reaches the folders of other clusters, because this server's masks say nothing about their
// topics.

import { purgeLossText } from '@moldau/admin-plans';
import { unixMsProblem } from '@moldau/base';
import { type MadeTopic, MoldauError } from '@moldau/client';
import { HttpError } from '@moldau/http';
import type { Route } from '../../app/route.ts';
import type { Masking } from '../../decode/masking.ts';
import { adminRoute } from '../admin-route.ts';
import { configsOf } from '../lookups.ts';
import {
  BackupList,
  DeletedTopicData,
  ForkTopicRequest,
  MadeTopicData,
  PurgeTopicQuery,
  RestorePointData,
  UndeleteTopicRequest,
} from '../shapes/backup.ts';
import { listOf } from '../shapes/resource.ts';
import { backupsOf, pointData } from '../views/backups.ts';
import { forgetPolicies } from '../views/topic-configs.ts';

/** These changes wait for uploads. Proxies usually give up after a minute. */
const SLOW_CALL = { timeoutMs: 50_000 };

export function backupRoutes(): Route[] {
  return [
    adminRoute(
      { method: 'get', path: '/backups', id: 'listBackups', summary: 'List the restore points', response: BackupList },
      backupsOf,
    ),
    adminRoute(
      {
        method: 'post',
        path: '/backups',
        id: 'createBackup',
        summary: 'Make a restore point now',
        response: RestorePointData,
        creates: true,
      },
      async ({ admin }) => pointData(await admin.createBackup(SLOW_CALL)),
    ),
    adminRoute(
      { method: 'delete', path: '/backups/{point_id}', id: 'deleteBackup', summary: 'Delete a restore point' },
      async ({ admin, path }) => {
        await admin.deleteBackups({ pointIds: [path.point_id] }, SLOW_CALL);
      },
    ),
    adminRoute(
      {
        method: 'post',
        path: '/topics/{topic_name}/fork',
        id: 'forkTopic',
        summary: 'Create a topic that shares its past with a tiered one',
        body: ForkTopicRequest,
        response: MadeTopicData,
        creates: true,
        subject: ({ body }) => body.topic_name,
      },
      async ({ client, admin, decoder, path, body }) => {
        const { topic_name: name, time_ms: timeMs, point_id: pointId, replication_factor: replicationFactor } = body;
        const problem = timeMs === undefined ? undefined : unixMsProblem(timeMs);
        if (problem !== undefined) throw new MoldauError('INVALID_ARGUMENT', `time_ms: ${problem}`);
        const spec = {
          source: path.topic_name,
          name,
          timeMs,
          pointId,
          replicationFactor,
          configs: configsOf(body.configs),
        };
        checkKeepsMasks(decoder.masking, spec);
        return madeData(await admin.forkTopic(spec, SLOW_CALL).finally(() => forgetPolicies(client)));
      },
    ),
    adminRoute(
      {
        method: 'get',
        path: '/deleted-topics',
        id: 'listDeletedTopics',
        summary: 'List the deleted topics that can come back',
        response: listOf(DeletedTopicData),
      },
      async ({ admin, call, links }) =>
        links.list(
          'DeletedTopic',
          (await admin.listDeletedTopics(call)).map((topic) => ({
            topic_name: topic.name,
            topic_id: topic.topicId,
            deleted_ms: topic.deletedMs,
            expires_ms: topic.expiresMs,
            partitions_count: topic.partitions,
            size_bytes: topic.bytes,
            has_group_offsets: topic.hasGroupOffsets,
            omissions: [...topic.omissions],
            purge_loss: purgeLossText([topic]),
          })),
        ),
    ),
    adminRoute(
      {
        method: 'post',
        path: '/deleted-topics/{topic_name}/undelete',
        id: 'undeleteTopic',
        summary: 'Bring a deleted topic back',
        body: UndeleteTopicRequest,
        response: MadeTopicData,
        creates: true,
        subject: ({ body }) => body.topic_name,
      },
      async ({ client, admin, decoder, path: { topic_name: name }, body }) => {
        const spec = {
          name,
          newName: body.topic_name ?? name,
          topicId: body.topic_id,
          configs: configsOf(body.configs),
        };
        checkKeepsMasks(decoder.masking, { source: name, name: spec.newName });
        return madeData(await admin.undeleteTopic(spec, SLOW_CALL).finally(() => forgetPolicies(client)));
      },
    ),
    adminRoute(
      {
        method: 'delete',
        path: '/deleted-topics/{topic_name}',
        id: 'purgeDeletedTopic',
        summary: 'Stop keeping a deleted topic',
        query: PurgeTopicQuery,
      },
      ({ admin, path, query }) =>
        admin.purgeDeletedTopic({ name: path.topic_name, topicId: query.topic_id }, SLOW_CALL),
    ),
  ];
}

/** Masks go by the name of a topic. @throws HttpError */
function checkKeepsMasks(masking: Masking, { source, name }: { readonly source: string; readonly name: string }): void {
  const kept = masking.of(name).rules;
  if (masking.of(source).rules.every((rule) => kept.includes(rule))) return;
  const message = `${name} would show what is masked in ${source}: choose a name with the same masks, or use the command line`;
  throw new HttpError(403, 'MASKING', message);
}

function madeData({ name, topicId, partitions, warnings, hasGroupOffsets, isPartial }: MadeTopic): MadeTopicData {
  return {
    topic_name: name,
    topic_id: topicId,
    partitions_count: partitions,
    warnings: [...warnings],
    has_group_offsets: hasGroupOffsets,
    is_partial: isPartial,
  };
}
