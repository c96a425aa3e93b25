/** Serves the built pages from memory. A request's path is only looked up in a map, and never used to open a file. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { acceptsGzip, type HttpEnv, HttpError } from '@moldau/http';
import { Hono } from 'hono';

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
};

/**
 * The Content-Security-Policy. No inline code runs, nothing is loaded from other sites, and no script can turn text
 * into markup.
 */
const POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self'",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
  "require-trusted-types-for 'script'",
].join('; ');

/**
 * The security headers of every response. The API needs them too, because a browser can open the bytes of a record as a
 * page.
 */
export const BROWSER_HEADERS: Readonly<Record<string, string>> = {
  'content-security-policy': POLICY,
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  // Not `no-referrer`, with which browsers would send `Origin: null` from forms.
  'referrer-policy': 'same-origin',
};

interface PageFile {
  readonly type: string;
  readonly etag: string;
  readonly plain: Uint8Array;
  readonly compressed: Uint8Array;
}

/** Returns the folder of the pages: beside the code in a built package, and in `dist/` of a checkout. */
export function builtPages(): string {
  return path.join(import.meta.dirname, import.meta.filename.endsWith('.ts') ? '../../../../dist/console' : 'console');
}

/** Returns the routes for all paths outside `/api`. The files are read at the first request. */
export function pageRoutes(directory: string): Hono<HttpEnv> {
  let loading: Promise<ReadonlyMap<string, PageFile>> | undefined;
  return new Hono<HttpEnv>().get('/*', async (c, next) => {
    if (/^\/api(\/|$)/.test(c.req.path)) return await next();
    loading ??= load(directory).catch((error: unknown) => {
      loading = undefined;
      throw error;
    });
    const file = (await loading).get(c.req.path === '/' ? 'index.html' : c.req.path.slice(1));
    if (file === undefined)
      return c.req.header('accept')?.includes('text/html') ? deepLink(c.env.target) : await next();
    // The file names are the same in every version, so a browser must revalidate its copy each time.
    const headers = { etag: file.etag, 'cache-control': 'no-cache', vary: 'accept-encoding' };
    if (c.req.header('if-none-match')?.includes(file.etag)) return new Response(null, { status: 304, headers });
    const isCompressed = acceptsGzip(c.req.header('accept-encoding'));
    return new Response(isCompressed ? file.compressed : file.plain, {
      headers: { ...headers, 'content-type': file.type, ...(isCompressed && { 'content-encoding': 'gzip' }) },
    });
  });
}

/**
 * Redirects a path to the page of that name, whose address is in the URL's fragment. The redirect is relative, so that
 * it also works if a proxy adds a prefix to the path.
 */
function deepLink(target: string): Response {
  const depth = target.replace(/\?.*/s, '').split('/').length - 2;
  return new Response(null, { status: 302, headers: { location: `./${'../'.repeat(depth)}#${target}` } });
}

/** Reads and compresses the files of the built pages. @throws HttpError */
async function load(directory: string): Promise<ReadonlyMap<string, PageFile>> {
  if (!existsSync(path.join(directory, 'index.html')))
    throw new HttpError(
      503,
      'PAGES_MISSING',
      'the pages of the console are not built: start it with npx moldau console',
    );
  const files = new Map<string, PageFile>();
  for (const name of await readdir(directory)) {
    const type = TYPES[path.extname(name)];
    if (type === undefined) continue;
    const plain = await readFile(path.join(directory, name));
    // The ETag is weak, because the plain and the compressed file share it.
    const etag = `W/"${createHash('sha256').update(plain).digest('base64url').slice(0, 22)}"`;
    files.set(name, { type, etag, plain, compressed: await promisify(gzip)(plain, { level: 9 }) });
  }
  return files;
}
