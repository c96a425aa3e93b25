/** The admin's calls for backups, forks and deleted topics. They reject a misspelt field, which would choose other records. */

import {
  findUnknownOption,
  type KnownOptions,
  type OptionName,
  present,
  unixMsProblem,
  withoutUnit,
} from '@moldau/base';
import {
  BackupApiService,
  type DeleteBackupsRequest,
  type ForkTopicRequest,
  type PurgeDeletedTopicRequest,
  type RestoreBackupRequest,
  type RestoreProgress,
  type UndeleteTopicRequest,
  type VerifyBackupRequest,
  type VerifyBackupResponse,
} from '@moldau/proto';
import { checkList, checkNumber, checkObject, checkText } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { checkTopicName } from '../../core/base/topic-name.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { askStorageCoordinator, takeMetadataOffset, type Unversioned } from '../calls/admin-calls.ts';
import type { AdminOptions } from '../calls/admin-options.ts';
import type {
  BackupVerification,
  DeletedTopic,
  ForkSpec,
  MadeTopic,
  PointChoice,
  PointDeletion,
  RestoreDescription,
  RestorePoint,
  RestoreSpec,
  StoreDescription,
  UndeleteSpec,
} from './backup-types.ts';

/** Damages that a verification lists. An emptied bucket has one for each extent. */
const DAMAGES_MAX = 1000;

const POINT: KnownOptions<keyof PointChoice> = {
  names: { storeId: true, pointId: true },
  renamed: { store: 'storeId', point: 'pointId' },
};
const DELETION: KnownOptions<keyof PointDeletion> = { names: { pointIds: true, beforeMs: true } };
const RESTORE: KnownOptions<keyof RestoreSpec> = {
  ...POINT,
  names: { ...POINT.names, partial: true, keepsProtection: true },
};
const FORK: KnownOptions<keyof ForkSpec> = {
  names: { ...POINT.names, source: true, name: true, timeMs: true, configs: true, replicationFactor: true },
  renamed: { ...POINT.renamed, at: 'timeMs' },
};
const UNDELETE: KnownOptions<keyof UndeleteSpec> = {
  names: { name: true, topicId: true, newName: true, configs: true },
};

export async function listBackups(
  source: ClientParts,
  options: AdminOptions & { readonly allStores?: boolean | undefined; readonly storeId?: string | undefined },
): Promise<readonly StoreDescription[]> {
  const { storeId = '' } = options;
  checkText('storeId', storeId);
  const request = { allStores: options.allStores === true || storeId !== '', storeId };
  return (await askStorageCoordinator(source, BackupApiService.listBackups, request, options)).stores;
}

export async function createBackup(source: ClientParts, options: AdminOptions): Promise<RestorePoint> {
  return present(
    (await askStorageCoordinator(source, BackupApiService.createBackup, {}, options)).point,
    'the new point',
  );
}

export async function deleteBackups(
  source: ClientParts,
  deletion: PointDeletion,
  options: AdminOptions,
): Promise<readonly RestorePoint[]> {
  return (await askStorageCoordinator(source, BackupApiService.deleteBackups, wireDeletion(deletion), options)).points;
}

export async function verifyBackup(
  source: ClientParts,
  choice: PointChoice,
  options: AdminOptions & { readonly onProgress?: ((soFar: BackupVerification) => void) | undefined },
): Promise<BackupVerification> {
  return await verifyInParts(
    choice,
    (part) => askStorageCoordinator(source, BackupApiService.verifyBackup, part, options),
    options.onProgress,
  );
}

export async function restoreBackup(
  source: ClientParts,
  spec: RestoreSpec,
  options: AdminOptions,
): Promise<RestoreDescription> {
  const { restore } = takeMetadataOffset(
    source,
    await askStorageCoordinator(source, BackupApiService.restoreBackup, wireRestore(spec), options),
  );
  return restoreOf(present(restore, 'the restore that has begun'));
}

export async function describeRestore(
  source: ClientParts,
  options: AdminOptions,
): Promise<RestoreDescription | undefined> {
  const { restore } = takeMetadataOffset(
    source,
    await askStorageCoordinator(source, BackupApiService.describeRestore, {}, options),
  );
  return restore && restoreOf(restore);
}

export async function retireStore(
  source: ClientParts,
  storeId: string,
  options: AdminOptions & { readonly force?: boolean | undefined },
): Promise<void> {
  checkText('storeId', storeId);
  await askStorageCoordinator(
    source,
    BackupApiService.retireStore,
    { storeId, force: options.force === true },
    options,
  );
}

export async function forkTopic(source: ClientParts, spec: ForkSpec, options: AdminOptions): Promise<MadeTopic> {
  const request = wireFork(spec);
  return {
    name: request.name,
    ...takeMetadataOffset(source, await askStorageCoordinator(source, BackupApiService.forkTopic, request, options)),
  };
}

export async function undeleteTopic(
  source: ClientParts,
  spec: UndeleteSpec,
  options: AdminOptions,
): Promise<MadeTopic> {
  const request = wireUndelete(spec);
  return {
    name: request.newName,
    ...takeMetadataOffset(
      source,
      await askStorageCoordinator(source, BackupApiService.undeleteTopic, request, options),
    ),
  };
}

export async function listDeletedTopics(source: ClientParts, options: AdminOptions): Promise<readonly DeletedTopic[]> {
  const { topics } = await askStorageCoordinator(source, BackupApiService.listDeletedTopics, { name: '' }, options);
  return [...topics].sort((left, right) => right.deletedMs - left.deletedMs);
}

