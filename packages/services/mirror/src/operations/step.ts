import { type Client, MoldauError } from '@moldau/client';
import { matchesPattern, unmatchedPattern } from '@moldau/metadata';
import type { MirrorLink } from '@moldau/proto';
import type { Call } from '../cluster/call.ts';
import { copiesGroup, isWorking, movedTopics } from '../cluster/link-scope.ts';
import { listCopies } from '../cluster/topics.ts';

/** The part of a link that a failover moves, while the rest goes on being copied. Names, or prefixes with `*`. */
export interface Step {
  readonly topics: readonly string[];
  readonly groups: readonly string[];
}

/**
 * Checks that each name of a step means something, and returns it with the names of its topics in place of patterns.
 *
 * @throws MoldauError
 */
export async function resolveStep(target: Client, link: MirrorLink, step: Step, call: Call): Promise<Step> {
  const invalid = (why: string): MoldauError => new MoldauError('INVALID_ARGUMENT', `nothing was failed over: ${why}`);
  if (!isWorking(link)) throw invalid(`mirror ${link.name} is ${link.state} as a whole`);
  if (step.topics.length + step.groups.length === 0) throw invalid('no topic and no group is named');
  const copies = (await listCopies(target, link, call)).map(({ name }) => name);
  const topics = [...new Set([...copies, ...movedTopics(link)])];
  const noTopic = unmatchedPattern(step.topics, topics);
  if (noTopic !== undefined) throw invalid(`mirror ${link.name} has no copy of ${noTopic}. See moldau mirror status`);
  const listed =
    step.groups.length === 0
      ? []
      : [...(await target.admin().listGroups(call)), ...(await target.admin().describeQueues('all', call))];
  const groups = listed.map(({ groupId }) => groupId).filter((id) => copiesGroup({ ...link, movedGroups: [] }, id));
  const noGroup = unmatchedPattern(step.groups, groups);
  if (noGroup !== undefined) throw invalid(`mirror ${link.name} has copied no group ${noGroup}. See moldau group list`);
  return { topics: topics.filter((name) => matchesPattern(step.topics, name)), groups: step.groups };
}
