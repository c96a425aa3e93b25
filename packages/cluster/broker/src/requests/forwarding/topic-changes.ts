import {
  ControllerService,
  type CreatePartitionsRequest,
  CreatePartitionsResponse,
  type CreateTopicsRequest,
  CreateTopicsResponse,
  type DeleteTopicsRequest,
  DeleteTopicsResponse,
} from '@moldau/proto';
import { Screening } from '../../access/authorization/screening.ts';
import { topicDeletionRejection } from '../../access/authorization/topic-deletion.ts';
import { changeMetadata } from '../../controller-link/controller-requests.ts';
import { costOfCreation, costOfDeletion, costOfGrowth } from '../limits/mutation-costs.ts';
import { deleteTopics } from './delete-topics.ts';
import { type Change, deniedOutcome, type Forwarding, withAudit } from './forward.ts';

export async function forwardCreateTopics(
  { services, access, timeoutMs, charge }: Forwarding,
  { topics, validateOnly, guard }: CreateTopicsRequest,
): Promise<CreateTopicsResponse> {
  const screening = new Screening(topics, ({ name }) => access.rejection('createTopic', name));
  const allowed = { topics: screening.allowed, validateOnly, guard };
  charge?.(costOfCreation(services.observer.image, allowed));
  const changesOf = (answer?: CreateTopicsResponse): Change[] =>
    (validateOnly ? [] : allowed.topics).map(({ name, configs }, index) => {
      const own = configs.size === 0 ? '' : ` with ${[...configs.keys()].join(', ')}`;
      return { action: 'createTopic', resource: `topic ${name}${own}`, outcome: answer?.topics[index]?.outcome };
    });
  const response =
    allowed.topics.length === 0
      ? CreateTopicsResponse.create({})
      : await withAudit(
          access,
          () => changeMetadata(services, ControllerService.createTopics, allowed, timeoutMs),
          changesOf,
        );
  const nothing = { topicId: '', partitions: -1, replicationFactor: -1 };
  return {
    ...response,
    topics: screening.merge(response.topics, (denial) => ({ ...nothing, outcome: deniedOutcome(denial) })),
  };
}

export async function forwardDeleteTopics(
  { services, access, timeoutMs, charge }: Forwarding,
  { names, topicIds }: DeleteTopicsRequest,
): Promise<DeleteTopicsResponse> {
  const { image } = services.observer;
  const byName = new Screening(names, (name) => topicDeletionRejection(access, image, name));
  const byId = new Screening(topicIds, (topicId) => access.topicIdRejection('deleteTopic', topicId));
  const allowed = { names: byName.allowed, topicIds: byId.allowed };
  charge?.(costOfDeletion(image, allowed));
  const all = [...allowed.names, ...allowed.topicIds];
  const changesOf = (response?: DeleteTopicsResponse): Change[] =>
    all.map((given, index) => {
      return {
        action: 'deleteTopic',
        resource: `topic ${response?.topics[index]?.name || given}`,
        outcome: response?.outcomes[index],
      };
    });
  const { metadataOffset, outcomes, topics } =
    all.length === 0
      ? DeleteTopicsResponse.create({})
      : await withAudit(access, () => deleteTopics(services, allowed, timeoutMs), changesOf);
  const firstId = allowed.names.length;
  return {
    metadataOffset,
    outcomes: [...byName.merge(outcomes, deniedOutcome), ...byId.merge(outcomes.slice(firstId), deniedOutcome)],
    topics: [
      ...byName.merge(topics, (_, name) => ({ name, topicId: '' })),
      ...byId.merge(topics.slice(firstId), (_, topicId) => ({ name: '', topicId })),
    ],
  };
}

export async function forwardCreatePartitions(
  { services, access, timeoutMs, charge }: Forwarding,
  { topics, validateOnly, guard }: CreatePartitionsRequest,
): Promise<CreatePartitionsResponse> {
  const screening = new Screening(topics, ({ name }) => access.rejection('createPartitions', name));
  const allowed = { topics: screening.allowed, validateOnly, guard };
  charge?.(costOfGrowth(services.observer.image, allowed));
  const changesOf = (answer?: CreatePartitionsResponse): Change[] =>
    (validateOnly ? [] : allowed.topics).map(({ name }, index) => {
      return { action: 'createPartitions', resource: `topic ${name}`, outcome: answer?.outcomes[index] };
    });
  const response =
    allowed.topics.length === 0
      ? CreatePartitionsResponse.create({})
      : await withAudit(
          access,
          () => changeMetadata(services, ControllerService.createPartitions, allowed, timeoutMs),
          changesOf,
        );
  return { ...response, outcomes: screening.merge(response.outcomes, deniedOutcome) };
}
