import { present } from '@moldau/base';
import { aclText } from '@moldau/metadata';
import type { Context } from '../../../context.ts';
import { SCHEMAS_TOPIC } from '../../../input/acl-rights.ts';
import { aclOf, type Declaration, type DeclaredRights } from '../../../input/declaration.ts';
import { findQueueNames, guardedSchemasTopic, queueRights } from '../../acl/queue-rights.ts';

/**
 * Adds the ACLs that the entries `send` and `work` stand for. They allow no change of a queue that the file declares.
 *
 * @throws CliError, MoldauError
 */
export async function withGrants(context: Context, declared: Declaration): Promise<Declaration> {
  const { users, teams, queues } = declared;
  const owners = [...users, ...teams];
  if (owners.every(({ grants }) => grants.length === 0)) return declared;
  const schemasTopic = await guardedSchemasTopic(context, SCHEMAS_TOPIC);
  const ofFile = new Map(
    queues.map(({ name, topic, rules }) => [name, { name, topic: topic.name, deadLetterTopic: rules.deadLetterTopic }]),
  );
  const all = new Map(ofFile);
  for (const { queue } of owners.flatMap(({ grants }) => grants))
    if (!all.has(queue)) all.set(queue, await findQueueNames(context, queue));
  const granted = <Owner extends DeclaredRights>(owner: Owner): Owner => {
    const added = owner.grants.flatMap(({ role, queue: name, principal, host }) => {
      const rights = queueRights(
        { role, queue: present(all.get(name), 'the queue'), setsUp: !ofFile.has(name) },
        schemasTopic,
      );
      return rights.map((right) => aclOf({ ...right, host, deny: false }, principal));
    });
    const distinct = new Map([...(owner.acls ?? []), ...added].map((acl) => [aclText(acl), acl]));
    return { ...owner, acls: owner.acls && [...distinct.values()] };
  };
  return { ...declared, users: users.map(granted), teams: teams.map(granted) };
}
