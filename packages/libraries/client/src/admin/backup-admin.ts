// A misspelt field would choose other records than the caller meant, so these calls reject it.
import { findUnknownOption, type KnownOptions, type OptionName, present, RequestError } from '@moldau/base';
import type {
  ForkTopicRequest,
  PurgeDeletedTopicRequest,
  RestoreBackupRequest,
  RestoreProgress,
  UndeleteTopicRequest,
  VerifyBackupRequest,
  VerifyBackupResponse,
} from '@moldau/proto';
import { checkNumber, checkObject, checkText } from '../checks.ts';
import { checkTopicName } from '../cluster/topic-name.ts';
import { MoldauError } from '../errors.ts';
import type {
  BackupVerification,
  DeletedTopic,
  ForkSpec,
  PointChoice,
  RestoreDescription,
  RestoreSpec,
  UndeleteSpec,
} from './backup-types.ts';

/** Damages that a verification lists. An emptied bucket has one for each extent. */
const DAMAGES_MAX = 1000;

/** A request without the offset of the metadata, which the admin adds. */
export type Unversioned<Request> = Omit<Request, 'metadataOffset'>;

const POINT: KnownOptions<keyof PointChoice> = {
  names: { storeId: true, pointId: true },
  renamed: { store: 'storeId', point: 'pointId' },
};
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

export async function verifyBackup(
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

export function wireRestore(spec: RestoreSpec): Unversioned<RestoreBackupRequest> {
  checkFields('restoreBackup', spec, RESTORE);
  checkText('storeId', spec.storeId);
  return { ...wirePoint(spec), partial: spec.partial === true, keepsProtection: spec.keepsProtection === true };
}

export function restoreOf(progress: RestoreProgress): RestoreDescription {
  return { ...progress, point: present(progress.point, 'a restore has its point') };
}

export function wireFork(spec: ForkSpec): Unversioned<ForkTopicRequest> {
  checkFields('forkTopic', spec, FORK);
  const { source, name, timeMs, replicationFactor } = spec;
  checkTopicName(source);
  checkTopicName(name);
  checkNumber('replicationFactor', replicationFactor);
  if (timeMs !== undefined && !(Number.isSafeInteger(timeMs) && timeMs >= 0))
    throw new MoldauError('INVALID_ARGUMENT', `timeMs must be a Unix time in whole milliseconds, not ${timeMs}`);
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

export function wireUndelete(spec: UndeleteSpec): Unversioned<UndeleteTopicRequest> {
  checkFields('undeleteTopic', spec, UNDELETE);
  const { name, topicId = '', newName = name } = spec;
  checkTopicName(name);
  checkTopicName(newName);
  checkText('topicId', topicId);
  return { name, topicId, newName, configs: wireConfigs(spec.configs) };
}

export function wirePurge(topic: Pick<DeletedTopic, 'name' | 'topicId'>): Unversioned<PurgeDeletedTopicRequest> {
  checkObject('the argument of purgeDeletedTopic', topic);
  const { name, topicId } = topic;
  checkTopicName(name);
  checkText('topicId', topicId);
  return { name, topicId };
}

/** The keeper has applied all changes of this client before it answers. So a topic that it lacks is not worth a retry. */
export function throwFinal(error: unknown): never {
  if (!(error instanceof RequestError) || error.code !== 'UNKNOWN_TOPIC_OR_PARTITION') throw error;
  throw new MoldauError(error.code, error.message, { retriable: false, cause: error });
}

function wirePoint({ storeId = '', pointId = '' }: PointChoice): { storeId: string; pointId: string } {
  checkText('storeId', storeId);
  checkText('pointId', pointId);
  return { storeId, pointId };
}

function wireConfigs(configs: Readonly<Record<string, string>> = {}): Map<string, string> {
  checkObject('configs', configs);
  for (const [name, value] of Object.entries(configs)) checkText(`configs['${name}']`, value);
  return new Map(Object.entries(configs));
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
