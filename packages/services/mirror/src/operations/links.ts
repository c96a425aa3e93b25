import { topicNameProblem } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { MIRRORS_TOPIC, movesAll } from '@moldau/metadata';
import { type MirrorDifference, MirrorLink } from '@moldau/proto';
import type { Call, Clusters } from '../cluster/call.ts';
import { isWorking, selectsTopic } from '../cluster/link-scope.ts';
import { isIdRejected } from '../cluster/mirror-calls.ts';
import { namesOf, reservedTopicIn } from '../cluster/name-patterns.ts';
import { configOf, isCopy, listCopies, listTopics, setConfigs, sourceTopics, targetTopics } from '../cluster/topics.ts';
import { findDifferences } from '../compare/differences.ts';
import { controlOf, scopeOf } from '../link/adoption.ts';
import { LinkStore } from '../link/link-store.ts';
import { describeMirror, MirrorControl } from '../link/mirror-control.ts';
import { STATE_SYNCS } from '../sync/state-syncs.ts';
import { applyTopicPlan, compareTopics } from '../sync/topics/topic-sync.ts';

const NAME = /^[a-zA-Z0-9][a-zA-Z0-9-]{0,62}$/;
const PATTERNS_MAX = 1_000;

export type NewLink = Pick<
  MirrorLink,
  'name' | 'sourceAddresses' | 'sourceProfile' | 'topics' | 'groups' | 'copiesAcls' | 'bytesPerSecondMax'
> &
  Partial<LinkScope>;

/** The kinds of state that a link may copy, each with its flag. */
const SCOPE_FLAGS = [
  ['copiesAcls', '--acls'],
  ['copiesQueues', '--queues'],
  ['copiesQuotas', '--quotas'],
  ['copiesUsers', '--users'],
] as const;

/** What a link copies. */
export type LinkScope = Pick<
  MirrorLink,
  | 'topics'
  | 'groups'
  | 'excludedTopics'
  | 'excludedGroups'
  | 'sourceRegistry'
  | 'targetRegistry'
  | (typeof SCOPE_FLAGS)[number][0]
>;

type Stored = Parameters<typeof controlOf>[0];

interface StoreOptions extends Call {
  readonly validateOnly?: boolean;
  /** Gets the result of {@link compareClusters}. That runs before the link is stored, so its failure changes nothing. */
  readonly onDifferences?: (differences: readonly MirrorDifference[]) => void;
}

/**
 * Stores a link, and creates the copies of the topics that the source has now. A copier fills them.
 *
 * @returns these topics
 * @throws MoldauError
 */
export async function createLink(
  clusters: Clusters,
  wanted: NewLink,
  { validateOnly, onDifferences, ...call }: StoreOptions,
): Promise<readonly { readonly name: string; readonly partitions?: number | undefined }[]> {
  const { target } = clusters;
  const link = await newLink(clusters, wanted, call);
  const control = await MirrorControl.open(target, link, call);
  checkNoFailbackRuns(control, link.name);
  await using store = await LinkStore.open(target, call);
  if (store.find(wanted.name) !== undefined)
    throw new MoldauError('DUPLICATE_RESOURCE', `mirror ${wanted.name} exists: delete it, or choose another name`);
  const existing = await targetTopics(target, link, call);
  const stopped = existing.find((topic) => isCopy(topic, link) && configOf(topic, 'mirror.state') === 'stopped');
  if (stopped !== undefined) throw unfinishedFailbackError(stopped.name);
  const plan = await compareTopics(clusters, link, existing, call);
  const [blocked] = plan.blocked;
  if (blocked !== undefined) throw new MoldauError('POLICY_VIOLATION', `topic ${blocked.topic}: ${blocked.message}`);
  onDifferences?.(await compareClusters(clusters, link, call));
  if (validateOnly === true) return plan.created;
  await store.create(call);
  // This ends what an earlier mirror of the name has left, and refuses the later of two commands.
  if (!(await control.tryTo('delete', {}, call))) throw control.overtaken();
  await store.putLink(link, control.guarded(call));
  await store.refresh(call);
  await controlOf({ target, store, name: link.name }, call);
  const [failure] = await applyTopicPlan(target, plan, call);
  if (failure === undefined) return plan.created;
  const message = `mirror ${link.name} is created, but not the copy of ${failure.topic}; its copier will try again: ${failure.message}`;
  throw new MoldauError('INVALID_REQUEST', message);
}

