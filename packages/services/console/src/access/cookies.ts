import type { Context } from 'hono';
import { getCookie } from 'hono/cookie';

export interface Cookie {
  readonly value: string;
  /** The cookie's attribute SameSite. Default Strict. */
  readonly sameSite?: 'Strict' | 'Lax';
  /** The cookie's lifetime. Default: until the browser closes. */
  readonly seconds?: number;
  /** An address of the console as the browser sees it. Default: the header Origin. */
  readonly address?: string | undefined;
}

export const REMOVED: Cookie = { value: '', seconds: 0 };

export function readCookie(c: Context, kind: string): string | undefined {
  return getCookie(c, nameOf(c, kind));
}

/**
 * Returns the value of a Set-Cookie header, for a route directly below `/api`. The cookie has no Path, so the browser
 * sends it to everything below `/api`, also if a proxy adds a prefix to the path.
 */
export function cookieOf(c: Context, kind: string, cookie: Cookie): string {
  const { value, sameSite = 'Strict', seconds, address = c.req.header('origin') } = cookie;
  // Mark the cookie as Secure also if only the browser uses HTTPS, because a proxy may terminate TLS.
  const secure = [c.req.url, address].some((url) => url?.startsWith('https:')) ? '; Secure' : '';
  const age = seconds === undefined ? '' : `; Max-Age=${seconds}`;
  return `${nameOf(c, kind)}=${value}; HttpOnly; SameSite=${sameSite}${secure}${age}`;
}

/**
 * Returns a cookie name of this console's own. Browsers share cookies between the ports of a host, and two consoles
 * must not replace each other's.
 */
function nameOf(c: Context, kind: string): string {
  return `moldau_${kind}${/:(\d+)$/.exec(c.req.header('host') ?? '')?.[1] ?? ''}`;
}
