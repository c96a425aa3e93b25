import path from 'node:path';
import { INT32_MAX } from '@moldau/base';
import type { Acl, DeclaredQueue, QuotaAlteration, TeamMembership } from '@moldau/client';
import { aclProblem, membershipProblem } from '@moldau/metadata';
import {
  COMPATIBILITY_LEVELS,
  type CompatibilityLevel,
  qualified,
  SCHEMA_TYPES,
  type SchemaType,
} from '@moldau/registry-client';
import { list, readShape, record, wholeNumber } from '@moldau/shapes';
import { z } from 'zod';
import { usageError } from '../cli-error.ts';
import {
  OPERATION_FLAGS,
  parsePrincipal,
  parseResource,
  parseTeam,
  type QueueRole,
  type Right,
  ROLE_FLAGS,
} from './acl-rights.ts';
import { onlyDocument } from './documents.ts';
import { QUEUE_ENTRY, queueOf } from './queue-entry.ts';
import { quotable } from './quotable.ts';
import { DEFAULT_ENTITY, entityText, quotaName, quotaValue } from './quotas.ts';
import { declarationOfResources, isResource } from './strimzi.ts';

/** Values of settings by their names. */
export type Config = Readonly<Record<string, string>>;

/** The file of `cluster apply`: what a cluster must have. */
export interface Declaration {
  /** The cluster remembers under this name which users and teams are the file's. Default: that of the file, without its ending. */
  readonly name: string;
  /** Whether the file states its name. */
  readonly isNamed: boolean;
  readonly config: Config;
  readonly topics: readonly DeclaredTopic[];
  readonly queues: readonly DeclaredQueue[];
  readonly users: readonly DeclaredUser[];
  readonly teams: readonly DeclaredTeam[];
  /** All quotas of each entity. */
  readonly quotas: readonly QuotaAlteration[];
  readonly groups: readonly { readonly name: string; readonly config: Config }[];
  readonly schemas: readonly DeclaredSchema[];
  readonly connectors: readonly DeclaredConnector[];
}

/** A count that is absent is the cluster's default for a new topic, and is not compared for an existing one. */
export interface DeclaredTopic {
  readonly name: string;
  readonly partitions?: number | undefined;
  readonly replicationFactor?: number | undefined;
  readonly config: Config;
}

/** An entry of `acls` that stands for all rights of a sender or a worker. */
interface QueueGrant extends Pick<Acl, 'principal' | 'host'> {
  readonly role: QueueRole;
  readonly queue: string;
}

export interface DeclaredRights {
  /** With the grants, all ACLs of the user or team. Absent: they stay as they are. */
  readonly acls: readonly Acl[] | undefined;
  readonly grants: readonly QueueGrant[];
  /** Whether others need the user or team too, so that it stays when the file drops it. */
  readonly isShared: boolean;
}

interface DeclaredUser extends DeclaredRights {
  readonly name: string;
  /** The variable with the password. Absent for a user who logs in with a certificate or a token. */
  readonly passwordEnv: string | undefined;
}

interface DeclaredTeam extends DeclaredRights {
  readonly name: string;
  /** All stored members. Absent: they stay as they are. */
  readonly members: readonly TeamMembership[] | undefined;
}

export interface DeclaredSchema {
  readonly subject: string;
  /** The text, or its JSON. */
  readonly schema?: unknown;
  /** Instead of `schema`. The path starts at the folder of the declaration. */
  readonly file?: string | undefined;
  readonly type?: SchemaType | undefined;
  readonly compatibility?: CompatibilityLevel | undefined;
  readonly references?: readonly DeclaredReference[] | undefined;
}

export interface DeclaredReference {
  readonly name: string;
  readonly subject: string;
  /** Default: that of the declared schema, or the latest of a subject that is not declared. */
  readonly version?: number | undefined;
}

export interface DeclaredConnector {
  readonly name: string;
  /** Not checked here, because a message must not quote its values. */
  readonly config: unknown;
  /** Absent: a new connector runs, and another keeps its state. */
  readonly state?: 'RUNNING' | 'PAUSED' | 'STOPPED' | undefined;
}

/** Each change is a request of its own, so a longer list would take minutes. */
const ITEMS_MAX = 1_000;

const SETTING = z.union([z.string(), z.number(), z.boolean()], 'a string, a number, true or false').transform(String);
const CONFIG = record(SETTING).default({});
const COUNT = quotable(wholeNumber(1, INT32_MAX)).optional();
const TOPIC = z.strictObject({ name: z.string(), partitions: COUNT, replicationFactor: COUNT, config: CONFIG });
const ACL = z.strictObject({
  // Kafka's tools print DESCRIBE_CONFIGS.
  operation: z.preprocess(
    (given) => (typeof given === 'string' ? given.toLowerCase().replaceAll('_', '-') : given),
    z.enum([...OPERATION_FLAGS.keys(), ...ROLE_FLAGS.keys()]),
  ),
  resource: z.string(),
  host: z.string().default('*'),
  deny: z.boolean().default(false),
});
const USER = z.strictObject({
  name: z.string(),
  acls: list(ACL, ITEMS_MAX).optional(),
  passwordEnv: z.string().optional(),
  shared: z.boolean().default(false),
});
const NAME = z.string('a name').min(1);
const TEAM = z.strictObject({
  name: NAME,
  members: list(NAME, ITEMS_MAX).optional(),
  acls: list(ACL, ITEMS_MAX).optional(),
  shared: z.boolean().default(false),
});
const WORD = z.string().transform((text) => text.toUpperCase().replaceAll('-', '_'));
const ENTITY_PART = z
  .string()
  .transform((name) => (name === DEFAULT_ENTITY ? null : name))
  .optional();
