/**
 * Refuses new ACLs, quotas and members whose names would match nothing. A mirror copies what its source has, and so makes
 * its calls without these checks. What is not even of the right type is left to the checks of the call.
 */
import { aclSlip, nameSlip, quotaSlip, userSlip } from '@moldau/base';
import { checkList } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import type { NewAcl } from './acl-types.ts';
import type { QuotaAlteration } from './quota-types.ts';
import type { TeamMembership } from './team-admin.ts';

/** @throws MoldauError INVALID_ARGUMENT */
export function checkNewAcls(acls: readonly NewAcl[], cluster: { readonly hasOtherTypes: boolean }): void {
  checkList('acls', acls);
  for (const acl of acls) if (areTexts(acl?.principal, acl?.resourceName)) refuseSlip(aclSlip(acl, cluster));
}

/** The quotas of any name can be removed. @throws MoldauError INVALID_ARGUMENT */
export function checkNewQuotas(changes: readonly QuotaAlteration[]): void {
  checkList('changes', changes);
  for (const { entity, values } of changes) {
    const isSetting = Object.values(values ?? {}).some((value) => typeof value === 'number');
    if (isSetting && areTexts(entity?.user ?? '', entity?.clientId ?? '')) refuseSlip(quotaSlip(entity ?? {}));
  }
}

/** @throws MoldauError INVALID_ARGUMENT */
export function checkNewMembers(memberships: readonly TeamMembership[]): void {
  checkList('memberships', memberships);
  for (const each of memberships)
    if (areTexts(each?.team, each?.user)) refuseSlip(nameSlip('team', each.team) ?? userSlip(each.user));
}

/** @throws MoldauError INVALID_ARGUMENT */
export function refuseSlip(slip: string | undefined): void {
  if (slip !== undefined) throw new MoldauError('INVALID_ARGUMENT', slip);
}

function areTexts(...values: readonly unknown[]): boolean {
  return values.every((value) => typeof value === 'string');
}
