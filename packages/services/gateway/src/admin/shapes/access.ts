import { z } from '@hono/zod-openapi';
import { NamedState, resource, validateOnly } from './resource.ts';

const ResourceType = z.enum(['TOPIC', 'GROUP', 'CLUSTER', 'TRANSACTIONAL_ID', 'DELEGATION_TOKEN', 'USER']);
const PatternType = z.enum(['LITERAL', 'PREFIXED']);
const Permission = z.enum(['ALLOW', 'DENY']);
const Operation = z.enum([
  'ALL',
  'READ',
  'WRITE',
  'CREATE',
  'DELETE',
  'ALTER',
  'DESCRIBE',
  'CLUSTER_ACTION',
  'DESCRIBE_CONFIGS',
  'ALTER_CONFIGS',
  'IDEMPOTENT_WRITE',
  'CREATE_TOKENS',
  'DESCRIBE_TOKENS',
  'TWO_PHASE_COMMIT',
]);

const problem = z.string().optional().openapi({ description: 'Why its name matches nothing.' });

/** `POST ~/acls`; `POST ~/acls:batch` takes `{ data: [...] }`. */
export const CreateAclRequest = z
  .strictObject({
    resource_type: ResourceType,
    resource_name: z.string(),
    pattern_type: PatternType,
    principal: z.string(),
    host: z.string(),
    operation: Operation,
    permission: Permission,
  })
  .openapi('CreateAclRequest');
export type CreateAclRequest = z.infer<typeof CreateAclRequest>;

/** `GET ~/acls`. `DELETE ~/acls` has the same fields in its query, and returns the deleted ones. */
export const AclData = z.object({ ...resource, ...CreateAclRequest.shape, problem }).openapi('AclData');
export type AclData = z.infer<typeof AclData>;

/** A mistyped name is rejected: it would make a deletion select more. */
export const AclFilter = z.strictObject({
  resource_type: z.enum([...ResourceType.options, 'ANY']),
  resource_name: z.string().optional(),
  pattern_type: z.enum([...PatternType.options, 'MATCH', 'ANY']),
  principal: z.string().optional(),
  host: z.string().optional(),
  operation: z.enum([...Operation.options, 'ANY']),
  permission: z.enum([...Permission.options, 'ANY']),
});

/** The query of `GET ~/access`. */
export const AccessQuery = z.object({
  principal: z.string().optional().openapi({ description: 'Default: the caller, who needs no right to ask.' }),
  operation: Operation,
  resource_type: ResourceType,
  resource_name: z.string().optional().openapi({ description: 'Without it, the caller asks about any resource.' }),
  host: z.string().optional(),
});

export const AccessData = z
  .object({
    is_allowed: z.boolean(),
    reason: z.string(),
    message: z.string(),
    acl: CreateAclRequest.nullable(),
    host: z.string(),
  })
  .openapi('AccessData');
export type AccessData = z.infer<typeof AccessData>;

const Mechanism = z.enum(['SCRAM-SHA-256', 'SCRAM-SHA-512']);

/** `GET ~/users`, `GET ~/users/{user_name}`; `DELETE` deletes the user. */
export const UserData = z
  .object({
    ...resource,
    user_name: z.string(),
    problem,
    version: z.string().optional().openapi({ description: 'Of a GET. It changes with the password.' }),
    credentials: z.array(z.object({ mechanism: Mechanism, iterations: z.int() })),
  })
  .openapi('UserData');
export type UserData = z.infer<typeof UserData>;

export const DeleteUserQuery = z.object({
  expected_version: NamedState.optional().openapi({ description: 'Answers 409 if the user has another by now.' }),
});

/** `PUT ~/users/{user_name}` creates the user, or replaces the password. */
export const SetPasswordRequest = z
  .strictObject({
    password: z.string(),
    mechanisms: z.array(Mechanism).optional(),
    iterations: z.int().optional(),
    expected_exists: z.boolean().optional().openapi({ description: 'false only creates, and true only replaces.' }),
  })
  .openapi('SetPasswordRequest');
export type SetPasswordRequest = z.infer<typeof SetPasswordRequest>;

/** `POST ~/team-members:add` and `POST ~/team-members:remove` */
export const AlterTeamRequest = z
  .strictObject({ team_name: z.string(), user_names: z.array(z.string()).min(1), ...validateOnly })
  .openapi('AlterTeamRequest');
export type AlterTeamRequest = z.infer<typeof AlterTeamRequest>;

/** `GET ~/team-members` */
export const TeamMemberData = z.object({ team_name: z.string(), user_name: z.string() }).openapi('TeamMemberData');
export type TeamMemberData = z.infer<typeof TeamMemberData>;

const QuotaEntity = z
  .array(z.strictObject({ type: z.enum(['user', 'client-id', 'ip']), name: z.string().nullable() }))
  .min(1)
  .openapi({ description: 'A name of null stands for the default.' });

/** `GET ~/quotas` */
export const QuotaData = z
  .object({ entity: QuotaEntity, values: z.record(z.string(), z.number()), problem })
  .openapi('QuotaData');
export type QuotaData = z.infer<typeof QuotaData>;

/** `POST ~/quotas:alter`. A value of null removes the quota. */
export const AlterQuotasRequest = z
  .strictObject({
    entity: QuotaEntity,
    values: z
      .record(z.string(), z.union([z.number(), z.string()]).nullable())
      .openapi({ description: 'A text may have a unit, such as `10MiB`.' }),
    expected_values: z
      .record(z.string(), z.number().nullable())
      .optional()
      .openapi({ description: 'The values on which the change was planned; null for none.' }),
    ...validateOnly,
  })
  .openapi('AlterQuotasRequest');
export type AlterQuotasRequest = z.infer<typeof AlterQuotasRequest>;
