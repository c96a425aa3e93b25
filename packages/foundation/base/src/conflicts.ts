/**
 * Compares the state on which a change was planned with the present one, for clients and nodes alike. Each function
 * returns the message of the CONFLICT, or undefined if the change may go on. An undefined `expected` is not compared.
 *
 * A state that is already the wanted one is no conflict, so a change can be repeated after its answer was lost.
 */

interface States<T> {
  readonly expected: T | undefined;
  readonly present: T;
  readonly wanted?: T | undefined;
}

/** `present` is undefined if no topic has the name. Old Kafka clusters have empty ids, which are not compared. */
export function topicConflict(name: string, { expected, present }: States<string | undefined>): string | undefined {
  if (!expected || expected === present) return undefined;
  return conflictText(`topic ${name}`, present === undefined ? 'it was deleted' : 'it was deleted and created again');
}

/** During a move, the replicas of a partition are its target. */
export function replicasConflict(partition: string, states: States<readonly number[]>): string | undefined {
  return conflictOf(partition, 'its replicas are', states, (ids) => ids.join(', '));
}

/** null: the resource does not set the config itself. */
export function configConflict(config: string, states: States<string | null>): string | undefined {
  return conflictOf(config, 'it is', states, (value) => (value === null ? 'the default' : JSON.stringify(value)));
}

/** -1: no offset is committed. */
export function offsetConflict(partition: string, states: States<number>): string | undefined {
  return conflictOf(`the offset in ${partition}`, 'it is', states, (offset) => (offset < 0 ? 'none' : String(offset)));
}

/** 0: the quota is not set. */
export function quotaConflict(quota: string, states: States<number>): string | undefined {
  return conflictOf(`the quota ${quota}`, 'it is', states, (value) => (value === 0 ? 'unset' : String(value)));
}

/** The states say whether the user exists. */
export function userConflict(name: string, { expected, present }: States<boolean>): string | undefined {
  if (expected === undefined || expected === present) return undefined;
  return present
    ? `user ${name} exists already, and keeps its password`
    : conflictText(`user ${name}`, 'it was deleted');
}

/** Bytes of each salt in the version of a user. */
const SALT_BYTES_TOLD = 6;

/** Returns a text that changes with a user's password. It has only parts of the salts, which a login shows to anybody. */
export function userVersion(credentials: readonly { readonly salt: Uint8Array | undefined }[]): string {
  const textOf = (salt: Uint8Array): number =>
    salt.subarray(0, SALT_BYTES_TOLD).reduce((sum, byte) => sum * 256 + byte, 0);
  return credentials
    .flatMap(({ salt }) => (salt === undefined ? [] : textOf(salt).toString(36)))
    .sort()
    .join('-');
}

/** The states come from {@link userVersion}. That is empty for a missing user and over Kafka's protocol, and then not compared. */
export function userVersionConflict(name: string, { expected, present }: States<string>): string | undefined {
  if (!expected || present === '' || expected === present) return undefined;
  return conflictText(`user ${name}`, 'it has another password, or was created again');
}

/** Returns the message of a CONFLICT. */
export function conflictText(subject: string, difference: string): string {
  return `${subject} has changed since this was planned: ${difference}. Look at it again, and decide anew`;
}

function conflictOf<T>(subject: string, verb: string, states: States<T>, textOf: (state: T) => string) {
  const { expected, present, wanted } = states;
  const now = textOf(present);
  if (expected === undefined || textOf(expected) === now) return undefined;
  if (wanted !== undefined && textOf(wanted) === now) return undefined;
  return conflictText(subject, `${verb} ${now} now, not ${textOf(expected)}`);
}
