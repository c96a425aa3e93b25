/** What each level of `metadata.version` enables, and what to do for it. docs/reference/metadata-versions.md has the details. */
export const LEVELS: ReadonlyMap<number, string> = new Map([
  [2, 'brokers write large appends directly to their segments'],
  [3, 'controllers confirm their leadership before they answer'],
  [4, 'several Kafka listeners; afterwards restart the brokers that have several'],
  [5, 'compaction, which REMOVES superseded records and those without a key from topics with cleanup.policy=compact'],
  [6, 'transactions, group.protocol=consumer and share groups'],
  [7, 'ACLs and delegation tokens'],
  [8, 'min.insync.zones, mirrors, cordons and stored reservations of stops'],
  [9, 'validation of records against their schemas'],
  [10, 'configs of groups for sessions and heartbeats; an unreadable record takes its coordinator out of service'],
  [11, '100,000 partitions, and reused and shared files'],
  [12, 'millions of delayed records in share groups'],
  [13, 'schema.validation.formats.enable'],
  [14, 'moves of replicas between disks'],
  [15, 'tiered storage; afterwards restart the brokers that have an object store'],
  [16, 'restore points, undelete and forks'],
  [
    17,
    'undelete with the offsets of groups, second copies of indexes in the bucket, detection of copied disks, and units of shards',
  ],
  [18, 'replicas and mirrors that were away notice missed deletions and aborts; first upgrade copiers and gateways'],
  [19, 'encrypted passwords of connectors, and users that belong to a cluster file; first upgrade Connect workers'],
]);
