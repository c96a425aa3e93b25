import { RequestError } from '@moldau/base';
import { ZERO_UUID } from '@moldau/kafka-protocol';
import type { KafkaContext } from './kafka-context.ts';

/** Name of the listener that controllers use for each other and for brokers. */
export const CONTROLLER_LISTENER = 'CONTROLLER';

/** A voter as AddRaftVoter and RemoveRaftVoter name it. */
interface NamedVoter {
  readonly clusterId: string | null;
  readonly voterId: number;
  readonly voterDirectoryId: string;
}

/** Checks a request about a voter, independently of the state of the quorum. */
export function voterProblem({ requests }: KafkaContext, voter: NamedVoter): RequestError | undefined {
  const { clusterId } = requests.image();
  if (voter.clusterId !== null && voter.clusterId !== clusterId) {
    const message = `This is cluster ${clusterId}, not ${voter.clusterId}. Send the request to a broker of that cluster.`;
    return new RequestError('INCONSISTENT_CLUSTER_ID', message);
  }
  if (voter.voterId < 0) return new RequestError('INVALID_REQUEST', `${voter.voterId} is not a valid controller id.`);
  if (voter.voterDirectoryId !== ZERO_UUID) return undefined;
  return new RequestError(
    'INVALID_REQUEST',
    'The directory id is missing. It is required: a controller with a new disk is a different voter.',
  );
}