/** Returns the link that {@link createLink} would store. @throws MoldauError */
export async function newLink(clusters: Clusters, wanted: NewLink, call: Call): Promise<MirrorLink> {
  const link = MirrorLink.create({ copiesQuotas: true, copiesQueues: true, ...wanted, state: 'active' });
  checkLink(link);
  const admitted = await admitLink(clusters, { ...link, sourceClusterId: await checkClusters(clusters, call) }, call);
  for (const sync of STATE_SYNCS) await sync.check?.(clusters, { link: admitted, asked: wanted }, call);
  checkGranted(wanted, admitted);
  return admitted;
}

/** Returns the link without the defaults that the user's rights do not allow. @throws MoldauError */
export async function admitLink(clusters: Clusters, wanted: MirrorLink, call: Call): Promise<MirrorLink> {
  let link: MirrorLink = { ...wanted, marksOffsets: true };
  for (const sync of STATE_SYNCS) link = (await sync.admit?.(clusters, link, call)) ?? link;
  return link;
}

/**
 * Changes what a link copies, and returns it. A list replaces the stored one. New addresses must be those of
 * `clusters.source`, whose cluster id is checked.
 *
 * @throws MoldauError
 */
export async function editLink(
  clusters: Clusters,
  name: string,
  change: Partial<LinkScope & Pick<MirrorLink, 'sourceAddresses'>>,
  { validateOnly, onDifferences, ...call }: StoreOptions,
): Promise<MirrorLink> {
  const { target } = clusters;
  await using store = await LinkStore.open(target, call);
  const old = workingLink(store, name);
  const link = { ...old, ...change };
  checkLink(link);
  for (const sync of STATE_SYNCS) await sync.check?.(clusters, { link, asked: change }, call);
  checkGranted(change, await admitLink(clusters, link, call));
  const orphan = (await listCopies(target, old, call)).find((copy) => !selectsTopic(link, copy.name));
  if (orphan !== undefined) {
    const message = `the copy of ${orphan.name} would stay read-only without a mirror: fail it over with --topics, or pause the mirror and delete it`;
    throw new MoldauError('POLICY_VIOLATION', message);
  }
  await checkNoHiddenCopy({ target, store, name }, (topic) => topic !== undefined && !selectsTopic(link, topic), call);
  const plan = await compareTopics(clusters, link, await targetTopics(target, link, call), call);
  const blocked = plan.blocked.find(({ topic }) => !selectsTopic(old, topic));
  if (blocked !== undefined) throw new MoldauError('POLICY_VIOLATION', `topic ${blocked.topic}: ${blocked.message}`);
  onDifferences?.(await compareClusters(clusters, link, call));
  if (validateOnly === true) return link;
  // A failover may have begun during the comparison.
  return await updateWorkingLink({ target, store, name }, change, call);
}

/** Lists what programs will find different after a failover. The link need not be stored. @throws MoldauError */
export async function compareClusters(clusters: Clusters, link: MirrorLink, call: Call): Promise<MirrorDifference[]> {
  // A source that is down, or is another cluster, is one failure and not many differences.
  await sourceTopics(clusters.source, link, call);
  return await findDifferences(
    clusters,
    { link, store: await LinkStore.open(clusters.target, call), withHistory: true },
    call,
  );
}

/** Returns the id of the source, if the target can mirror it. @throws MoldauError */
export async function checkClusters({ source, target }: Clusters, call: Call): Promise<string> {
  const { clusterId } = await source.admin().describeCluster(call);
  if (clusterId === (await target.admin().describeCluster(call)).clusterId)
    throw new MoldauError('INVALID_ARGUMENT', 'the source is this cluster itself: name another one');
  // The controller says why if the cluster has too few brokers.
  const probe = { name: `${MIRRORS_TOPIC}-probe`, partitions: 1, configs: { 'mirror.state': 'mirroring' } };
  await target.admin().createTopics([probe], { ...call, validateOnly: true });
  return clusterId;
}

