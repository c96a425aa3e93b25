import { type Acl, type Client, PartialFailureError } from '@moldau/client';
import { createAcls, deleteAcls, partsOf } from '@moldau/client/parts';
import { aclKey, aclProblem, placeholderFor } from '@moldau/metadata';
import { MirroredAcls, type Acl as StoredAcl } from '@moldau/proto';
import { type Call, inParts } from '../../cluster/call.ts';
import type { LinkStore } from '../../link/link-store.ts';
import type { ItemList, ItemRound } from '../rounds/item-round.ts';
import { Overtaken } from '../rounds/undisturbed-round.ts';
import { byKey, isGrant, isWideGrant, limitedGrants } from './acl-plan.ts';
import { DELIVERED, deliveredGrants } from './withheld-rights.ts';

/** Number of ACLs in one call: far below what a controller accepts. */
const ACLS_PER_CALL = 500;

export const OWNED: ItemList<MirroredAcls> = { kind: 'acls', codec: MirroredAcls };

/** An ACL of the source that the target lacks, or cannot apply. */
interface Uncopied {
  readonly acl: Acl;
  readonly why: string;
}

interface Succession {
  readonly former: readonly StoredAcl[];
  readonly successors: readonly Acl[];
}

interface UpdateContext {
  readonly target: Client;
  readonly round: ItemRound<MirroredAcls>;
  readonly call: Call;
}

/** One round of changes to the target's ACLs. It records in the store which of them follow the source. */
export class AclUpdate {
  readonly #context: UpdateContext;
  readonly #existing: ReadonlyMap<string, Acl>;
  readonly #owned: Map<string, StoredAcl>;
  /** Keys of the ACLs that stay recorded. */
  readonly #kept = new Set<string>();
  readonly #created: Acl[] = [];

  constructor(context: UpdateContext, existing: readonly Acl[]) {
    this.#context = context;
    this.#existing = byKey(existing);
    this.#owned = byKey(ownedAcls(context.round.store, context.round.link.name));
  }

  /** Creates those of the ACLs that are missing, and returns the rejected ones. @throws MoldauError */
  async ensure(acls: readonly Acl[]): Promise<Uncopied[]> {
    const rejected: Uncopied[] = [];
    const missing: Acl[] = [];
    for (const [key, acl] of byKey(acls)) {
      this.#kept.add(key);
      if (this.#existing.has(key)) continue;
      const why = aclProblem(acl);
      if (why === undefined) missing.push(acl);
      else rejected.push({ acl, why });
    }
    await this.record(missing);
    await this.#confirmDenials(missing.filter(isGrant));
    for (const part of inParts(missing, ACLS_PER_CALL)) {
      const failed = await this.#create(part);
      rejected.push(...failed);
      this.#created.push(...part.filter((acl) => !failed.some((each) => each.acl === acl)));
    }
    // A failback deletes the originals of recorded ACLs that this cluster lacks.
    for (const { acl } of rejected) this.#kept.delete(aclKey(acl));
    return rejected;
  }

  /** Notes that the ACLs follow the source. @throws MoldauError */
  async record(acls: readonly StoredAcl[]): Promise<void> {
    const ownedBefore = this.#owned.size;
    for (const [key, acl] of byKey(acls)) {
      this.#owned.set(key, acl);
      this.#kept.add(key);
    }
    if (this.#owned.size > ownedBefore) await this.#context.round.put(OWNED, { acls: [...this.#owned.values()] });
  }

  /**
   * Deletes grants before their successors are created. Placeholders keep the names closed until {@link deleteOthers}.
   *
   * @throws MoldauError
   */
  async makeWay({ former, successors }: Succession): Promise<void> {
    const placeholders = successors.map(placeholderFor).filter((acl) => !this.#kept.has(aclKey(acl)));
    await this.ensure(placeholders);
    for (const acl of placeholders) this.#kept.delete(aclKey(acl));
    await this.#drop(former.map(aclKey));
  }

  /** Deletes the link's ACLs that this round has not named, grants first. @throws MoldauError */
  async deleteOthers(): Promise<void> {
    await this.#drop([...this.#owned.keys()].filter((key) => !this.#kept.has(key)));
  }

  async #drop(keys: readonly string[]): Promise<void> {
    const { round } = this.#context;
    if (keys.length === 0) return;
    const existing = byKey(await this.fencedAcls());
    const revoked = keys.flatMap((key) => existing.get(key) ?? []);
    for (const permission of ['allow', 'deny'])
      for (const part of inParts(
        revoked.filter((acl) => acl.permission === permission),
        ACLS_PER_CALL,
      ))
        await this.#delete(part);
    for (const key of keys) this.#owned.delete(key);
    await round.put(OWNED, { acls: [...this.#owned.values()] });
  }

  /** Returns the ACLs of the target, which no earlier request of the mirror can change any more. @throws MoldauError */
  async fencedAcls(): Promise<readonly Acl[]> {
    const { target, round, call } = this.#context;
    await round.fence();
    return await round.read(target.admin().describeAcls({}, call));
  }

  /** The source may have restored a denial whose deletion is still on its way. New grants must not come without it. */
  async #confirmDenials(grants: readonly Acl[]): Promise<void> {
    if (grants.length === 0) return;
    const denials = [...this.#existing.values(), ...this.#created].filter(
      (acl) => !isGrant(acl) && this.#kept.has(aclKey(acl)),
    );
    if (limitedGrants(grants, denials).length === 0) return;
    const present = byKey(await this.fencedAcls());
    if (denials.some((acl) => !present.has(aclKey(acl)))) throw new Overtaken();
  }

  async #delete(acls: readonly Acl[]): Promise<void> {
    const { target, round } = this.#context;
    const guarded = await round.callToRemove();
    const deleted = byKey(acls);
    const keys = [...deliveredGrants(round)].filter((key) => !deleted.has(key));
    // A running round may have seen these grants, and must not note them as delivered. A later one fences this call.
    if (acls.some(isWideGrant)) await round.put(DELIVERED, { keys });
    await deleteAcls(partsOf(target), acls, guarded);
  }

  async #create(acls: readonly Acl[]): Promise<Uncopied[]> {
    try {
      await createAcls(partsOf(this.#context.target), acls, await this.#context.round.callToSet());
      return [];
    } catch (error) {
      if (!(error instanceof PartialFailureError)) throw error;
      return acls.flatMap((acl, index) => {
        const why = error.outcomes[index]?.error?.message;
        return why === undefined ? [] : { acl, why };
      });
    }
  }
}

export function ownedAcls(store: LinkStore, name: string): readonly StoredAcl[] {
  return store.get(OWNED, name)?.acls ?? [];
}
