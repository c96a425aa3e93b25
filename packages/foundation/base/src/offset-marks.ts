// Metadata of committed offsets by which a coordinator knows the groups that it must never delete to make room.

/** The metadata of each offset of a stream application begins with this. */
export const STREAMS_OFFSET_PREFIX = 'streamTimeMs=';
/** The metadata of each offset of a sink connector begins with this. Its group can have any name. */
export const SINK_OFFSET_PREFIX = 'moldau-connect';
