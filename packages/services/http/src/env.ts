import type { Logger } from '@moldau/base';
import type { Context } from 'hono';

/**
 * What `serveHttp` gives to each handler as `c.env`. Besides, `c.req.raw.signal` aborts when the exchange is over: the
 * response is sent, or the connection is lost. `c.req.path` is the path as it was sent, with its escapes and its `..`.
 */
export interface HttpEnv {
  Bindings: {
    /** The address of the client, without its port. */
    readonly peer: string;
    /** The same object for all requests of one connection. */
    readonly connection: object;
    /** Path and query as they were sent. */
    readonly target: string;
    /** Aborts when the exchange is over, and when the server begins to stop. A handler that waits for news ends then. */
    readonly interrupted: AbortSignal;
    readonly logger: Logger;
    /**
     * Reads the body as it arrives, without the server's limits of size and total time. It replaces all other ways to
     * read it. @throws HttpError
     */
    chunks(bytesMax: number): AsyncIterable<Uint8Array>;
  };
}

/** The parts of Hono's context that this package reads. The context of each app with `HttpEnv` has them. */
export interface HttpContext {
  readonly env: HttpEnv['Bindings'];
  readonly req: Pick<Context['req'], 'raw' | 'header'>;
}
