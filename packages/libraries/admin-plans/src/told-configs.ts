import { type Admin, PartialFailureError } from '@moldau/client';
import { type Call, ifTold, isUntold } from './call.ts';

/** The configs in force of each topic or group, by its name. */
export type ConfigsByName = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** Asks for all at once. One that is missing or hidden from the caller is left out, and hides no other. @throws MoldauError */
export async function toldConfigs(
  admin: Admin,
  type: 'group' | 'topic',
  names: readonly string[],
  call: Call,
): Promise<ConfigsByName> {
  if (names.length === 0) return new Map();
  const targets = names.map((name) => ({ type, name }));
  const described = await ifTold(admin.describeConfigs(targets, call).catch(outcomesOf));
  if (!(described instanceof PartialFailureError))
    return new Map(
      described?.map(({ name, entries }) => [name, new Map(entries.map((each) => [each.name, each.value]))]),
    );
  const told = names.filter((_, at) => described.outcomes[at]?.error === undefined);
  return await toldConfigs(admin, type, told, call);
}

/** Returns a failure of some items that only says that they are missing or hidden. @throws any other */
function outcomesOf(failure: unknown): PartialFailureError {
  if (!(failure instanceof PartialFailureError)) throw failure;
  const other = failure.outcomes.find(({ error }) => error !== undefined && !isUntold(error))?.error;
  if (other !== undefined) throw other;
  return failure;
}
