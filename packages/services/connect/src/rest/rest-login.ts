import { isSameSecret } from '@moldau/host/http';
import { RestError } from './route.ts';

/** Compares the header Authorization with the worker's own users, and returns the name. @throws RestError */
export function checkLogin(authorization: string | undefined, users: Readonly<Record<string, string>>): string {
  const given = Buffer.from(/^Basic +(\S+)$/i.exec(authorization ?? '')?.[1] ?? '', 'base64');
  const [match] = Object.entries(users).filter(([user, password]) => isSameSecret(given, `${user}:${password}`));
  if (match === undefined)
    throw new RestError(401, 'The request needs a user and a password, with Basic authentication');
  return match[0];
}
