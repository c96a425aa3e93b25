/**
 * Finds names that look right and match nothing, such as `ann ` or `user:ann`. A denial with such a name denies nothing.
 * The brokers store them as Kafka does, so that its tools and mirrors work. The admin client refuses them.
 * Blanks inside a name are no slip: the subjects of certificates and tokens have them.
 */

/** Blanks and invisible characters at either end. The subject of a certificate escapes a last blank that it means. */
const EDGES = /^[\s\p{Cf}]+|(?<![\\\s\p{Cf}])[\s\p{Cf}]+$/gu;
const TYPES = ['User', 'Group'];

interface AclNames {
  readonly principal: string;
  readonly resourceType: string;
  readonly resourceName: string;
  /** Default: literal. */
  readonly patternType?: string | undefined;
}

/** Returns why a name is a slip and how to spell it; undefined if it is none. @param what such as `subject` */
export function nameSlip(what: string, name: string): string | undefined {
  const trimmed = name.replace(EDGES, '');
  if (trimmed !== name)
    return slip(what, name, 'a blank at its start or end is part of it', trimmed === '' ? 'a name' : quote(trimmed));
  return name.endsWith('*') ? slip(what, name, 'a * in it is no wildcard', 'each name in full') : undefined;
}

/** Like {@link nameSlip}, for the name of a user without its type. */
export function userSlip(name: string): string | undefined {
  const [, bare] = /^\s*user\s*:\s*(\S.*)$/is.exec(name) ?? [];
  return bare === undefined ? nameSlip('user', name) : slip('user', name, 'it is a principal', quote(bare.trim()));
}

/** Like {@link nameSlip}, for those whom a quota applies to. Null is the default for all. */
export function quotaSlip({
  user,
  clientId,
}: Partial<Readonly<Record<'user' | 'clientId', string | null | undefined>>>): string | undefined {
  return (user ? userSlip(user) : undefined) ?? (clientId ? nameSlip('client id', clientId) : undefined);
}

/** Like {@link nameSlip}. @param hasOtherTypes whether the cluster may have principals beside users and teams */
export function aclSlip(
  acl: AclNames,
  { hasOtherTypes }: { readonly hasOtherTypes: boolean } = { hasOtherTypes: false },
): string | undefined {
  return principalSlip(acl.principal, hasOtherTypes) ?? resourceSlip(acl);
}

function principalSlip(principal: string, hasOtherTypes: boolean): string | undefined {
  const colon = principal.indexOf(':');
  const [given, name] = [principal.slice(0, colon), principal.slice(colon + 1).replace(EDGES, '')];
  // The brokers reject what has not even the form of a principal.
  if (colon < 1 || colon === principal.length - 1) return undefined;
  const type = TYPES.find((each) => each.toLowerCase() === given.replace(EDGES, '').toLowerCase());
  const wrong = (why: string, right: string): string => slip('principal', principal, why, right);
  if (type === undefined)
    return hasOtherTypes ? undefined : wrong('its type is neither User nor Group', 'User:NAME or Group:NAME');
  if (name === '') return wrong('its name is blank', `${type}:NAME`);
  if (name !== '*' && name.endsWith('*')) return wrong('principals have no prefixes', `each in full, or ${type}:*`);
  const right = `${type}:${name}`;
  return right === principal ? undefined : wrong('case and blanks count', quote(right));
}

function resourceSlip({ resourceType, resourceName: name, patternType }: AclNames): string | undefined {
  const isPrefix = patternType === 'prefixed';
  const what = `${resourceType} ${isPrefix ? 'prefix' : 'name'}`;
  if (name === '*') return isPrefix ? slip(what, name, 'a * in it is no wildcard', 'the literal name "*"') : undefined;
  if (name.endsWith('*')) return slip(what, name, 'a * in it is no wildcard', `the prefix ${quote(name.slice(0, -1))}`);
  const isForeign = resourceType === 'topic' && /[^\w.-]/.test(name);
  return (
    nameSlip(what, name) ??
    (isForeign ? slip(what, name, 'no topic has such characters', 'only a-z, A-Z, 0-9, ".", "_" and "-"') : undefined)
  );
}

function slip(what: string, name: string, why: string, right: string): string {
  return `the ${what} ${quote(name)} would match nothing, because ${why}: write ${right}`;
}

function quote(name: string): string {
  return JSON.stringify(name);
}
