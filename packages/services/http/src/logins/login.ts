import { createHash } from 'node:crypto';
import { HttpError } from '../http-error.ts';

/** What a caller proves itself with. */
export type Login = { readonly user: string; readonly password: string } | { readonly token: string };

/** Reads the header Authorization; undefined if there is none. @throws HttpError */
export function loginOf(authorization: string | undefined): Login | undefined {
  if (authorization === undefined) return undefined;
  const [, scheme = '', value = ''] = /^(\w+) +([!-~]+)$/.exec(authorization) ?? [];
  if (scheme.toLowerCase() === 'bearer') return { token: value };
  const [, user, password] = /^([^:]+):(.+)$/s.exec(Buffer.from(value, 'base64').toString()) ?? [];
  if (scheme.toLowerCase() === 'basic' && user !== undefined && password !== undefined) return { user, password };
  throw unauthorized('the header Authorization must be Basic with a user and a password, or Bearer with a token');
}

/** Returns the header Authorization for a login. */
export function authorizationOf(login: Login): string {
  if ('token' in login) return `Bearer ${login.token}`;
  return `Basic ${Buffer.from(`${login.user}:${login.password}`).toString('base64')}`;
}

/** Returns the user, the subject of a JWT, or a hash of another token. It is only a claim until the brokers have accepted the login. */
export function nameOf(login: Login): string {
  if ('user' in login) return login.user;
  const unnamed = `token ${createHash('sha256').update(login.token).digest('hex').slice(0, 16)}`;
  const claims = Buffer.from(login.token.split('.')[1] ?? '', 'base64url').toString();
  try {
    const { sub } = JSON.parse(claims);
    return typeof sub === 'string' ? sub : unnamed;
  } catch {
    // OAuth allows tokens of any form.
    return unnamed;
  }
}

export function unauthorized(message: string): HttpError {
  return new HttpError(401, 'AUTHENTICATION_FAILED', message);
}
