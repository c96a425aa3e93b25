import type { MirrorGuard } from '@moldau/proto';

/** A symbol, so that the calls which take no guard do not warn of an unknown option. */
export const MIRROR_GUARD: unique symbol = Symbol('mirror guard');

export interface GuardedOptions {
  /** Goes with a mirror's change of a config, a right or a log. The cluster refuses it after a later transition. */
  readonly [MIRROR_GUARD]?: MirrorGuard | undefined;
}
