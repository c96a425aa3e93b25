import { Hono } from 'hono';
import type { HttpEnv } from '../env.ts';
import { errorBody, HttpError } from '../http-error.ts';
import { jsonResponse } from '../json/json-response.ts';
import type { ListenOptions } from './listen-options.ts';
import { originGuard } from './origin-guard.ts';
import { reportFailure } from './report-failure.ts';

export interface AppOptions<E extends HttpEnv> extends ListenOptions {
  readonly listen: string;
  /** All its routes must exist by now. The server answers what it throws, and paths that it does not have. */
  readonly app: Hono<E>;
  /** Names the server in the challenge of a 401, such as `moldau gateway`. Without it a browser asks for no login. */
  readonly realm?: string | undefined;
  /** Makes the response for a rejection. Default: JSON with `errorBody`. The server adds the error's headers. */
  readonly rejection?: (error: HttpError) => Response;
}

const METHODS = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'];

/** Returns the app behind the guards, with one form for all rejections. */
export function guardedApp<E extends HttpEnv>(options: AppOptions<E>): Hono<HttpEnv> {
  const { realm, rejection = (error) => jsonResponse(errorBody(error), error.status) } = options;
  // The URL of a Request has lost its segments `.` and `..`, which are valid names of groups and subjects.
  const app = new Hono<HttpEnv>({ getPath: (_request, given) => pathOf(given?.env?.target ?? '/') });
  const reject = (error: HttpError): Response => {
    const response = rejection(error);
    for (const [name, value] of Object.entries(error.headers)) response.headers.set(name, value);
    if (error.status === 401 && realm !== undefined)
      response.headers.set('www-authenticate', `Basic realm="${realm}", charset="UTF-8"`);
    return response;
  };
  app.use(originGuard(options), async (c, next) => {
    checkEscapes(c.req.path);
    await next();
  });
  // `/health` may depend on the cluster, and then a restart would not help.
  app.get('/livez', () => jsonResponse({ status: 'alive' }));
  app.route('/', options.app);
  app.onError((error, c) => reject(reportFailure(error, c.env.logger)));
  app.notFound((c) => {
    const has = (method: string): boolean =>
      app.router
        .match(method, c.req.path)[0]
        .some(([[, route]]) => route.method === method && !route.path.endsWith('*'));
    const allow = METHODS.filter(has).join(', ');
    if (allow === '' || has(c.req.method))
      return reject(new HttpError(404, 'NOT_FOUND', 'there is no such path: check the URL'));
    return reject(new HttpError(405, 'METHOD_NOT_ALLOWED', `this path takes only ${allow}`, { headers: { allow } }));
  });
  return app;
}

function pathOf(target: string): string {
  return target.replace(/\?.*/s, '').replace(/(?<=.)\/$/, '');
}

function checkEscapes(path: string): void {
  try {
    decodeURIComponent(path);
  } catch (cause) {
    throw new HttpError(400, 'INVALID_PATH', 'the path has an invalid escape: write % as %25', { cause });
  }
}
