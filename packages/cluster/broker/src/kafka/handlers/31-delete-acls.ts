import { RequestError } from '@moldau/base';
import { deleteAcls } from '@moldau/kafka-protocol';
import { aclFilterFromKafka, aclToKafka } from '@moldau/proto';
import { forwardDeleteAcls } from '../../requests/forwarding/cluster-changes.ts';
import { changeCluster, toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

export function deleteAclsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(deleteAcls, async ({ filters }, call) => {
    const response = await changeCluster(context, call, forwardDeleteAcls, {
      filters: filters.map(aclFilterFromKafka),
    });
    if (response instanceof RequestError)
      return { filterResults: filters.map(() => ({ ...toErrorFields(response), matchingAcls: [] })) };
    return {
      filterResults: response.results.map(({ outcome, acls }) => ({
        ...toErrorFields(outcome),
        matchingAcls: acls.map((acl) => ({ ...toErrorFields(undefined), ...aclToKafka(acl) })),
      })),
    };
  });
}
