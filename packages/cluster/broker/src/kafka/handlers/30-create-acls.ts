import { RequestError } from '@moldau/base';
import { createAcls } from '@moldau/kafka-protocol';
import { aclFromKafka } from '@moldau/proto';
import { forwardCreateAcls } from '../../requests/forwarding/cluster-changes.ts';
import { changeCluster, outcomeAt, toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

export function createAclsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(createAcls, async ({ creations }, call) => {
    const acls = creations.map((each) => aclFromKafka({ ...each, patternType: each.resourcePatternType }));
    const response = await changeCluster(context, call, forwardCreateAcls, { acls });
    return {
      results: acls.map((_, index) =>
        toErrorFields(response instanceof RequestError ? response : outcomeAt(response.outcomes, index)),
      ),
    };
  });
}
