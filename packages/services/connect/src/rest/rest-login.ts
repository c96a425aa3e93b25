import { isSameSecret } from '@moldau/host/http';
import { RestError } from './route.ts';

/** Compares the header Authorization with the worker's own users. @throws RestError */
export function checkLogin(authorization: string | undefined, users: Readonly<Record<string, string>>): void {
  const given = Buffer.from(/^Basic +(\S+)$/i.exec(authorization ?? '')?.[1] ?? '', 'base64');
  const matches = Object.entries(users).filter(([user, password]) => isSameSecret(given, `${user}:${password}`));
  if (matches.length === 0)
    throw new RestError(401, 'The request needs a user and a password, with Basic authentication');
}
