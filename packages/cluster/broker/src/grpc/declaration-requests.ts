import {
  checkCount,
  enforce,
  letterTopicsOf,
  RequestError,
  type RpcHandler,
  shortened,
  unaryHandler,
} from '@moldau/base';
import { type ClusterImage, declaredQueue, queueRecordsOf, topicByName } from '@moldau/metadata';
import { ControllerService, type DeclareQueueRequest, QueueApiService, ShareCoordinationService } from '@moldau/proto';
import type { Queues } from '@moldau/queues';
import type { Access } from '../access/authorization/access.ts';
import { deadLetterTopicRejection } from '../access/authorization/config-access.ts';
import { changeMetadata } from '../controller-link/controller-requests.ts';
import { withAudit } from '../requests/forwarding/forward.ts';
import { ITEMS_PER_MESSAGE_MAX } from '../requests/request-context.ts';
import type { Services } from '../requests/services.ts';

/** Handlers that store and describe the declarations of queues. */
export function declarationHandlers(services: Services, share: Queues): RpcHandler[] {
  const { authorizer, observer } = services;
  return [
    unaryHandler(QueueApiService.describeDeclarations, ({ topics }, call) => {
      checkCount(topics.length, ITEMS_PER_MESSAGE_MAX, 'topics');
      const access = authorizer.admit(call);
      for (const topic of topics) enforce(access.rejection('describeTopicConfigs', topic));
      const of = (topic: string) => queueRecordsOf(observer.image, topic).map((record) => ({ topic, record }));
      return Promise.resolve({ declarations: [...new Set(topics)].flatMap(of) });
    }),
    unaryHandler(ShareCoordinationService.listQueueEnds, ({ topicId, partitions }) =>
      Promise.resolve({ ends: partitions.map((partition) => share.endOf({ topicId, partition })) }),
    ),
    unaryHandler(QueueApiService.declareQueue, async (declaration, call) => {
      const { name, rules, copy, validateOnly } = declaration;
      const [access, image] = [authorizer.admit(call), observer.image];
      const isListed = declaredQueue(image, declaration.topic, name) !== undefined;
      authorize(access, image, { ...declaration, isListed });
      const topic = topicByName(image, declaration.topic);
      if (topic === undefined) {
        const message = `there is no topic ${shortened(declaration.topic)}: create it before its queue`;
        throw new RequestError('UNKNOWN_TOPIC_OR_PARTITION', message);
      }
      const ends = isListed || copy !== undefined ? [] : await share.states.queueEnds(topic);
      // A queue that begins to keep its failed jobs also changes the retention of its former dead-letter topics.
      const records = queueRecordsOf(image, topic.name).filter((each) => each.name === name);
      const letterTopics = [
        rules?.deadLetterTopic,
        share.configOf(name).deadLetterTopic,
        ...records.flatMap(letterTopicsOf),
      ];
      const alterableTopics = [...new Set([topic.name, ...letterTopics.flatMap((each) => each || [])])].filter((each) =>
        access.allows('alterTopicConfigs', each),
      );
      // A group that has read the topic is not new. It must not skip the partitions that were added since.
      const states = declaration.startsAtEnd && !isListed ? await share.states.list(name) : [];
      const startsAtEnd =
        declaration.startsAtEnd &&
        !states.some((each) => each.topicId === topic.topicId && each.partition === 0 && each.startOffset >= 0);
      const request = { declaration: { ...declaration, startsAtEnd }, topicId: topic.topicId, ends, alterableTopics };
      const resource = `queue ${shortened(name)} of topic ${topic.name}`;
      return await withAudit(
        access,
        () => changeMetadata(services, ControllerService.storeQueue, request),
        (response) => {
          const stored = response?.record?.rules ? `: ${JSON.stringify(response.record.rules)}` : '';
          return validateOnly ? [] : [{ action: 'declareQueue', resource: `${resource}${stored}` }];
        },
      );
    }),
  ];
}

/** The controller checks the right to the configs that the rules change. @throws RequestError */
function authorize(
  access: Access,
  image: ClusterImage,
  { name, topic, rules, copy, isListed }: DeclareQueueRequest & { readonly isListed: boolean },
): void {
  enforce(
    copy === undefined
      ? (access.rejection('declareQueue', name) ??
          access.rejection(isListed ? 'describeTopicConfigs' : 'alterTopicConfigs', topic) ??
          deadLetterTopicRejection(access, image, rules?.deadLetterTopic ?? ''))
      : access.clusterRejection('writeMirrored'),
  );
}
