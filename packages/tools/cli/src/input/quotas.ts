import { parseQuota } from '@moldau/base';
import { QUOTA_NAMES, type QuotaEntity, type QuotaName } from '@moldau/client';
import { usageError } from '../cli-error.ts';

/** Stands for each user, client id or address without a quota of its own. */
export const DEFAULT_ENTITY = '<default>';

/** @throws CliError */
export function quotaName(name: string): QuotaName {
  const found = QUOTA_NAMES.find((each) => each === name);
  if (found === undefined)
    throw usageError(`there is no quota ${JSON.stringify(name)}`, `use ${QUOTA_NAMES.join(', ')}`);
  return found;
}

/** @throws CliError */
export function quotaValue(name: string, text: string): number {
  const value = parseQuota(name, text);
  if (typeof value === 'number') return value;
  throw usageError(`${JSON.stringify(text)} is not a value of ${name}`, value.advice);
}

/** Returns a text that only this entity has. */
export function entityText({ user, clientId, ip }: QuotaEntity): string {
  return Object.entries({ user, clientId, ip })
    .filter(([, name]) => name !== undefined)
    .map(([part, name]) => `${part} ${name === null ? DEFAULT_ENTITY : JSON.stringify(name)}`)
    .join(', ');
}
