/** The headers If-Match and If-None-Match (RFC 9110, section 13.1). The entity tag of a key is its version. */
import { type HttpContext, HttpError } from '@moldau/http';
import { parseVersion, versionText } from '@moldau/records';
import type { RouteDefinition } from '../app/route.ts';

type Name = 'If-Match' | 'If-None-Match';

interface Tag {
  readonly isWeak: boolean;
  readonly text: string;
}

const TAG = /(W\/)?"([!#-~\x80-\xff]*)"/g;
const TAG_LIST = new RegExp(`^[ \\t,]*(?:${TAG.source}[ \\t]*(?:,[ \\t,]*|$))*$`);
const FORMS = 'If-Match: "VERSION" with the ETag that you have read, or If-None-Match: * for a new key';

/** `no-transform` asks proxies not to compress the body, for which they would weaken the tag. */
export function etagHeaders(version: string): Record<string, string> {
  return { etag: `"${version}"`, 'cache-control': 'no-store, no-transform' };
}

/** Returns whether the caller of a read has this version already. @throws HttpError 412 if it demands another one */
export function isNotModified(c: HttpContext, version: string): boolean {
  const [wanted = '*', known = []] = [tagsOf(c, 'If-Match'), tagsOf(c, 'If-None-Match')];
  if (wanted !== '*' && !wanted.some(({ isWeak, text }) => !isWeak && text === version))
    throw conflict(`the key has the ETag "${version}", which If-Match does not name: read it without that header`);
  return known === '*' || known.some(({ text }) => text === version);
}

/** Returns the version that a write demands; null for a new key. The brokers can judge no other condition. @throws HttpError */
export function demandedVersion(c: HttpContext): string | null {
  const [wanted, unwanted] = [tagsOf(c, 'If-Match'), tagsOf(c, 'If-None-Match')];
  if (wanted === undefined && unwanted === undefined) {
    const message = `this write needs a condition: send ${FORMS}. POST /topics/TOPIC/records needs none`;
    throw new HttpError(428, 'PRECONDITION_REQUIRED', message);
  }
  if (wanted === undefined && unwanted === '*') return null;
  const [tag, ...more] = wanted === '*' ? [] : (wanted ?? []);
  if (tag === undefined || more.length > 0 || unwanted !== undefined)
    throw invalid(`a write takes only one of two conditions: send ${FORMS}`);
  if (tag.isWeak) throw conflict('a weak ETag never matches, so nothing was written: send it without W/');
  const version = parseVersion(tag.text);
  if (version !== undefined && versionText(version) === tag.text) return tag.text;
  throw conflict(`no key has the ETag "${tag.text}", so nothing was written: send ${FORMS}`);
}

/** Rejects a condition that the route would ignore. A read without an ETag meets If-None-Match. @throws HttpError */
export function refuseConditions(c: HttpContext, { method, headers }: RouteDefinition): void {
  const names: readonly Name[] = method === 'get' ? ['If-Match'] : ['If-Match', 'If-None-Match'];
  const ignored = names.find((name) => c.req.header(name) !== undefined && headers?.shape[name] === undefined);
  if (ignored !== undefined)
    throw invalid(`this path cannot check ${ignored}: leave it out, or use /topics/TOPIC/keys?key=KEY`);
}

export function conflict(message: string, cause?: unknown): HttpError {
  return new HttpError(412, 'CONFLICT', message, { cause });
}

function tagsOf(c: HttpContext, name: Name): readonly Tag[] | '*' | undefined {
  const header = c.req.header(name);
  if (header === undefined || header === '*') return header;
  if (!TAG_LIST.test(header)) throw invalid(`${name} is not valid: write the version in double quotes, such as "7@0"`);
  return Array.from(header.matchAll(TAG), ([, weak, text = '']) => ({ isWeak: weak !== undefined, text }));
}

function invalid(message: string): HttpError {
  return new HttpError(400, 'INVALID_ARGUMENT', message);
}
