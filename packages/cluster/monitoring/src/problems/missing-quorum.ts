import type { ClusterId } from '@moldau/base';
import { RECOVERY_ADVICE } from '@moldau/metadata';
import type { QuorumView } from '../timeline/node-queries.ts';

export const SURVEY_ADVICE =
  "delete nothing. See what each node has with `moldau cluster quorum recover --config FILE --dry-run`, where FILE is a broker's properties file";

const STATE_TEXTS = {
  silent: 'does not answer',
  empty: 'runs without data',
  foreign: 'runs with the data of another cluster',
  running: 'runs',
} as const;

/** Why no controller is active. Without `nextStep`, the usual one applies. */
export interface MissingQuorum {
  readonly cause: string;
  readonly nextStep?: string;
}

/** Names the state of each controller, and the step that follows from all of them. */
export function missingQuorum(views: readonly QuorumView[], clusterId: ClusterId): MissingQuorum {
  const voters = views.flatMap(({ quorum }) => quorum?.voters ?? []);
  const controllers = views.map((view) => {
    const nodeId = view.quorum?.nodeId ?? voters.find(({ address }) => address === view.address)?.nodeId;
    const name = nodeId === undefined ? 'the controller' : `controller ${nodeId}`;
    const state = stateOf(view, clusterId);
    return { state, text: `${name} at ${view.address} ${STATE_TEXTS[state]}` };
  });
  const cause = controllers.map(({ text }) => text).join(', ');
  if (controllers.length === 0) return { cause };
  const lost = controllers.filter(({ state }) => state === 'empty' || state === 'foreign');
  if (lost.length * 2 >= controllers.length)
    return { cause, nextStep: `start the controllers on their own disks. If those are lost, ${SURVEY_ADVICE}` };
  if (controllers.some(({ state }) => state === 'silent')) return { cause };
  return { cause, nextStep: `check the disks of the controllers, and the network between them; ${RECOVERY_ADVICE}` };
}

function stateOf({ quorum }: QuorumView, clusterId: ClusterId): keyof typeof STATE_TEXTS {
  if (quorum === undefined) return 'silent';
  if (quorum.clusterId === '' || quorum.voters.length === 0) return 'empty';
  return clusterId === '' || quorum.clusterId === clusterId ? 'running' : 'foreign';
}
