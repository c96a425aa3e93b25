import type { LeaderEpoch, ProducerId } from '@moldau/base';

// Clients that move from the source of a mirror to its target bring the source's leader epochs and producer ids. The
// target must continue above both, though the source may be gone. So it takes them from the time of the failover:
// the failover epoch is the number of seconds since 2020, and each second has a range of producer ids.

/** 2020-01-01 in Unix ms. */
const ORIGIN_MS = 1_577_836_800_000;
/** Reached in 2083. A clock that is far ahead leaves a partition 147 million epochs. */
const LAST_SECOND = 2_000_000_000;
const IDS_PER_SECOND = 2 ** 20;

/** Returns the lowest leader epoch of a partition that fails over at this time. */
export function failoverEpochAt(wallMs: number): LeaderEpoch {
  return Math.min(Math.floor((wallMs - ORIGIN_MS) / 1000), LAST_SECOND);
}

/** Returns the lowest producer id that a cluster assigns after a failover with this epoch. */
export function firstProducerIdOf(failoverEpoch: LeaderEpoch): ProducerId {
  return failoverEpoch * IDS_PER_SECOND;
}

/** Returns the failover epoch whose range has this producer id. */
export function failoverEpochOfId(producerId: ProducerId): LeaderEpoch {
  return Math.floor(producerId / IDS_PER_SECOND);
}
