// A fork or an undelete reads one topic and writes another, so it needs what a consumer and a producer would need.
// docs/reference/permissions.md has the rules. All functions throw RequestError.

import { counted, enforce, RequestError } from '@moldau/base';
import { CLUSTER_RESOURCE } from '@moldau/metadata';
import { changesValidation, notKept } from '@moldau/object-storage';
import {
  BackupKeeperService as Coordinator,
  type DeletedTopicInfo,
  type ForkTopicRequest,
  type ListDeletedTopicsRequest,
  type ListDeletedTopicsResponse,
  type MadeTopicResponse,
  type PointSource,
  type PurgeDeletedTopicRequest,
  type PurgeDeletedTopicResponse,
  type UndeleteTopicRequest,
} from '@moldau/proto';
import { isScheduleTopic } from '@moldau/schedules';
import { PastAccess } from '../access/authorization/past-access.ts';
import type { BackupCall } from './backup-call.ts';

const ONLY_TIERED = 'Only those are kept after their deletion.';

interface Copy {
  readonly source: string;
  readonly name: string;
  readonly configs: ReadonlyMap<string, string>;
}

interface Kept {
  readonly info: DeletedTopicInfo;
  readonly past: PastAccess;
}

export async function forkTopic(call: BackupCall, given: ForkTopicRequest): Promise<MadeTopicResponse> {
  const { access } = call;
  const { source, name, storeId, pointId } = given;
  const request = { ...given, hidesBackups: given.hidesBackups || !access.allows('describeBackups', CLUSTER_RESOURCE) };
  needsToCopy(call, request);
  if (storeId === '') call.needsStore('The source of a fork needs remote.storage.enable=true.');
  const isForeign = storeId !== '' && storeId !== call.image.storeId;
  if (isForeign) {
    // This cluster's ACLs say nothing about the topics of another.
    call.needs('restoreBackup');
    enforce(access.rejection('produce', name));
  }
  const isPast = access.hasAuthorizer && (isForeign || pointId !== '');
  const point = isPast ? await describePointSource(call, request) : undefined;
  const acls = point === undefined || point.isCurrent ? call.image.acls.matching('topic', source) : point.acls?.acls;
  const past = new PastAccess(access, source, acls);
  const warnings = needsThePast(call, request, { past, isSuperseded: point?.isSuperseded === true });
  const made = await call.makeTopic('forkTopic', `topic ${name} from ${source}`, Coordinator.forkTopic, request);
  return { ...made, warnings: [...made.warnings, ...warnings] };
}

export async function undeleteTopic(call: BackupCall, request: UndeleteTopicRequest): Promise<MadeTopicResponse> {
  const copy = { source: request.name, name: request.newName || request.name, configs: request.configs };
  const { source, name } = copy;
  needsToCopy(call, copy);
  call.needsStore(ONLY_TIERED);
  const all = await keptTopics(call, request);
  const { info, past } = choose(all, request);
  const warnings = needsThePast(call, copy, { past, isSuperseded: all.at(-1)?.info !== info });
  // This ends the keeping, and other configs may delete the only copy.
  if (name === source && request.configs.size > 0 && !past.allows('deleteRecords'))
    enforce(past.rejection('alterTopicConfigs'));
  const others = all.filter((each) => each.info !== info && each.past.isVisible).length;
  if (request.topicId === '' && others > 0)
    warnings.push(
      `It is the last of ${counted(others + 1, 'deleted topic')} of that name. See moldau topic list --deleted.`,
    );
  // Pass the id, so that the storage coordinator takes the very topic that was authorized.
  const chosen = { ...request, topicId: info.topicId };
  const made = await call.makeTopic('undeleteTopic', `topic ${name} from ${source}`, Coordinator.undeleteTopic, chosen);
  return { ...made, warnings: [...made.warnings, ...warnings] };
}

