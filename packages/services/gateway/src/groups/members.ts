import type { Logger } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import type { Caller } from '@moldau/http';
import type { Scope } from '../app/route.ts';
import { Slots } from '../app/slots.ts';
import { Member, type Subscription } from './member.ts';

const MEMBERS_MAX = 256;
const IDLE_MS_MAX = 60_000;

type MemberScope = Scope & { readonly query: { readonly allow_internal?: boolean | undefined } };

interface Entry {
  readonly member: Member;
  readonly caller: Caller;
  /** Aborts when the member is dropped. */
  readonly life: AbortController;
  readonly logger: Logger;
  requests: number;
  idle: NodeJS.Timeout | undefined;
}

/** The group members of a gateway. A request creates its member, and a member without requests leaves its group. */
export class Members {
  readonly slots = new Slots(MEMBERS_MAX, 'consumers');
  readonly #entries = new Map<string, Entry>();
  readonly #leaving = new Map<string, Promise<void>>();
  readonly #idleMsMax: number;

  constructor(idleMsMax: number = IDLE_MS_MAX) {
    this.#idleMsMax = idleMsMax;
  }

  /**
   * Runs work with a consumer. If another gateway has taken it over, takes it back and repeats the work.
   * @throws HttpError, MoldauError
   */
  async use<T>(scope: MemberScope, subscription: Subscription, work: (member: Member) => Promise<T>): Promise<T> {
    try {
      return await this.#use(scope, subscription, work);
    } catch (error) {
      if (!isFenced(error)) throw error;
      return await this.#use(scope, subscription, work);
    }
  }

  async remove(caller: Caller, names: Pick<Subscription, 'group' | 'name'>): Promise<void> {
    const key = keyOf(caller, names);
    this.#drop(key, this.#entries.get(key));
    await this.#leaving.get(key);
  }

  async close(): Promise<void> {
    for (const [key, entry] of this.#entries) this.#drop(key, entry);
    await Promise.all(this.#leaving.values());
  }

  async #use<T>(scope: MemberScope, subscription: Subscription, work: (member: Member) => Promise<T>): Promise<T> {
    const key = keyOf(scope.caller, subscription);
    const known = this.#entries.get(key);
    const isSame =
      known?.caller === scope.caller && JSON.stringify(known.member.subscription) === JSON.stringify(subscription);
    if (!isSame) this.#drop(key, known);
    await this.#leaving.get(key);
    const entry = this.#entries.get(key) ?? this.#create(key, scope, subscription);
    // A member has the rights of its own login, and only that login may use it.
    if (entry.caller !== scope.caller || JSON.stringify(entry.member.subscription) !== JSON.stringify(subscription))
      throw new MoldauError(
        'FENCED_INSTANCE_ID',
        'another request uses this consumer: give each consumer its own name',
      );
    clearTimeout(entry.idle);
    entry.requests++;
    try {
      return await work(entry.member);
    } catch (error) {
      if (entry.member.isOver || isFenced(error)) this.#drop(key, entry);
      throw error;
    } finally {
      if (--entry.requests === 0 && this.#entries.get(key) === entry)
        entry.idle = setTimeout(() => this.#drop(key, entry), this.#idleMsMax);
    }
  }

  #create(key: string, { caller, c, query }: MemberScope, subscription: Subscription): Entry {
    const life = new AbortController();
    this.slots.take(life.signal);
    try {
      const member = new Member(caller.clientWithRoom(life.signal), subscription, query.allow_internal === true);
      const entry = { member, caller, life, logger: c.env.logger, requests: 0, idle: undefined };
      caller.hold(life.signal);
      this.#entries.set(key, entry);
      return entry;
    } catch (error) {
      life.abort();
      throw error;
    }
  }

  #drop(key: string, entry: Entry | undefined): void {
    if (entry === undefined || this.#entries.get(key) !== entry) return;
    this.#entries.delete(key);
    clearTimeout(entry.idle);
    const leaving = entry.member
      .close()
      .catch((err: unknown) => entry.logger.error('gateway.consumer_close_failed', { err }))
      .finally(() => {
        entry.life.abort();
        if (this.#leaving.get(key) === leaving) this.#leaving.delete(key);
      });
    this.#leaving.set(key, leaving);
  }
}

function keyOf(caller: Caller, { group, name }: Pick<Subscription, 'group' | 'name'>): string {
  return JSON.stringify([caller.name, group, name]);
}

/**
 * Whether another member has replaced this one. After a takeover and a leave, the group does not know the earlier
 * member at all.
 */
function isFenced(error: unknown): boolean {
  return error instanceof MoldauError && (error.code === 'FENCED_INSTANCE_ID' || error.code === 'UNKNOWN_MEMBER_ID');
}
