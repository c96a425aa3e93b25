/**
 * Writes the records of a request at most once for each Idempotency-Key, across gateways and restarts. The order is:
 * claim the key in the log, read the log up to the claim, write the records, write the receipt. A gateway that dies
 * between the last two leaves a claim without a receipt, and repetitions are told that the outcome is unknown.
 */
import { createHash, randomBytes } from 'node:crypto';
import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import type { Logger } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { HttpError } from '@moldau/http';
import type { Outcome } from '../app/record-outcome.ts';
import type { Scope } from '../app/route.ts';
import { KEY_TOPIC, KeyLog, type KeyStore } from './key-log.ts';
import type { KeyEvent, KeyState } from './key-table.ts';
import { MemoryKeyLog } from './memory-key-log.ts';

/** A request with an Idempotency-Key. */
export interface KeyedRequest {
  readonly key: string;
  readonly topic: string;
  /** What must be equal in a repetition. */
  readonly request: readonly [string, Uint8Array];
}

/** Where keys are kept: in a topic, by a client with the server's own login, in the server's memory, or nowhere. */
export type KeyHome = Client | 'memory' | undefined;

const KEY_LENGTH_MAX = 255;
/** A repetition waits this long for the request that owns its key. */
const OWNER_WAIT_MS = 10_000;
/** The owner of a key has ended its work after this time, or has died. */
const CLAIM_MS_MAX = 300_000;

export class Idempotency {
  readonly counts = { first: 0, replayed: 0 };
  readonly #home: KeyHome;
  #log: Promise<KeyStore> | undefined;

  constructor(home: KeyHome) {
    this.#home = home;
  }

  /** Returns the outcomes of `write`, or those of the first request with this key. @throws HttpError */
  async once(
    { caller, c }: Scope,
    { key, topic, request }: KeyedRequest,
    write: () => Promise<Outcome[]>,
  ): Promise<{ readonly outcomes: Outcome[]; readonly isReplayed: boolean }> {
    if (key === '' || key.length > KEY_LENGTH_MAX)
      throw new HttpError(
        400,
        'INVALID_ARGUMENT',
        `an Idempotency-Key has 1 to ${KEY_LENGTH_MAX} characters: use a UUID`,
      );
    const { logger } = c.env;
    const claim: KeyEvent = {
      kind: 'claim',
      key: hashOf(JSON.stringify([caller.name, topic, key])),
      owner: randomBytes(12).toString('base64url'),
      digest: hashOf(...request),
    };
    const log = await this.#opened(logger).catch(unavailable);
    // Memory has only the keys of this process, and the first request may have reached another one.
    if (this.#home === 'memory' && c.req.header('idempotency-repeated') && !log.table.get(claim.key, Date.now())) {
      const message =
        'this server knows nothing of the first attempt, which may have reached another one, or this one before a restart: look for the record in the topic';
      throw new HttpError(409, 'OUTCOME_UNKNOWN', message);
    }
    const earlier = await this.#claim(log, claim, logger).catch(unavailable);
    this.counts[earlier === undefined ? 'first' : 'replayed']++;
    if (earlier !== undefined) return { outcomes: earlier, isReplayed: true };
    // It throws only before it has sent a record.
    const outcomes = await write().catch(async (error: unknown) => {
      await settle(log, { ...claim, kind: 'release' }, null, logger);
      throw error;
    });
    if (outcomes.every(isUnwritten)) await settle(log, { ...claim, kind: 'release' }, null, logger);
    else await settle(log, { ...claim, kind: 'receipt' }, await promisify(gzip)(JSON.stringify(outcomes)), logger);
    return { outcomes, isReplayed: false };
  }

