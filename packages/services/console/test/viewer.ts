import { request } from 'node:http';
import { buffer } from 'node:stream/consumers';
import type { SignIn } from '../src/index.ts';

export const CLUSTER = '/api/v3/clusters/-';
/** Waits long enough for a busy machine. */
export const PATIENT = { timeout: 40_000 };

export interface Reply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly bytes: Buffer;
  // biome-ignore lint/suspicious/noExplicitAny: the tests say which shape they expect
  readonly json: any;
}

/** Acts as the pages do, with a cookie and a CSRF token. Unlike `fetch`, it sends each path as it is written. */
export class Viewer {
  readonly #url: string;
  cookie = '';
  csrfToken = 'none';

  constructor(url: string) {
    this.#url = url;
  }

  async signIn(login: SignIn): Promise<Reply> {
    const reply = await this.ask('POST', '/api/session', login);
    if (reply.status === 200) {
      this.cookie = String(reply.headers['set-cookie']).replace(/;.*/, '');
      this.csrfToken = reply.json.csrf_token;
    }
    return reply;
  }

  get(path: string, headers: Record<string, string> = {}): Promise<Reply> {
    return this.ask('GET', path, undefined, headers);
  }

  ask(method: string, path: string, body?: unknown, more: Record<string, string> = {}): Promise<Reply> {
    const own = { cookie: this.cookie, 'x-csrf-token': this.csrfToken, 'content-type': 'application/json' };
    return new Promise((resolve, reject) => {
      request(this.#url, { method, path, headers: { ...own, ...more }, agent: false }, (response) => {
        const { statusCode: status = 0, headers } = response;
        const isJson = headers['content-type'] === 'application/json';
        buffer(response)
          .then((bytes) => ({ status, headers, bytes, json: isJson ? JSON.parse(bytes.toString()) : undefined }))
          .then(resolve, reject);
      })
        .on('error', reject)
        .end(body === undefined ? undefined : JSON.stringify(body));
    });
  }
}
