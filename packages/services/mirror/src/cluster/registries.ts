import type { AbortSignalLike } from '@moldau/base';
import type { MirrorLink } from '@moldau/proto';

interface RegistryCall {
  /** Of each request. */
  readonly timeoutMs: number;
  readonly signal?: AbortSignalLike | undefined;
}

interface SchemaFinding {
  readonly message: string;
  readonly remedy: string;
  /** `pending`: later rounds import the rest. `loss`: records may name an id that the target lacks or misreads. */
  readonly severity: 'harmless' | 'pending' | 'loss';
}

/** A version of a schema that no record names. It has the last id that is skipped. */
export interface ReservingVersion {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  readonly schema: string;
}

/** The schema registries that a link names. The caller has the HTTP clients and their logins. All throw MoldauError. */
export interface Registries {
  /** Lists what an import would leave different. It changes nothing. */
  compare(link: MirrorLink, call: RegistryCall): Promise<SchemaFinding[]>;
  /** Keeps the target's registry from giving out ids, and imports what it lacks. */
  copy(link: MirrorLink, mayChange: () => Promise<boolean>, call: RegistryCall): Promise<SchemaFinding[]>;
  /**
   * Lets the target's registry accept new schemas. It does not need the source. Their ids follow the result of `jump`, which
   * gets the highest id of that registry.
   */
  endImport(
    link: MirrorLink,
    jump: (highestId: number) => Promise<ReservingVersion>,
    call: RegistryCall,
  ): Promise<void>;
}
