/** Checks the outcomes of topic changes: a created topic exists until it is deleted, and not afterwards. */
import { type Finding, Findings } from './findings.ts';

/** One change of a topic, in the order of the requests. Each topic name is used once. */
export interface TopicChange {
  readonly topic: string;
  readonly change: 'create' | 'delete';
  readonly outcome: 'acknowledged' | 'unknown' | 'refused';
}

/** `lost`: created and not deleted, but missing. `undead`: deleted, but existing. */
export type TopicViolationKind = 'lost' | 'undead';

export interface TopicVerdict {
  readonly acknowledged: number;
  readonly counts: Readonly<Record<TopicViolationKind, number>>;
  readonly violations: readonly Finding<TopicViolationKind>[];
}

/** `found` contains the topics of the cluster at the end. */
export function checkTopics(changes: Iterable<TopicChange>, found: ReadonlySet<string>): TopicVerdict {
  const findings = new Findings<TopicViolationKind>({ lost: 0, undead: 0 });
  const wanted = new Map<string, boolean | undefined>();
  let acknowledged = 0;
  for (const { topic, change, outcome } of changes) {
    if (outcome === 'refused') continue;
    if (outcome === 'acknowledged') acknowledged++;
    wanted.set(topic, outcome === 'acknowledged' ? change === 'create' : undefined);
  }
  for (const [topic, isThere] of wanted) {
    if (isThere === true && !found.has(topic)) findings.add('lost', `${topic} was created, but does not exist`);
    if (isThere === false && found.has(topic)) findings.add('undead', `${topic} was deleted, but exists`);
  }
  const { counts, violations } = findings;
  return { acknowledged, counts, violations };
}
