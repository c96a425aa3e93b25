import { alterClientQuotas, describeClientQuotas } from '@moldau/kafka-protocol';
import { ApiService, type QuotaEntityPart, type QuotaMatch } from '@moldau/proto';
import { type KafkaCall, kafkaCall, throwRejection } from './kafka-call.ts';
import { outcomeOf, throwNotController } from './topic-calls.ts';

interface KafkaPart {
  readonly entityType: string;
  readonly entityName: string | null;
}

/** The names by the numbers that the Kafka protocol has for them. */
const MATCHES: readonly QuotaMatch[] = ['name', 'default', 'any'];

export const QUOTA_CALLS: readonly KafkaCall[] = [
  kafkaCall(ApiService.describeClientQuotas, async ({ filters, strict }, { ask }) => {
    const components = filters.map(({ type, match, name }) => {
      return { entityType: type, matchType: MATCHES.indexOf(match), match: match === 'name' ? name : null };
    });
    const { errorCode, errorMessage, entries } = await ask(describeClientQuotas, () => ({ components, strict }));
    throwRejection(errorCode, errorMessage);
    return { entries: (entries ?? []).map(({ entity, values }) => ({ entity: entity.map(fromKafka), values })) };
  }),

  kafkaCall(ApiService.alterClientQuotas, async ({ alterations, validateOnly }, { ask }) => {
    const asked = alterations.map(({ entity, changes }) => ({
      entity: entity.map(toKafka),
      ops: changes.map(({ key, value }) => ({ key, value: value ?? 0, remove: value === undefined })),
    }));
    const { entries } = await ask(alterClientQuotas, () => ({ entries: asked, validateOnly }));
    throwNotController(entries);
    // Kafka keeps neither the order of the entities nor that of their parts.
    const found = new Map(entries.map((entry) => [keyOf(entry.entity), entry]));
    return { metadataOffset: 0, outcomes: asked.map(({ entity }) => outcomeOf(found.get(keyOf(entity)))), notice: '' };
  }),
];

function toKafka({ type, name }: QuotaEntityPart): KafkaPart {
  return { entityType: type, entityName: name ?? null };
}

function fromKafka({ entityType, entityName }: KafkaPart): QuotaEntityPart {
  return { type: entityType, name: entityName ?? undefined };
}

function keyOf(entity: readonly KafkaPart[]): string {
  return entity
    .map(({ entityType, entityName }) => JSON.stringify([entityType, entityName]))
    .sort()
    .join();
}