  async close(): Promise<void> {
    const [opened] = await Promise.allSettled([this.#log]);
    if (opened.status === 'fulfilled') await opened.value?.close();
  }

  /** Returns undefined when this request owns the key, or the outcomes of the request that does. */
  async #claim(log: KeyStore, claim: KeyEvent, logger: Logger): Promise<Outcome[] | undefined> {
    const stateOf = (): KeyState | undefined => log.table.get(claim.key, Date.now());
    const deadlineMs = performance.now() + OWNER_WAIT_MS;
    for (;;) {
      // Only a receipt is final. Any other state may be older than what the caller has heard from another gateway.
      if (stateOf()?.receiptOffset === undefined) {
        try {
          await log.appendAndRead(claim);
        } catch (error) {
          await settle(log, { ...claim, kind: 'release' }, null, logger);
          throw error;
        }
      }
      const state = stateOf();
      if (state?.owner === claim.owner) return undefined;
      if (state !== undefined && state.digest !== claim.digest)
        throw new HttpError(
          422,
          'IDEMPOTENCY_KEY_REUSED',
          'this Idempotency-Key belongs to another body or query: use a new key',
        );
      if (state?.receiptOffset !== undefined)
        return JSON.parse((await promisify(gunzip)(await log.responseAt(state.receiptOffset))).toString());
      if (state !== undefined && Date.now() - state.timeMs > CLAIM_MS_MAX) {
        const message =
          'the first request with this Idempotency-Key did not end, and may have written records: check the topic, then use a new key';
        throw new HttpError(409, 'OUTCOME_UNKNOWN', message);
      }
      const leftMs = deadlineMs - performance.now();
      if (leftMs <= 0 || !(await log.until(() => state === undefined || stateOf() !== state, leftMs))) {
        const message = 'the first request with this Idempotency-Key has no response yet: send this one again later';
        throw new HttpError(409, 'IDEMPOTENCY_KEY_IN_USE', message, { headers: { 'retry-after': '1' } });
      }
    }
  }

  /** Opens the log at the first key, so that a gateway without keys needs no topic and no right. */
  async #opened(logger: Logger): Promise<KeyStore> {
    if (this.#home === undefined)
      throw new HttpError(
        501,
        'IDEMPOTENCY_UNAVAILABLE',
        `this server keeps no Idempotency-Key: start the gateway with a login that may read and write ${KEY_TOPIC}`,
      );
    const opening: Promise<KeyStore> =
      this.#log ?? (this.#home === 'memory' ? Promise.resolve(new MemoryKeyLog()) : KeyLog.open(this.#home, logger));
    this.#log = opening;
    const forget = (): void => {
      if (this.#log === opening) this.#log = undefined;
    };
    const log = await opening.catch((error: unknown) => {
      forget();
      throw error;
    });
    if (!log.isOver) return log;
    forget();
    await log.close();
    return await this.#opened(logger);
  }
}

/** Records the result of a key. If that fails, the caller still gets its response, and the key stays claimed. */
async function settle(log: KeyStore, event: KeyEvent, response: Uint8Array | null, logger: Logger): Promise<void> {
  await log.append(event, response).catch((err: unknown) => logger.warn('gateway.idempotency_key_unsettled', { err }));
}

/** Whether the record is certainly not in the log. After a bug that is unknown. */
function isUnwritten(outcome: Outcome): boolean {
  return 'code' in outcome && outcome.code !== 'OUTCOME_UNKNOWN' && outcome.error_code !== 500;
}

/** Throws a failure of the log as one of the server, whatever its code. */
function unavailable(cause: unknown): never {
  if (!(cause instanceof MoldauError)) throw cause;
  const isDenied = /AUTHENTICATION_FAILED|AUTHORIZATION_FAILED/.test(cause.code);
  const advice = isDenied ? `start the gateway with a login that may read and write ${KEY_TOPIC}` : 'try again';
  const message = `no record was written, because the Idempotency-Key cannot be kept (${cause.message}): ${advice}`;
  throw new HttpError(isDenied ? 501 : 503, 'IDEMPOTENCY_UNAVAILABLE', message, { cause });
}

function hashOf(...parts: readonly (string | Uint8Array)[]): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(part);
  return hash.digest().subarray(0, 16).toString('base64url');
}
