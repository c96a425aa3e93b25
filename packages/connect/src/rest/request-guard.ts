/**
 * Decides who may use the REST API. A web page can make a browser send requests to loopback: a form or `fetch` with the
 * page's `Origin`, or any request under a name that the page's owner has pointed at 127.0.0.1.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { isLoopback } from '@moldau/base';
import { RestError } from './route.ts';

/** @throws RestError */
export function checkOrigin({ host = '', origin }: IncomingHttpHeaders, listensOnLoopback: boolean): void {
  const name = host
    .toLowerCase()
    .replace(/:\d*$/, '')
    .replace(/^\[(.*)\]$/, '$1');
  if (listensOnLoopback && !isLoopback(name))
    throw new RestError(403, 'The header Host must be localhost or a loopback address');
  if (origin !== undefined && origin.replace(/^https?:\/\//, '') !== host)
    throw new RestError(403, 'Requests from web pages are not allowed');
}

/** @throws RestError */
export function checkLogin({ authorization = '' }: IncomingHttpHeaders, users: Readonly<Record<string, string>>): void {
  const given = digest(Buffer.from(/^Basic +(\S+)$/i.exec(authorization)?.[1] ?? '', 'base64'));
  const matches = Object.entries(users).filter(([user, password]) =>
    timingSafeEqual(given, digest(`${user}:${password}`)),
  );
  if (matches.length === 0)
    throw new RestError(401, 'The request needs a user and a password, with Basic authentication');
}

function digest(login: string | Uint8Array): Buffer {
  return createHash('sha256').update(login).digest();
}
