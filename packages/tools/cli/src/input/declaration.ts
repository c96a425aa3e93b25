import { Fields, parseJson } from '@moldau/chaos';
import type { Acl } from '@moldau/client';
import { aclProblem } from '@moldau/metadata';
import { usageError } from '../cli-error.ts';
import { OPERATION_FLAGS, parsePrincipal, parseResource } from './acl-rights.ts';

/** Values of settings by their names. */
export type Config = Readonly<Record<string, string>>;

/** The file of `cluster apply`: what a cluster must have. */
export interface Declaration {
  readonly config: Config;
  readonly topics: readonly DeclaredTopic[];
  readonly users: readonly DeclaredUser[];
}

/** A count that is absent is the cluster's default for a new topic, and is not compared for an existing one. */
export interface DeclaredTopic {
  readonly name: string;
  readonly partitions: number | undefined;
  readonly replicationFactor: number | undefined;
  readonly config: Config;
}

interface DeclaredUser {
  readonly name: string;
  /** The variable with the password. Absent for a user who logs in with a certificate or a token. */
  readonly passwordEnv: string | undefined;
  /** All ACLs of the user. Absent: they stay as they are. */
  readonly acls: readonly Acl[] | undefined;
}

/** Each change is a request of its own, so a longer list would take minutes. */
const ITEMS_MAX = 1_000;
const COUNT = { min: 1, max: 2 ** 31 - 1 } as const;

/** @throws DevUsageError, CliError, which name the wrong field */
export function readDeclaration(text: string, file: string): Declaration {
  const fields = new Fields(parseJson(text, file), file);
  const declaration = {
    config: fields.settings('config'),
    topics: fields.list('topics', ITEMS_MAX).map(topicOf),
    users: fields.list('users', ITEMS_MAX).map(userOf),
  };
  fields.end();
  for (const list of ['topics', 'users'] as const) {
    const names = declaration[list].map(({ name }) => name);
    const twice = names.find((name, index) => names.indexOf(name) < index);
    if (twice !== undefined) throw usageError(`${file}: ${list} has ${twice} twice`);
  }
  return declaration;
}

function topicOf(fields: Fields): DeclaredTopic {
  const count = (name: string): number | undefined => (fields.has(name) ? fields.integer(name, COUNT) : undefined);
  const topic = {
    name: fields.text('name'),
    partitions: count('partitions'),
    replicationFactor: count('replicationFactor'),
    config: fields.settings('config'),
  };
  fields.end();
  return topic;
}

function userOf(fields: Fields): DeclaredUser {
  const name = fields.text('name');
  // With both spellings, two entries could name one principal, and each would delete the ACLs of the other.
  if (name === parsePrincipal(name)) throw usageError(`write the user ${name} without User:`);
  const acls = fields.list('acls', ITEMS_MAX).map((each) => aclOf(each, parsePrincipal(name)));
  const passwordEnv = fields.text('passwordEnv', '') || undefined;
  fields.end();
  return { name, passwordEnv, acls: fields.has('acls') ? acls : undefined };
}

function aclOf(fields: Fields, principal: string): Acl {
  const acl: Acl = {
    principal,
    operation: fields.choice('operation', [...OPERATION_FLAGS.keys()]),
    ...parseResource(fields.text('resource')),
    host: fields.text('host', '*'),
    permission: fields.flag('deny') ? 'deny' : 'allow',
  };
  fields.end();
  const problem = aclProblem(acl);
  if (problem !== undefined) throw usageError(`${principal}: ${problem}`);
  return acl;
}