export async function listDeletedTopics(
  call: BackupCall,
  request: ListDeletedTopicsRequest,
): Promise<ListDeletedTopicsResponse> {
  const all = call.hasStorageCoordinator() ? await keptTopics(call, request) : [];
  return { topics: all.filter(({ past }) => past.isVisible).map(({ info }) => info) };
}

export async function purgeDeletedTopic(
  call: BackupCall,
  request: PurgeDeletedTopicRequest,
): Promise<PurgeDeletedTopicResponse> {
  enforce(call.access.rejection('purgeTopic', request.name));
  if (request.topicId === '')
    throw new RequestError('INVALID_REQUEST', 'A purge needs the id of the topic. See moldau topic list --deleted.');
  call.needsStore(ONLY_TIERED);
  const found = (await keptTopics(call, request)).find(({ info }) => info.topicId === request.topicId);
  if (found === undefined || !(found.past.isVisible || found.past.allows('purgeTopic'))) throw notKept(request);
  enforce(found.past.rejection('purgeTopic'));
  return await call.change('purgeTopic', `topic ${request.name}`, Coordinator.purgeDeletedTopic, request);
}

/** Checks what today's ACLs decide alone. It comes first, so a denial does not tell whether the source exists. */
function needsToCopy({ access }: BackupCall, { source, name, configs }: Copy): void {
  enforce(access.rejection('consume', source));
  enforce(access.rejection('describeTopicConfigs', source));
  enforce(access.rejection('createTopic', name));
  if (name === source) return;
  enforce(access.rejection('produce', name));
  // Brokers would send the jobs of schedules whose author nobody has checked.
  if (isScheduleTopic(name) && !isScheduleTopic(source)) enforce(access.clusterRejection('restoreBackup'));
  // Otherwise only a later change of configs gives a topic records that its validation has not seen.
  if (changesValidation(configs)) enforce(access.rejection('alterTopicConfigs', name));
}

/** Checks what depends on the ACLs that the source had. Returns warnings. */
function needsThePast(
  { access }: BackupCall,
  { source, name }: Copy,
  { past, isSuperseded }: { readonly past: PastAccess; readonly isSuperseded: boolean },
): string[] {
  enforce(past.rejection('consume'));
  enforce(past.rejection('describeTopicConfigs'));
  const hasNewReaders = past.hasNewReadersIn(name);
  // Records return to their own name without Write, unless that name has served others since.
  if (isSuperseded || hasNewReaders) enforce(access.rejection('produce', name));
  if (!hasNewReaders) return [];
  return [
    `The ACLs of ${name} let users read it who could not read these records in ${source}. Check them with moldau acl list.`,
  ];
}

/** Returns the deleted topics of the name, or without one all. The oldest comes first. */
async function keptTopics(call: BackupCall, { metadataOffset, name }: ListDeletedTopicsRequest): Promise<Kept[]> {
  const list = await call.ask(Coordinator.listDeletedTopics, { metadataOffset, name });
  const acls = new Map(list.acls.map((each) => [each.topicId, each.acls?.acls]));
  return list.topics.map((info) => ({ info, past: new PastAccess(call.access, info.name, acls.get(info.topicId)) }));
}

/** Without an id, it is the last topic that the caller may know of. */
function choose(all: readonly Kept[], { name, topicId }: UndeleteTopicRequest): Kept {
  const found = all.findLast(
    ({ info, past }) =>
      info.name === name && ['', info.topicId].includes(topicId) && (past.isVisible || past.allows('consume')),
  );
  if (found === undefined) throw notKept({ name, topicId });
  return found;
}

async function describePointSource(call: BackupCall, request: ForkTopicRequest): Promise<PointSource> {
  return await call.ask(Coordinator.describePointSource, request).catch((error: unknown) => {
    if (request.hidesBackups && error instanceof RequestError && error.code === 'RESOURCE_NOT_FOUND')
      throw new RequestError(error.code, 'There is no such restore point. Ask an administrator for its id.');
    throw error;
  });
}
