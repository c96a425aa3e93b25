import { JOB_COPY_HEADERS, JOB_ID, type RecordData, type RecordHeader } from '@moldau/records';

/** Whether a topic with declared queues drops the record if a job had its id before. */
export function hasCheckedId({ headers }: RecordData): boolean {
  return headers.length > 0 && (headers.findLast(isId)?.value ?? null) !== null && !headers.some(marksCopy);
}

/** Returns why the producer may not have learned whether a job was a duplicate. */
export function unconfirmedIdReason({ isKafka, acks }: { readonly isKafka: boolean; readonly acks: unknown }): string {
  if (isKafka)
    return `with kafka:// no broker tells of duplicates, and Apache Kafka ignores the header ${JOB_ID}: use the gRPC address of Moldau`;
  if (acks === 0) return "with acks: 0 no broker tells of duplicates: use acks: 'all'";
  return `the broker has not confirmed a check of the header ${JOB_ID}, so duplicates may run: the topic needs queue.groups, which client.queue() sets`;
}

function isId({ name }: RecordHeader): boolean {
  return name === JOB_ID;
}

function marksCopy({ name }: RecordHeader): boolean {
  return JOB_COPY_HEADERS.includes(name);
}
