import { NO_ERROR } from '@moldau/base';
import { createAcls, deleteAcls, describeAcls } from '@moldau/kafka-protocol';
import { ApiService, aclFilterToKafka, aclFromKafka, aclToKafka } from '@moldau/proto';
import { type KafkaCall, kafkaCall, throwRejection } from './kafka-call.ts';
import { isOwnAccessAllowed } from './own-access.ts';
import { outcomeOf, throwNotController } from './topic-calls.ts';

export const ACL_CALLS: readonly KafkaCall[] = [
  kafkaCall(ApiService.describeAcls, async (filter, context) => {
    const { errorCode, errorMessage, resources } = await context.ask(describeAcls, () => aclFilterToKafka(filter));
    throwRejection(errorCode, errorMessage);
    return {
      acls: resources.flatMap(({ acls, ...pattern }) => acls.map((acl) => aclFromKafka({ ...pattern, ...acl }))),
    };
  }),
  kafkaCall(ApiService.checkAccess, async (request, context) => ({
    allowed: await isOwnAccessAllowed(request, context),
    reason: 'unspecified' as const,
    acl: undefined,
    host: '',
  })),
  kafkaCall(ApiService.createAcls, async ({ acls }, context) => {
    const creations = acls
      .map(aclToKafka)
      .map(({ patternType, ...acl }) => ({ ...acl, resourcePatternType: patternType }));
    const { results } = await context.ask(createAcls, () => ({ creations }));
    throwNotController(results);
    return { metadataOffset: 0, outcomes: acls.map((_, index) => outcomeOf(results[index])) };
  }),
  kafkaCall(ApiService.deleteAcls, async ({ filters }, context) => {
    const { filterResults } = await context.ask(deleteAcls, () => ({ filters: filters.map(aclFilterToKafka) }));
    throwNotController(filterResults);
    const results = filters.map((_, index) => {
      const result = filterResults[index];
      const matching = result?.matchingAcls ?? [];
      const failed = matching.find(({ errorCode }) => errorCode !== NO_ERROR);
      return { outcome: outcomeOf(failed ?? result), acls: matching.map(aclFromKafka) };
    });
    return { metadataOffset: 0, results };
  }),
];
