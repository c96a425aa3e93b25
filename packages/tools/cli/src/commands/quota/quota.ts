import { quotaSlip } from '@moldau/base';
import type { QuotaAlteration, QuotaEntity } from '@moldau/client';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { DEFAULT_ENTITY, entityText, quotaName, quotaValue } from '../../input/quotas.ts';
import { settings } from '../../input/settings.ts';
import type { ListingSpec } from '../../output/listing.ts';
import { warnOfSlips } from '../../output/name-slips.ts';

export interface EntityOptions {
  readonly user?: string;
  readonly defaultUser?: boolean;
  readonly clientId?: string;
  readonly defaultClientId?: boolean;
  readonly ip?: string;
  readonly defaultIp?: boolean;
}

/** One quota. A value of null has been removed. */
interface QuotaRow {
  readonly entity: QuotaEntity;
  readonly quota: string;
  readonly value: number | null;
}

const QUOTAS: ListingSpec<QuotaRow> = {
  kind: 'QuotaList',
  columns: [
    { header: 'USER', value: ({ entity }) => partText(entity.user) },
    { header: 'CLIENT-ID', value: ({ entity }) => partText(entity.clientId) },
    { header: 'IP', value: ({ entity }) => partText(entity.ip) },
    { header: 'QUOTA', value: ({ quota }) => quota },
    { header: 'VALUE', value: ({ value }) => value ?? '', right: true },
  ],
};

export async function listQuotas(context: Context, options: EntityOptions): Promise<number> {
  const found = await (await context.admin()).describeQuotas(entityOf(options), context.call);
  warnOfSlips(
    context,
    found.map(({ entity }) => quotaSlip(entity)),
  );
  return await context.show({ ...QUOTAS, items: found.flatMap(rowsOf) });
}

export function setQuotas(context: Context, options: EntityOptions, texts: readonly string[]): Promise<number> {
  const values = settings(texts).map(([name, text]) => [quotaName(name), quotaValue(name, text)] as const);
  return change(context, { entity: entityOf(options), values: Object.fromEntries(values) });
}

export function unsetQuotas(context: Context, options: EntityOptions, names: readonly string[]): Promise<number> {
  const values = names.map((name) => [quotaName(name), null] as const);
  return change(context, { entity: entityOf(options), values: Object.fromEntries(values) });
}

async function change(context: Context, alteration: QuotaAlteration): Promise<number> {
  if (Object.keys(alteration.entity).length === 0)
    throw usageError('it is not said whose quota this is', 'add --user, --client-id, --ip or one of their defaults');
  const validateOnly = context.options.dryRun === true;
  const admin = await context.admin();
  const stored = await admin.describeQuotas(alteration.entity, context.call);
  const old = stored.find(({ entity }) => entityText(entity) === entityText(alteration.entity))?.values;
  const before = Object.keys(alteration.values).map((name) => [name, old?.[quotaName(name)] ?? null] as const);
  await admin.alterQuotas([{ ...alteration, expectedValues: Object.fromEntries(before) }], {
    ...context.call,
    validateOnly,
  });
  for (const [name, value] of before) if (value !== null) context.note(`the old ${name} is ${value}`);
  if (validateOnly) context.note('nothing was changed: --dry-run');
  return await context.show({ ...QUOTAS, items: rowsOf(alteration) });
}

function entityOf({ user, defaultUser, clientId, defaultClientId, ip, defaultIp }: EntityOptions): QuotaEntity {
  const parts = {
    user: defaultUser ? null : user,
    clientId: defaultClientId ? null : clientId,
    ip: defaultIp ? null : ip,
  };
  return Object.fromEntries(Object.entries(parts).filter(([, name]) => name !== undefined));
}

function rowsOf({ entity, values }: QuotaAlteration): QuotaRow[] {
  return Object.entries(values).map(([quota, value]) => ({ entity, quota, value }));
}

function partText(name: string | null | undefined): string {
  return name === null ? DEFAULT_ENTITY : (name ?? '');
}
