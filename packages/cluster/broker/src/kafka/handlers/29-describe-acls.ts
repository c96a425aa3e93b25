import { RequestError } from '@moldau/base';
import { describeAcls, type ResponseInput } from '@moldau/kafka-protocol';
import { aclFilterFromKafka, aclToKafka, type KafkaAcl } from '@moldau/proto';
import { listAcls } from '../../requests/security/acls.ts';
import { toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

export function describeAclsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(describeAcls, (filter, call) => {
    try {
      const acls = listAcls(context, call, aclFilterFromKafka(filter));
      return { ...toErrorFields(undefined), resources: byPattern(acls.map(aclToKafka)) };
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      return { ...toErrorFields(error), resources: [] };
    }
  });
}

function byPattern(acls: readonly KafkaAcl[]): ResponseInput<typeof describeAcls>['resources'] {
  const resources = new Map<string, KafkaAcl & { readonly acls: KafkaAcl[] }>();
  for (const acl of acls) {
    const key = `${acl.resourceType} ${acl.patternType} ${acl.resourceName}`;
    const resource = resources.get(key) ?? { ...acl, acls: [] };
    resource.acls.push(acl);
    resources.set(key, resource);
  }
  return [...resources.values()];
}
