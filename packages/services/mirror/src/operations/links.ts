import { topicNameProblem } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { MirrorLink } from '@moldau/proto';
import type { Call, Clusters } from '../cluster/call.ts';
import { namesOf, reservedTopicIn } from '../cluster/name-patterns.ts';
import { configOf, listCopies, setConfigs, targetTopics } from '../cluster/topics.ts';
import { LinkStore } from '../link/link-store.ts';
import { applyTopicPlan, compareTopics } from '../sync/topic-sync.ts';

const NAME = /^[a-zA-Z0-9][a-zA-Z0-9-]{0,62}$/;
const PATTERNS_MAX = 1_000;

export type NewLink = Pick<
  MirrorLink,
  'name' | 'sourceAddresses' | 'sourceProfile' | 'topics' | 'groups' | 'copiesAcls' | 'bytesPerSecondMax'
>;

/**
 * Stores a link, and creates the copies of the topics that the source has now. A copier fills them.
 *
 * @returns these topics
 * @throws MoldauError
 */
export async function createLink(
  clusters: Clusters,
  wanted: NewLink,
  { validateOnly, ...call }: Call & { readonly validateOnly?: boolean },
): Promise<readonly { readonly name: string; readonly partitions?: number | undefined }[]> {
  const { target } = clusters;
  checkLink(wanted);
  await using store = await LinkStore.open(target, call);
  if (store.find(wanted.name) !== undefined)
    throw new MoldauError('DUPLICATE_RESOURCE', `mirror ${wanted.name} exists: delete it, or choose another name`);
  const link = MirrorLink.create({ ...wanted, state: 'active', sourceClusterId: await checkClusters(clusters, call) });
  const plan = await compareTopics(clusters, link, await targetTopics(target, link, call), call);
  const [blocked] = plan.blocked;
  if (blocked !== undefined) throw new MoldauError('POLICY_VIOLATION', `topic ${blocked.topic}: ${blocked.message}`);
  if (validateOnly === true) return plan.created;
  await store.create(call);
  await store.putLink(link, call);
  const [failure] = await applyTopicPlan(target, plan, call);
  if (failure === undefined) return plan.created;
  const message = `mirror ${link.name} is created, but not the copy of ${failure.topic}; its copier will try again: ${failure.message}`;
  throw new MoldauError('INVALID_REQUEST', message);
}

/** Returns the id of the source, if the target can mirror it. @throws MoldauError */
export async function checkClusters({ source, target }: Clusters, call: Call): Promise<string> {
  const { clusterId } = await source.admin().describeCluster(call);
  if (clusterId === (await target.admin().describeCluster(call)).clusterId)
    throw new MoldauError('INVALID_ARGUMENT', 'the source is this cluster itself: name another one');
  // The controller says why if the cluster is too old, or has too few brokers.
  const probe = { name: '__mirrors-probe', partitions: 1, configs: { 'mirror.state': 'mirroring' } };
  await target.admin().createTopics([probe], { ...call, validateOnly: true });
  return clusterId;
}

/** @throws MoldauError RESOURCE_NOT_FOUND */
export async function readLink(target: Client, name: string, call: Call): Promise<MirrorLink> {
  return (await LinkStore.open(target, call)).link(name);
}

/** Pauses or resumes a link, or sets its rate. Resuming also tries the topics with an error again. @throws MoldauError */
export async function changeLink(
  target: Client,
  name: string,
  change: { readonly state: 'active' | 'paused' } | Pick<MirrorLink, 'bytesPerSecondMax'>,
  call: Call,
): Promise<void> {
  await using store = await LinkStore.open(target, call);
  const link = store.link(name);
  if (link.state !== 'active' && link.state !== 'paused')
    throw new MoldauError(
      'POLICY_VIOLATION',
      `mirror ${name} is ${link.state}: it no longer copies. See moldau mirror failback`,
    );
  if ('state' in change && change.state === 'active') {
    const copies = await listCopies(target, link, call);
    const halted = copies.filter((copy) => configOf(copy, 'mirror.error') !== '');
    await setConfigs(target, halted, () => ({ 'mirror.error': undefined }), call);
  }
  await store.putLink({ ...link, ...change }, call);
}

/** Deletes a link that has no copies left. The ACLs and offsets that it has copied stay. @throws MoldauError */
export async function deleteLink(
  target: Client,
  name: string,
  { validateOnly, ...call }: Call & { readonly validateOnly?: boolean },
): Promise<void> {
  await using store = await LinkStore.open(target, call);
  const link = store.link(name);
  const [copy] = await listCopies(target, link, call);
  if (copy !== undefined) {
    const message = `mirror ${name} still has read-only copies, such as ${copy.name}: fail it over, or pause it and delete them`;
    throw new MoldauError('POLICY_VIOLATION', message);
  }
  if (validateOnly !== true) await store.remove(name, call);
}

/** @throws MoldauError INVALID_ARGUMENT */
function checkLink({ name, topics, groups }: NewLink): void {
  const invalid = (message: string): MoldauError => new MoldauError('INVALID_ARGUMENT', message);
  if (!NAME.test(name))
    throw invalid(`${JSON.stringify(name)} cannot name a mirror: use up to 63 letters, digits and "-"`);
  if (topics.length === 0) throw invalid('a mirror needs at least one topic or pattern');
  if (topics.length + groups.length > PATTERNS_MAX)
    throw invalid(`a mirror has at most ${PATTERNS_MAX} names and patterns`);
  for (const pattern of topics) {
    const names = namesOf(pattern);
    if (pattern !== '*' && topicNameProblem(names.name) !== undefined)
      throw invalid(`${JSON.stringify(pattern)} is neither a topic name nor a prefix followed by "*"`);
    const reserved = reservedTopicIn(pattern);
    if (reserved !== undefined)
      throw invalid(`${pattern} cannot be mirrored: each cluster has its own ${reserved}. Name other topics`);
  }
  if (groups.includes('')) throw invalid('a group name is empty');
}