export async function purgeDeletedTopic(
  source: ClientParts,
  topic: Pick<DeletedTopic, 'name' | 'topicId'>,
  options: AdminOptions,
): Promise<void> {
  await askStorageCoordinator(source, BackupApiService.purgeDeletedTopic, wirePurge(topic), options);
}

async function verifyInParts(
  choice: PointChoice,
  ask: (request: Unversioned<VerifyBackupRequest>) => Promise<VerifyBackupResponse>,
  onProgress: ((soFar: BackupVerification) => void) | undefined,
): Promise<BackupVerification> {
  checkFields('verifyBackup', choice, POINT);
  const { storeId, pointId } = wirePoint(choice);
  let sum: BackupVerification = { pointId, bytes: 0, blobs: 0, damageCount: 0, damages: [] };
  let cursor = '';
  do {
    const part = await ask({ storeId, pointId: sum.pointId, cursor });
    const found = part.damages.map(({ base, end, ...rest }) => ({
      ...rest,
      startOffset: BigInt(base),
      endOffset: BigInt(end),
    }));
    sum = {
      pointId: part.pointId,
      ...(part.point && { point: part.point }),
      bytes: sum.bytes + part.bytes,
      blobs: sum.blobs + part.blobs,
      damageCount: sum.damageCount + found.length,
      damages: [...sum.damages, ...found].slice(0, DAMAGES_MAX),
    };
    cursor = part.cursor;
    onProgress?.(sum);
  } while (cursor !== '');
  return sum;
}

function wireDeletion(deletion: PointDeletion): Unversioned<DeleteBackupsRequest> {
  checkFields('deleteBackups', deletion, DELETION);
  const { pointIds = [], beforeMs } = deletion;
  if (deletion.pointIds === undefined && beforeMs === undefined)
    throw new MoldauError('INVALID_ARGUMENT', 'deleteBackups needs pointIds or beforeMs');
  checkList('pointIds', pointIds);
  for (const id of pointIds) checkText('an id in pointIds', id);
  checkTime('beforeMs', beforeMs);
  const problem = beforeMs === undefined ? undefined : unixMsProblem(beforeMs);
  if (problem !== undefined) throw new MoldauError('INVALID_ARGUMENT', `beforeMs: ${problem}`);
  return { pointIds: [...pointIds], beforeMs: beforeMs ?? 0 };
}

function checkTime(name: string, timeMs: number | undefined): void {
  if (timeMs !== undefined && !(Number.isSafeInteger(timeMs) && timeMs >= 0))
    throw new MoldauError('INVALID_ARGUMENT', `${name} must be a Unix time in whole milliseconds, not ${timeMs}`);
}

function wireRestore(spec: RestoreSpec): Unversioned<RestoreBackupRequest> {
  checkFields('restoreBackup', spec, RESTORE);
  checkText('storeId', spec.storeId);
  return { ...wirePoint(spec), partial: spec.partial === true, keepsProtection: spec.keepsProtection === true };
}

function restoreOf(progress: RestoreProgress): RestoreDescription {
  return { ...progress, point: present(progress.point, 'a restore has its point') };
}

function wireFork(spec: ForkSpec): Unversioned<ForkTopicRequest> {
  checkFields('forkTopic', spec, FORK);
  const { source, name, timeMs, replicationFactor } = spec;
  checkTopicName(source);
  checkTopicName(name);
  checkNumber('replicationFactor', replicationFactor);
  checkTime('timeMs', timeMs);
  return {
    ...wirePoint(spec),
    source,
    name,
    timeMs,
    replicationFactor,
    configs: wireConfigs(spec.configs),
    hidesBackups: false,
  };
}

function wireUndelete(spec: UndeleteSpec): Unversioned<UndeleteTopicRequest> {
  checkFields('undeleteTopic', spec, UNDELETE);
  const { name, topicId = '', newName = name } = spec;
  checkTopicName(name);
  checkTopicName(newName);
  checkText('topicId', topicId);
  return { name, topicId, newName, configs: wireConfigs(spec.configs) };
}

function wirePurge(topic: Pick<DeletedTopic, 'name' | 'topicId'>): Unversioned<PurgeDeletedTopicRequest> {
  checkObject('the argument of purgeDeletedTopic', topic);
  const { name, topicId } = topic;
  checkTopicName(name);
  checkText('topicId', topicId);
  return { name, topicId };
}

function wirePoint({ storeId = '', pointId = '' }: PointChoice): { storeId: string; pointId: string } {
  checkText('storeId', storeId);
  checkText('pointId', pointId);
  return { storeId, pointId };
}

function wireConfigs(configs: Readonly<Record<string, string>> = {}): Map<string, string> {
  checkObject('configs', configs);
  for (const [name, value] of Object.entries(configs)) checkText(`configs['${name}']`, value);
  return new Map(Object.entries(configs).map(([name, value]) => [name, withoutUnit({ name, value })]));
}

function checkFields<Spec extends object>(
  call: string,
  given: Spec,
  known: KnownOptions<NoInfer<OptionName<Spec>>>,
): void {
  checkObject(`the argument of ${call}`, given);
  const unknown = findUnknownOption<Spec>(given, known);
  if (unknown !== undefined)
    throw new MoldauError('INVALID_ARGUMENT', `${call} has no field ${unknown.option}: ${unknown.advice}`);
}
