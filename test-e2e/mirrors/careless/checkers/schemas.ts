import { type History, SIDES, TOPICS } from '../history.ts';
import { forcedAfter } from './forced.ts';

/** No id is given to two schemas, not even while a forced failover leaves both registries writable. */
export function* idMeansOneSchema({ registrations, audit }: History): Generator<string> {
  for (const { id, schema } of registrations) {
    const meanings = [
      ...registrations.filter((each) => each.id === id).map((each) => each.schema),
      ...SIDES.flatMap((side) => audit?.schemas[side].get(id) ?? []),
    ];
    const other = meanings.find((each) => each !== schema);
    if (other !== undefined) yield `the id ${id} means ${schema} and ${other}`;
  }
}

/** In the end both registries have each schema, unless a forced failover has lost it. */
export function* schemasStay(history: History): Generator<string> {
  for (const registration of history.registrations) {
    const lacking = SIDES.filter((side) => history.audit?.schemas[side].has(registration.id) === false);
    if (lacking.length > 0 && forcedAfter(history, registration, TOPICS.schemas).length === 0)
      yield `${lacking.join(' and ')} lacks the schema ${registration.id}`;
  }
}
