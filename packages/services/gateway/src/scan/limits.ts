/** The bounds of scans. */

/** Scans that one server runs at a time. Each has a consumer, and with a filter a thread. */
export const SCANS_MAX = 16;
/** The cursor names each partition, and must fit into the headers of a request. */
export const SCAN_PARTITIONS_MAX = 1_000;
export const SCAN_RECORDS_DEFAULT = 100;
export const SCAN_RECORDS_MAX = 10_000;
export const SCAN_SECONDS_DEFAULT = 300;
export const SCAN_SECONDS_MAX = 3_600;
/** Length of the text to find, and of a CEL expression. */
export const FILTER_LENGTH_MAX = 2_000;
/** A filter that needs more for one record is stopped. */
export const FILTER_RECORD_MS_MAX = 5_000;
/** Heap of the thread of a filter. It has room for the JSON of the largest usual record. */
export const FILTER_HEAP_MB_MAX = 256;
/** All failures of a filter are counted. So many of each scan are described. */
export const FILTER_ERRORS_SHOWN_MAX = 20;
/** A scan fails when a partition that has more records sends none for so long. An election takes a few seconds. */
export const SCAN_SILENCE_MS_MAX = 30_000;
