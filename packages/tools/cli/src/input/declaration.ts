import { INT32_MAX } from '@moldau/base';
import type { Acl } from '@moldau/client';
import { aclProblem } from '@moldau/metadata';
import { list, readShape, record, wholeNumber } from '@moldau/shapes';
import { z } from 'zod';
import { usageError } from '../cli-error.ts';
import { OPERATION_FLAGS, parsePrincipal, parseResource } from './acl-rights.ts';
import { onlyDocument } from './documents.ts';
import { isResource, topicOfResource } from './strimzi.ts';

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
  readonly partitions?: number | undefined;
  readonly replicationFactor?: number | undefined;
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

const CONFIG = record(z.string()).default({});
const COUNT = wholeNumber(1, INT32_MAX).optional();
const TOPIC = z.strictObject({ name: z.string(), partitions: COUNT, replicationFactor: COUNT, config: CONFIG });
const ACL = z.strictObject({
  operation: z.enum([...OPERATION_FLAGS.keys()]),
  resource: z.string(),
  host: z.string().default('*'),
  deny: z.boolean().default(false),
});
const USER = z.strictObject({
  name: z.string(),
  acls: list(ACL, ITEMS_MAX).optional(),
  passwordEnv: z.string().optional(),
});
const FILE = z.strictObject({
  config: CONFIG,
  topics: list(TOPIC, ITEMS_MAX).default([]),
  users: list(USER, ITEMS_MAX).default([]),
});

/** Reads one declaration, or resources of the kind KafkaTopic. @throws CliError that names the wrong field */
export function readDeclaration(
  documents: readonly unknown[],
  file: string,
  note: (text: string) => void,
): Declaration {
  const document =
    documents.length > 0 && documents.every(isResource)
      ? { topics: documents.map((each, index) => topicOfResource(each, `${file}, document ${index + 1}`, note)) }
      : onlyDocument(documents, file);
  const given = readShape(FILE, document, { where: file, fail: usageError });
  const declaration = { ...given, users: given.users.map(userOf) };
  for (const field of ['topics', 'users'] as const) {
    const names = declaration[field].map(({ name }) => name);
    const twice = names.find((name, index) => names.indexOf(name) < index);
    if (twice !== undefined) throw usageError(`${file}: ${field} has ${twice} twice`);
  }
  return declaration;
}

function userOf({ name, acls, passwordEnv }: z.infer<typeof USER>): DeclaredUser {
  const principal = parsePrincipal(name);
  // With both spellings, two entries could name one principal, and each would delete the ACLs of the other.
  if (name === principal) throw usageError(`write the user ${name} without User:`);
  return { name, passwordEnv: passwordEnv || undefined, acls: acls?.map((each) => aclOf(each, principal)) };
}

function aclOf({ operation, resource, host, deny }: z.infer<typeof ACL>, principal: string): Acl {
  const acl: Acl = { principal, operation, ...parseResource(resource), host, permission: deny ? 'deny' : 'allow' };
  const problem = aclProblem(acl);
  if (problem !== undefined) throw usageError(`${principal}: ${problem}`);
  return acl;
}
