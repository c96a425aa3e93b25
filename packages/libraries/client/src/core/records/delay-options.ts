type DelayPart = `${number}${'ms' | 's' | 'm' | 'h' | 'd'}`;

/** A duration such as `500ms`, `30s`, `15m`, `1.5h`, `1h30m` or `2d`. */
export type DelayText = DelayPart | `${DelayPart}${DelayPart}`;

/** When workers get a record; give at most one. Consumers get it at once. Apache Kafka has no delays, so there it is refused. */
export interface DelayOptions {
  /** Time from now, in ms or as text; at most 30 years. */
  readonly delay?: number | DelayText | undefined;
  /** A `Date`, Unix time in ms, or ISO 8601 with a zone. A time in the past means at once. */
  readonly at?: { getTime(): number } | number | string | undefined;
}
