import { type GroupEvent, groupEvents } from '../../ghost/group-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { isOlder } from './generation-order.ts';
import { AssignedGenerations } from './told-generations.ts';

type Commit = GroupEvent & { readonly kind: 'commit' };

export const commitsAreFenced: Invariant = {
  name: 'groups/commits-are-fenced',
  // Limits of the check: a generation counts as known once a member was told its assignment; before that, it may not be
  // replicated.
  sentence:
    'The coordinator accepts a commit only from the newest generation that any member knew when the commit was sent, and only from the newest run of a static member.',
  create() {
    const check = violationReporter(commitsAreFenced.name);
    const events = groupEvents();
    const generations = new AssignedGenerations();
    const sent = new Map<
      string,
      { readonly commit: Commit; readonly generation: number; readonly run: string | undefined }
    >();
    /** Maps `group instance` to the member id of the newest run that received an assignment. */
    const runs = new Map<string, string>();
    return ({ ghost }) => {
      for (const [index, event] of events(ghost.groups)) {
        generations.note(index, event);
        if (event.kind === 'assigned' && event.instanceId !== null) {
          runs.set(`${event.group} ${event.instanceId}`, event.memberId);
        } else if (event.kind === 'commit') {
          const generation = generations.before(event.group, index);
          sent.set(event.commitId, { commit: event, generation, run: runs.get(`${event.group} ${event.instanceId}`) });
        } else if (event.kind === 'committed') {
          const known = sent.get(event.commitId);
          sent.delete(event.commitId);
          if (known === undefined || event.outcome !== 'kept') continue;
          const { group, memberId, generation } = known.commit;
          const what = `${group}: a commit of ${memberId} in generation ${generation} is accepted`;
          // A consumer without a group commits without a generation, and no generation exists there.
          const isNewest = known.generation === 0 || !isOlder(generation, known.generation);
          check(isNewest, () => `${what}, ${known.generation} was known when it was sent`);
          check(known.run === undefined || known.run === memberId, () => `${what}, the newest run is ${known.run}`);
        }
      }
    };
  },
};