const QUOTA = z.strictObject({
  user: ENTITY_PART,
  clientId: ENTITY_PART,
  ip: ENTITY_PART,
  config: record(z.union([z.string(), z.number()], 'a number or a string')),
});
const GROUP = z.strictObject({ name: NAME, config: CONFIG });
const SCHEMA = z.strictObject({
  subject: NAME.transform((name) => qualified(name)),
  schema: z.unknown().optional(),
  file: NAME.optional(),
  type: WORD.pipe(z.enum(SCHEMA_TYPES)).optional(),
  compatibility: WORD.pipe(z.enum(COMPATIBILITY_LEVELS)).optional(),
  references: list(z.strictObject({ name: NAME, subject: NAME, version: COUNT }), ITEMS_MAX).optional(),
});
const CONNECTOR = z.strictObject({
  name: z.string().trim(),
  config: z.unknown().default({}),
  state: WORD.pipe(z.enum(['RUNNING', 'PAUSED', 'STOPPED'])).optional(),
});
const FILE = z.strictObject({
  name: NAME.max(255).optional(),
  config: CONFIG,
  topics: list(TOPIC, ITEMS_MAX).default([]),
  queues: list(QUEUE_ENTRY, ITEMS_MAX).default([]),
  users: list(USER, ITEMS_MAX).default([]),
  teams: list(TEAM, ITEMS_MAX).default([]),
  quotas: list(QUOTA, ITEMS_MAX).default([]),
  groups: list(GROUP, ITEMS_MAX).default([]),
  schemas: list(SCHEMA, ITEMS_MAX).default([]),
  connectors: list(CONNECTOR, ITEMS_MAX).default([]),
});

/** Reads one declaration, or resources of Strimzi. @throws CliError that names the wrong field */
export function readDeclaration(
  documents: readonly unknown[],
  file: string,
  note: (text: string) => void,
): Declaration {
  const document =
    documents.length > 0 && documents.every(isResource)
      ? declarationOfResources(documents, file, note)
      : onlyDocument(documents, file);
  const given = readShape(FILE, document, { where: file, fail: usageError });
  const declaration = {
    ...given,
    name: given.name ?? path.parse(file).name,
    isNamed: given.name !== undefined,
    queues: given.queues.map(queueOf),
    users: given.users.map(userOf),
    teams: given.teams.map(teamOf),
    quotas: given.quotas.map(quotaOf),
  };
  for (const field of ['topics', 'queues', 'users', 'teams', 'quotas', 'groups', 'schemas', 'connectors'] as const) {
    const names = declaration[field].map((each) =>
      'name' in each ? each.name : 'subject' in each ? each.subject : entityText(each.entity),
    );
    const twice = names.find((name, index) => names.indexOf(name) < index);
    if (twice !== undefined) throw usageError(`${file}: ${field} has ${twice} twice`);
  }
  return declaration;
}

function quotaOf({ config, ...entity }: z.infer<typeof QUOTA>, index: number): QuotaAlteration {
  if (entityText(entity) === '') throw usageError(`quotas[${index}] needs a user, a clientId or an ip`);
  const values = Object.entries(config).map(([name, value]) => [quotaName(name), quotaValue(name, String(value))]);
  return { entity, values: Object.fromEntries(values) };
}

function userOf({ name, acls, passwordEnv, shared }: z.infer<typeof USER>): DeclaredUser {
  const principal = parsePrincipal(name);
  // With both spellings, two entries could name one principal, and each would delete the ACLs of the other.
  if (name === principal) throw usageError(`write the user ${name} without User:`);
  return { name, passwordEnv: passwordEnv || undefined, isShared: shared, ...rightsOf(acls, principal) };
}

function teamOf({ name, members: users, acls, shared }: z.infer<typeof TEAM>): DeclaredTeam {
  const principal = parseTeam(name);
  if (name === principal) throw usageError(`write the team ${name} without Group:`);
  const members = users && [...new Set(users)].map((user) => ({ team: name, user }));
  const problem = members?.map(membershipProblem).find((each) => each !== undefined);
  if (problem !== undefined) throw usageError(`${principal}: ${problem}`);
  return { name, members, isShared: shared, ...rightsOf(acls, principal) };
}

function rightsOf(
  entries: readonly z.infer<typeof ACL>[] | undefined,
  principal: string,
): Omit<DeclaredRights, 'isShared'> {
  const acls: Acl[] = [];
  const grants: QueueGrant[] = [];
  for (const { operation, ...entry } of entries ?? []) {
    if (operation !== 'send' && operation !== 'work') acls.push(aclOf({ ...entry, operation }, principal));
    else if (entry.deny) throw usageError(`${principal}: ${operation} can only allow`, 'deny single operations');
    else grants.push({ principal, host: entry.host, role: operation, queue: entry.resource });
  }
  return { acls: entries && acls, grants };
}

/** @throws CliError */
export function aclOf(
  { operation, resource, host, deny }: Right & { host: string; deny: boolean },
  principal: string,
): Acl {
  const acl: Acl = { principal, operation, ...parseResource(resource), host, permission: deny ? 'deny' : 'allow' };
  const problem = aclProblem(acl);
  if (problem !== undefined) throw usageError(`${principal}: ${problem}`);
  return acl;
}
