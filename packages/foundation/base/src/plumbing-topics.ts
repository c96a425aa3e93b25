/**
 * Plumbing topics hold the state of the brokers and services, not data of users. A name alone cannot tell them: a user may
 * have `order-status` or `price-changelog`. So a topic also needs the siblings and the segment size that its service gives it.
 * In doubt it is a user's.
 */

/** The `segment.bytes` with which the services create their topics: the first that the cluster allows. */
export const PLUMBING_SEGMENT_BYTES = { connect: ['16777216', '52428800'], streams: ['67108864'] } as const;

const RESERVED = /^(__|_moldau-)/;
const OF_CONNECT = /-(configs|offsets|status)$/;
const OF_STREAMS = /-(topology|changelog|repartition|subscriptions|responses)$/;

/** Returns a config in force; undefined if the topic does not exist, or the config is unknown. */
type PlumbingConfigOf = (
  topic: string,
  config: 'cleanup.policy' | 'segment.bytes' | 'retention.ms',
) => string | undefined;

/** The service of a plumbing topic. `reserved`: the brokers, or another use of a name that is kept from users. */
interface PlumbingOwner {
  readonly kind: 'reserved' | 'mirror' | 'registry' | 'gateway' | 'console' | 'connect' | 'streams';
  /** The id of the workers or of the application; otherwise empty. */
  readonly name: string;
}

const FIXED_OWNERS: ReadonlyMap<string, PlumbingOwner['kind']> = new Map([
  ['__mirrors', 'mirror'],
  ['_schemas', 'registry'],
  ['_schema_encoders', 'registry'],
  ['_moldau-idempotency', 'gateway'],
  ['_moldau-console-sessions', 'console'],
]);

/** Returns whose state a topic holds; undefined for a topic of a user. */
export function plumbingOwner(topic: string, configOf: PlumbingConfigOf): PlumbingOwner | undefined {
  const kind = FIXED_OWNERS.get(topic) ?? (RESERVED.test(topic) ? 'reserved' : undefined);
  if (kind !== undefined) return { kind, name: '' };
  const isState = (name: string, service: keyof typeof PLUMBING_SEGMENT_BYTES): boolean =>
    PLUMBING_SEGMENT_BYTES[service].some((bytes) => bytes === configOf(name, 'segment.bytes')) &&
    (/-(repartition|subscriptions|responses)$/.test(name)
      ? configOf(name, 'retention.ms') === '-1'
      : configOf(name, 'cleanup.policy') === 'compact');
  if (OF_CONNECT.test(topic)) {
    const name = topic.replace(OF_CONNECT, '');
    const isWhole = ['-configs', '-offsets', '-status'].every((end) => isState(name + end, 'connect'));
    return isWhole ? { kind: 'connect', name } : undefined;
  }
  if (!OF_STREAMS.test(topic) || !isState(topic, 'streams')) return undefined;
  // The id of the application may end at any hyphen.
  const ids = Array.from(topic.matchAll(/-/g), ({ index }) => topic.slice(0, index));
  const name = ids.findLast((id) => isState(`${id}-topology`, 'streams'));
  return name === undefined ? undefined : { kind: 'streams', name };
}

/** Whether {@link plumbingOwner} may ask for the configs of this topic. */
export function hasPlumbingSuffix(topic: string): boolean {
  return OF_CONNECT.test(topic) || OF_STREAMS.test(topic);
}
