/** Closes topics of Apache Kafka to producers by an ACL. */
import { type Acl, type Client, MoldauError } from '@moldau/client';
import { aclKey } from '@moldau/metadata';
import { type Call, failureOf, hasCode } from '../cluster/call.ts';
import type { LinkStore } from '../link/link-store.ts';
import { appliesToTopic, fenceAcl } from '../sync/rights/acl-plan.ts';

/** Replaces Kafka's message, which is a dump of the request. */
const LACKS_RIGHT = 'this user may not create ACLs in the source. Allow it Alter on the cluster there';

export const HOW_TO_REOPEN = 'delete their ACLs that deny Write to User:* there';

export interface Fence {
  /** Of the link. */
  readonly name: string;
  readonly store: LinkStore;
  readonly topics: readonly string[];
  readonly note: (text: string) => void;
}

/** Undoes {@link closeSource}, or tells the user how to. */
export async function reopenSource(source: Client, fence: Fence, call: Call): Promise<void> {
  const { name, store, topics, note } = fence;
  try {
    const names = new Set(topics);
    const fenced = store.link(name).fencedTopics.filter((topic) => names.has(topic));
    if (fenced.length === 0) return;
    await source.admin().deleteAcls(fenced.map(fenceAcl), call);
    await forgetFences(fence, fenced, call);
  } catch (error) {
    note(`topics of the source may still be read-only (${failureOf(error, undefined).message}): ${HOW_TO_REOPEN}`);
  }
}

/** Some topics may be closed even if this fails. @throws MoldauError */
export async function closeSource(source: Client, fence: Fence, call: Call): Promise<void> {
  const { name, store, topics, note } = fence;
  let acls: readonly Acl[];
  try {
    acls = await source.admin().describeAcls({ resourceType: 'topic' }, call);
  } catch (error) {
    if (hasCode(error, 'CLUSTER_AUTHORIZATION_FAILED')) throw fenceError(LACKS_RIGHT);
    if (hasCode(error, 'UNSUPPORTED_VERSION'))
      throw fenceError(
        'the source has no ACLs. Stop its producers, or take their rights away at its provider, and use --no-fence',
      );
    if (!hasCode(error, 'SECURITY_DISABLED')) throw error;
    throw fenceError('the source has no authorizer. Stop its producers, and use --no-fence');
  }
  // Such a topic is used by super users, whom no ACL stops, or by everyone, whom its first ACL locks out.
  const open = topics.find((topic) => !acls.some((acl) => appliesToTopic(acl, topic)));
  if (open !== undefined)
    throw fenceError(
      `topic ${open} has no ACL in the source, so a denial would also lock out its readers. Allow them to read it first`,
    );
  const existing = new Set(acls.map(aclKey));
  const { fencedTopics, copiesAcls } = store.link(name);
  const added: string[] = [];
  for (const topic of topics) {
    if (!existing.has(aclKey(fenceAcl(topic)))) added.push(topic);
    else if (copiesAcls && !fencedTopics.includes(topic))
      note(
        `the source already denies all writes to ${topic}, and that ACL is copied. To open the topic here: moldau acl delete --deny --user '*' --write ${topic}`,
      );
  }
  if (added.length === 0) return;
  // First, or a copier would copy the denials.
  await store.updateLink(name, (link) => ({ fencedTopics: [...new Set([...link.fencedTopics, ...added])] }), call);
  try {
    await source.admin().createAcls(added.map(fenceAcl), call);
  } catch (error) {
    if (!hasCode(error, 'CLUSTER_AUTHORIZATION_FAILED')) throw error;
    await forgetFences(fence, added, call);
    throw fenceError(LACKS_RIGHT);
  }
}

async function forgetFences({ name, store }: Fence, topics: readonly string[], call: Call): Promise<void> {
  const names = new Set(topics);
  await store.updateLink(name, (link) => ({ fencedTopics: link.fencedTopics.filter((it) => !names.has(it)) }), call);
}

function fenceError(why: string): MoldauError {
  return new MoldauError('POLICY_VIOLATION', `nothing was failed over, because --fence cannot work: ${why}`);
}