/** @throws MoldauError RESOURCE_NOT_FOUND; UNSUPPORTED_VERSION if the cluster is too old */
export async function readLink(target: Client, name: string, call: Call): Promise<MirrorLink> {
  const link = (await LinkStore.open(target, call)).link(name);
  await describeMirror(target, link, call);
  return link;
}

/** Pauses or resumes a link, or sets its rate. Resuming also tries the topics with an error again. @throws MoldauError */
export async function changeLink(
  target: Client,
  name: string,
  change: { readonly state: 'active' | 'paused' } | Pick<MirrorLink, 'bytesPerSecondMax'>,
  call: Call,
): Promise<void> {
  await using store = await LinkStore.open(target, call);
  const link = workingLink(store, name);
  if ('state' in change && change.state === 'active') {
    const copies = await listCopies(target, link, call);
    const halted = copies.filter(
      (copy) => configOf(copy, 'mirror.error') !== '' && configOf(copy, 'mirror.state') === 'mirroring',
    );
    await setConfigs(target, halted, () => ({ 'mirror.error': undefined }), call);
  }
  await updateWorkingLink({ target, store, name }, change, call);
}

async function updateWorkingLink(of: Stored, change: Partial<MirrorLink>, call: Call): Promise<MirrorLink> {
  const { store, name } = of;
  const control = await changeableControl(of, call);
  // The end of a step stores the patterns with which it began.
  if (control.state.phase !== 'copying' && Object.keys(scopeOf(store.link(name))).some((field) => field in change))
    throw underWayError('failover', name);
  await store.updateLink(name, () => ({ ...workingLink(store, name), ...change }), control.guarded(call));
  await controlOf(of, call);
  return workingLink(store, name);
}

/** Returns the record of a mirror that copies. A step that has failed does not hold up the rest. @throws MoldauError */
export async function changeableControl(of: Stored, call: Call): Promise<MirrorControl> {
  const control = await controlOf(of, call);
  const { name } = workingLink(of.store, of.name);
  const { phase, move, isRunning, failure } = control.state;
  if (phase === 'copying' || (phase === 'opening' && !movesAll(move) && (!isRunning || failure !== ''))) return control;
  throw underWayError(phase === 'failing-back' ? 'failback' : 'failover', name);
}

function underWayError(command: 'failover' | 'failback', name: string): MoldauError {
  return new MoldauError(
    'POLICY_VIOLATION',
    `a ${command} of mirror ${name} is under way: see moldau mirror status ${name}`,
  );
}

function unfinishedFailbackError(topic: string): MoldauError {
  return new MoldauError(
    'POLICY_VIOLATION',
    `topic ${topic}: a failback of it has not ended. Run that again, or export its records with moldau consume and only then delete it`,
  );
}

/** Deletes a link that has no copies left. The ACLs and offsets that it has copied stay. @throws MoldauError */
export async function deleteLink(
  target: Client,
  name: string,
  { validateOnly, ...call }: Call & { readonly validateOnly?: boolean },
): Promise<{ readonly isFenceDue: boolean }> {
  await using store = await LinkStore.open(target, call);
  const control = await MirrorControl.open(target, store.link(name), call);
  checkNoFailbackRuns(control, name);
  const link = store.link(name);
  const { isFenceDue } = control.state;
  const [copy] = await listCopies(target, link, call);
  if (copy !== undefined) {
    if (link.state === 'failed-over') throw unfinishedFailbackError(copy.name);
    const message = `mirror ${name} still has read-only copies, such as ${copy.name}: fail it over, or pause it and delete them`;
    throw new MoldauError('POLICY_VIOLATION', message);
  }
  await checkNoHiddenCopy({ target, store, name }, () => true, call);
  if (control.state.phase === 'opening' && movesAll(control.state.move)) {
    const message = `the failover of mirror ${name} has not ended: run moldau mirror failover ${name} --force first`;
    throw new MoldauError('POLICY_VIOLATION', message);
  }
  if (validateOnly !== true) {
    if (!(await control.tryTo('delete', {}, call))) throw control.overtaken();
    await store.remove(name, call);
  }
  return { isFenceDue };
}

