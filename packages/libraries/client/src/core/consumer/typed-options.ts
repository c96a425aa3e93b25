import { MoldauError } from '../base/errors.ts';
import { type DeclaredTopic, isDeclaredTopic } from '../typed/typed-topic.ts';
import type { Assignment, AssignmentOptions, ConsumerOptions, GroupOptions } from './consumer-options.ts';

/** Options of a group member that reads typed topics. */
export interface TypedGroupOptions<T extends DeclaredTopic = DeclaredTopic>
  extends Omit<GroupOptions, 'key' | 'value' | 'topics'> {
  readonly topics: readonly T[];
}

/** A partition of a typed topic, or all its partitions if `partition` is missing. */
export interface TypedAssignment<T extends DeclaredTopic = DeclaredTopic> extends Omit<Assignment, 'topic'> {
  readonly topic: T;
}

/** Options of a consumer with fixed partitions of typed topics. */
export interface TypedAssignmentOptions<A extends TypedAssignment = TypedAssignment>
  extends Omit<AssignmentOptions, 'key' | 'value' | 'assignments'> {
  readonly assignments: readonly A[];
}

/** Options of a consumer of typed topics. `topics` is repeated, so that the compiler infers `T` also if `group` is misspelt. */
export type TypedOptions<T extends DeclaredTopic = DeclaredTopic> =
  (TypedGroupOptions<T> & { readonly topics?: readonly T[] }) | TypedAssignmentOptions<TypedAssignment<T>>;

/** @throws MoldauError INVALID_ARGUMENT if only some topics are typed */
export function hasTypedTopics(options: ConsumerOptions<unknown, unknown> | TypedOptions): options is TypedOptions {
  const given: unknown = 'group' in options ? options.topics : options.assignments;
  if (!Array.isArray(given)) return false;
  const topics = 'group' in options ? given : given.map((assignment) => assignment?.topic);
  if (!topics.some(isDeclaredTopic)) return false;
  if (!topics.every(isDeclaredTopic))
    throw new MoldauError(
      'INVALID_ARGUMENT',
      'a consumer reads typed topics or names, not both: define all its topics',
    );
  checkNoCodecs(options);
  return true;
}

/** Returns the typed topics, and the options with their names. */
export function withNames(options: TypedOptions): {
  readonly topics: readonly DeclaredTopic[];
  readonly options: ConsumerOptions<unknown, unknown>;
} {
  if ('group' in options)
    return { topics: options.topics, options: { ...options, topics: options.topics.map(({ name }) => name) } };
  const assignments = options.assignments.map((each) => ({ ...each, topic: each.topic.name }));
  return { topics: options.assignments.map(({ topic }) => topic), options: { ...options, assignments } };
}

/** @throws MoldauError INVALID_ARGUMENT */
export function checkNoCodecs(options: object): void {
  const { key, value } = Object(options);
  if (key === undefined && value === undefined) return;
  throw new MoldauError('INVALID_ARGUMENT', 'a typed topic decodes its records itself: leave out key and value');
}
