/**
 * A list of topics silently lacks those that the login may not describe. A question for one name is refused, whether the
 * topic exists or not. So the source is asked for a name of each pattern, and of each ACL that could make an exception.
 */
import { type ErrorCode, errorNumber } from '@moldau/base';
import type { Client } from '@moldau/client';
import { askMetadata, partsOf } from '@moldau/client/parts';
import { matchesPattern } from '@moldau/metadata';
import type { MirrorLink } from '@moldau/proto';
import { type Call, failureOf, inParts } from './call.ts';
import { selectsTopic } from './link-scope.ts';
import { type ConfiguredTopic, inSource, listSource, type Topic } from './topics.ts';

const NAMES_PER_CALL = 1_000;
const NAME_LENGTH_MAX = 249;
const NO_ACLS = ['SECURITY_DISABLED', 'UNSUPPORTED_VERSION', 'CLUSTER_AUTHORIZATION_FAILED'];

interface Listing {
  readonly link: MirrorLink;
  readonly selects: (topic: string) => boolean;
  readonly seen: readonly Topic[];
  readonly expected: readonly Topic[];
}

/** Returns the names and patterns under which the source may have further topics. @throws MoldauError */
export async function hiddenTopics(source: Client, of: Listing, call: Call): Promise<string[]> {
  const hidden = await refused(source, of, of.link.topics, call);
  const others = [...of.expected.map(({ name }) => name), ...(await patternsOfAcls(source, call))];
  const open = others.filter((pattern) => !matchesPattern(hidden, pattern));
  return [...hidden, ...(await refused(source, of, open, call))];
}

/**
 * Returns the ids of the copies whose original is gone: the source says that it has no such topic, or shows another id.
 *
 * @throws MoldauError
 */
export async function findOrphans(
  source: Client,
  link: MirrorLink,
  copies: readonly ConfiguredTopic[],
  call: Call,
): Promise<ReadonlySet<string>> {
  if (copies.length === 0) return new Set();
  const ids = new Map((await listSource(source, link, call)).topics.map(({ name, topicId }) => [name, topicId]));
  const unlisted = copies.map(({ name }) => name).filter((name) => !ids.has(name));
  const deleted = new Set(await answeredWith(source, 'UNKNOWN_TOPIC_OR_PARTITION', unlisted, call));
  const isOrphan = (copy: ConfiguredTopic): boolean =>
    ids.has(copy.name) ? ids.get(copy.name) !== inSource(copy).topicId : deleted.has(copy.name);
  return new Set(copies.filter(isOrphan).map(({ topicId }) => topicId));
}

async function refused(source: Client, of: Listing, patterns: readonly string[], call: Call): Promise<string[]> {
  const seen = new Set(of.seen.map(({ name }) => name));
  const samples = new Map(patterns.map((it) => [it.replace(/\*$/, '-mirror-probe').slice(0, NAME_LENGTH_MAX), it]));
  const names = [...samples.keys()].filter(
    (name) => !seen.has(name) && selectsTopic(of.link, name) && of.selects(name),
  );
  return (await answeredWith(source, 'TOPIC_AUTHORIZATION_FAILED', names, call)).map((it) => samples.get(it) ?? it);
}

async function answeredWith(source: Client, code: ErrorCode, names: readonly string[], call: Call): Promise<string[]> {
  const found: string[] = [];
  for (const topics of inParts(names, NAMES_PER_CALL)) {
    const answer = await askMetadata(partsOf(source), { topics, brokersOnly: false }, call);
    for (const { name, errorCode } of answer.topics) if (errorCode === errorNumber(code)) found.push(name);
  }
  return found;
}

async function patternsOfAcls(source: Client, call: Call): Promise<string[]> {
  try {
    const acls = await source.admin().describeAcls({ resourceType: 'topic' }, call);
    return acls.map(({ resourceName, patternType }) =>
      patternType === 'prefixed' ? `${resourceName}*` : resourceName,
    );
  } catch (error) {
    if (NO_ACLS.includes(failureOf(error, call.signal).code)) return [];
    throw error;
  }
}