/** @throws MoldauError */
export function workingLink(store: LinkStore, name: string): MirrorLink {
  const link = store.link(name);
  if (isWorking(link)) return link;
  const message = `mirror ${name} is ${link.state}: it no longer copies. See moldau mirror failback`;
  throw new MoldauError('POLICY_VIOLATION', message);
}

/**
 * Refuses to abandon a copy that the list of topics lacks, but that a copier has reported or stored a history for.
 *
 * @param isAbandoned gets no name for a copy that the last report lacks
 * @throws MoldauError
 */
async function checkNoHiddenCopy(
  { target, store, name }: Stored,
  isAbandoned: (topic: string | undefined) => boolean,
  call: Call,
): Promise<void> {
  const names = new Map(store.progress(name)?.topics.map(({ topicId, topic }) => [topicId, topic]));
  const ids = new Set([...names.keys(), ...store.memberKeys(name).keys()].filter((id) => isAbandoned(names.get(id))));
  const { topics } = await listTopics(target, call);
  for (const { topicId } of [...topics, ...store.link(name).failoverPoints]) ids.delete(topicId);
  for (const topicId of ids) {
    if (!(await isIdRejected(target, topicId, 'TOPIC_AUTHORIZATION_FAILED', call))) continue;
    const copy = names.get(topicId) ?? `with the id ${topicId}`;
    const message = `mirror ${name}: this user may not describe its copy ${copy}, which would stay read-only. Run this as a user who may`;
    throw new MoldauError('POLICY_VIOLATION', message);
  }
}

/** One that its command has left may be given up. @throws MoldauError */
function checkNoFailbackRuns({ state, hasLapsed }: MirrorControl, name: string): void {
  if (state.phase === 'failing-back' && state.isRunning && !hasLapsed)
    throw new MoldauError('POLICY_VIOLATION', `mirror ${name} is in the middle of a failback: wait for its end`);
}

/** A default may be left out, but not what the user has asked for. @throws MoldauError */
function checkGranted(wanted: Partial<LinkScope>, admitted: MirrorLink): void {
  const [, flag] = SCOPE_FLAGS.find(([field]) => wanted[field] === true && !admitted[field]) ?? [];
  if (flag === undefined) return;
  const message = `${flag} needs more rights in both clusters: see moldau mirror check`;
  throw new MoldauError('POLICY_VIOLATION', message);
}

/** @throws MoldauError INVALID_ARGUMENT */
function checkLink({ name, topics, groups, excludedTopics, excludedGroups }: MirrorLink): void {
  const invalid = (message: string): MoldauError => new MoldauError('INVALID_ARGUMENT', message);
  if (!NAME.test(name))
    throw invalid(`${JSON.stringify(name)} cannot name a mirror: use up to 63 letters, digits and "-"`);
  if (topics.length === 0) throw invalid('a mirror needs at least one topic or pattern');
  if (topics.length + groups.length + excludedTopics.length + excludedGroups.length > PATTERNS_MAX)
    throw invalid(`a mirror has at most ${PATTERNS_MAX} names and patterns`);
  for (const pattern of [...topics, ...excludedTopics]) {
    const names = namesOf(pattern);
    if (pattern !== '*' && topicNameProblem(names.name) !== undefined)
      throw invalid(`${JSON.stringify(pattern)} is neither a topic name nor a prefix followed by "*"`);
    const reserved = topics.includes(pattern) ? reservedTopicIn(pattern) : undefined;
    if (reserved !== undefined)
      throw invalid(`${pattern} cannot be mirrored: each cluster has its own ${reserved}. Name other topics`);
  }
  if (groups.includes('')) throw invalid('a group name is empty');
}
