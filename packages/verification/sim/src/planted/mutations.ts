/**
 * The planted bugs, which prove that the checks detect such faults. The product contains none of them: each is a list
 * of edits that `command/plant.ts` applies to the source text when a module loads.
 *
 * Switches in the product would put false rules beside the true ones, and patch files break when a neighbouring line
 * changes. Stryker would generate thousands of mutations, each of which needs a run of the simulator. The compiler does
 * not check a replacement: whoever rewrites a mutated line must rewrite its mutation.
 */

/** One edit of a source file. */
export interface Mutation {
  /** The path below `packages/`. */
  readonly file: string;
  /** A text that occurs exactly once in the file. A space stands for any white space. */
  readonly find: string;
  readonly replace: string;
}

/** The mutations of each planted bug, by its name. */
export const MUTATIONS: Readonly<Record<string, readonly Mutation[]>> = {
  // Raft.
  /** The shell answers `persisted` before the sync, so a crash forgets a vote. */
  'vote-not-fsynced': [
    {
      file: 'cluster/controller/src/quorum/storage-queue.ts',
      find: 'await this.#storage.flush()',
      replace: 'const flushed = this.#storage.flush()',
    },
    {
      file: 'cluster/controller/src/quorum/storage-queue.ts',
      find: "'persisted', persistId });",
      replace: "'persisted', persistId }); await flushed;",
    },
  ],
  /** A leader commits entries of earlier terms by counting replicas (figure 8 of the Raft paper). */
  'commit-old-term': [
    { file: 'cluster/raft/src/roles/leader.ts', find: 'core.log.termAt(index) !== core.term', replace: 'false' },
  ],
  /** A leader accepts a voter change before an entry of its own term is committed. */
  'config-change-before-own-term-commit': [
    {
      file: 'cluster/raft/src/roles/voter-change.ts',
      find: 'core.commitIndex < role.termStartIndex',
      replace: 'false',
    },
  ],
  /** Replicas are identified by node id alone, so a voter with an emptied disk votes in place of the old one. */
  'wiped-voter-keeps-vote': [
    { file: 'cluster/raft/src/core.ts', find: 'return replicaName(replica)', replace: 'return String(replica.nodeId)' },
  ],
  /** A leader that hears from no majority does not step down. */
  'unheard-leader-keeps-leading': [
    { file: 'cluster/raft/src/roles/leader.ts', find: 'silentMs >= limits.checkQuorumMs', replace: 'false' },
  ],
  /** A snapshot replaces the log although the log has caught up with it meanwhile. */
  'snapshot-drops-later-entries': [
    { file: 'cluster/raft/src/roles/snapshot-receiver.ts', find: 'if (isCovered)', replace: 'if (false)' },
  ],
  // Controllers.
  /** A fenced member of an ELR is elected leader. */
  'fenced-broker-elected': [
    {
      file: 'cluster/controller/src/managers/decision.ts',
      find: 'isActive(image.brokers.get(brokerId))',
      replace: 'image.brokers.has(brokerId)',
    },
  ],
  /** A damaged or emptied replica stays eligible as leader. */
  'unclean-broker-kept-in-elr': [
    {
      file: 'cluster/controller/src/managers/brokers.ts',
      find: 'registration, damaged, electable',
      replace:
        "{ ...registration, directories: registration.directories.map((each) => ({ ...each, verdict: 'clean' })) }, damaged, electable",
    },
  ],
  /** A reassignment removes the old replicas at once, before the new ones are in the ISR. */
  'reassignment-completes-before-isr': [
    {
      file: 'cluster/controller/src/managers/reassignments.ts',
      find: 'assignment: verdict.assignment',
      replace:
        'assignment: { replicas: verdict.assignment.replicas.filter((each) => !verdict.assignment.removingReplicas.includes(each.brokerId)), addingReplicas: [], removingReplicas: [] }',
    },
  ],
  /** A replica that a reassignment adds joins the ISR while it is still empty. */
  'reassigned-replica-starts-in-isr': [
    {
      file: 'cluster/controller/src/managers/reassignments.ts',
      find: 'assignment: verdict.assignment',
      replace:
        'assignment: verdict.assignment, isr: [...new Set([...partition.isr, ...verdict.assignment.addingReplicas])]',
    },
  ],
  /** A request that changes nothing is answered without confirming that this node still leads. */
  'deposed-controller-answers': [
    {
      file: 'cluster/controller/src/metadata-writer.ts',
      find: 'return this.#quorum.confirmLeadership()',
      replace: 'return Promise.resolve()',
    },
  ],
  /** A `replicated` topic becomes `flushed` although acknowledged records may not be on disk. */
  'replicated-topic-becomes-flushed': [
    { file: 'cluster/controller/src/managers/configs.ts', find: "name === 'durability'", replace: 'false' },
  ],
  /** Replicas that were eligible before an unclean election stay in the ISR beside the new leader. */
  'unclean-election-keeps-members': [
    {
      file: 'cluster/controller/src/managers/replication.ts',
      find: 'return change; const replicas',
      replace:
        'return { ...change, isr: change.isr && { brokerIds: [...change.isr.brokerIds, ...partition.elr] } }; const replicas',
    },
  ],
  // Controllers and brokers.
  /** A follower joins the ISR on progress that an earlier run of its broker reported. */
  'no-broker-epoch-check': [
    {
      file: 'cluster/broker/src/partitions/partition-leader.ts',
      find: 'joining.includes(brokerId) ?',
      replace: 'false ?',
    },
    {
      file: 'cluster/broker/src/partitions/partition-leader.ts',
      find: 'broker.epoch !== follower.brokerEpoch',
      replace: 'false',
    },
    {
      file: 'cluster/metadata/src/partition/alter-partition.ts',
      find: 'broker?.brokerEpoch === brokerEpoch',
      replace: 'true',
    },
  ],
  // Replication.
  /** The high watermark ignores ISR members that are proposed but not committed. */
  'hw-from-committed-isr': [
    {
      file: 'cluster/broker/src/partitions/partition-leader.ts',
      find: 'if (proposed === undefined) return this.#isr',
      replace: 'return this.#isr',
    },
  ],
  /** A follower joins the ISR although it lacks the start of this leader epoch. */
  'expand-without-epoch-start-check': [
    {
      file: 'cluster/broker/src/partitions/partition-leader.ts',
      find: 'return follower.countedEnd >= this.epochStart &&',
      replace: 'return true ||',
    },
  ],
  /** An ISR member that is proposed for removal no longer counts. */
  'shrink-before-commit': [
    {
      file: 'cluster/broker/src/partitions/partition-leader.ts',
      find: 'return [...this.#isr, ...proposedIds',
      replace: 'return proposedIds ?? [...proposedIds',
    },
  ],
  /** The high watermark advances although the committed ISR is too small. */
  'hw-under-min-isr': [
    {
      file: 'cluster/broker/src/partitions/partition-leader.ts',
      find: 'if (!this.hasMinIsr) return false',
      replace: '',
    },
  ],
  /** Two shards of one unit count as two in-sync replicas. */
  'shards-count-twice': [
    {
      file: 'cluster/metadata/src/partition/in-sync-minimum.ts',
      find: 'countCopies(members, minimum.domainOf)',
      replace: 'members.length',
    },
  ],
  /** A new follower truncates to its high watermark instead of by leader epoch (before KIP-101). */
  'truncate-to-hw': [
    {
      file: 'cluster/broker/src/partitions/replication/replication-client.ts',
      find: 'this.#replicas.set(partition, replica);',
      replace:
        'this.#replicas.set(partition, replica); return this.#change(replica, () => partition.truncateTo(partition.log.highWatermark));',
    },
  ],
  /** The leader counts its log end offset, not its flushed end, in a `flushed` topic. */
  'ack-before-flush': [
    {
      file: 'cluster/broker/src/partitions/partition.ts',
      find: 'countedEnd: this.countedEnd',
      replace: 'countedEnd: this.log.endOffset',
    },
    {
      file: 'cluster/broker/src/partitions/partition.ts',
      find: 'setCountedEnd(this.countedEnd)',
      replace: 'setCountedEnd(this.log.endOffset)',
    },
  ],
  /** A start keeps the copy that an interrupted move has left. */
  'void-copy-counts': [
    { file: 'cluster/broker/src/start.ts', find: 'await ledger.putVoidAside(directory, openedMs);', replace: '' },
  ],
  /** The copy in the target of a move stays void after the commit. */
  'moved-copy-stays-void': [
    {
      file: 'cluster/broker/src/partitions/disk-moves/disk-moves.ts',
      find: "isVoid: copy === 'target'",
      replace: 'isVoid: true',
    },
  ],
  /** The flushes of the source count while a move commits. */
  'move-without-hold': [{ file: 'cluster/log/src/directory/log-move.ts', find: 'freeze.isHeld = true;', replace: '' }],
  /** The target of a move does not get the frames since the checkpoint of the source. */
  'move-drops-frames': [
    { file: 'cluster/log/src/directory/log-move.ts', find: 'of freeze.frames.splice(0)', replace: 'of []' },
  ],
  /** A follower reports its log end offset, not its flushed end, in a `flushed` topic. */
  'follower-reports-unflushed-end': [
    {
      file: 'cluster/broker/src/partitions/replication/replication-client.ts',
      find: '=> partition.countedEnd',
      replace: '=> partition.log.endOffset',
    },
  ],
  /** A leader without a lease and without its in-sync followers still answers. */
  'deposed-leader-keeps-serving': [
    {
      file: 'cluster/broker/src/partitions/partition.ts',
      find: 'return !this.#isDeposed &&',
      replace: 'return true ||',
    },
  ],
  /** A new leader returns an end offset that may lie below an acknowledged record. */
  'list-offsets-before-applied-hw': [
    {
      file: 'cluster/broker/src/requests/reading/list-offsets.ts',
      find: '!leader.reachedEpochStart',
      replace: 'false',
    },
  ],
  /** A resent batch is acknowledged before the original is replicated. */
  'duplicate-answered-before-hw': [
    {
      file: 'cluster/broker/src/requests/produce/produce.ts',
      find: 'if (verifying === undefined)',
      replace:
        "if (outcome.kind === 'duplicate' && ask.acks !== ACKS_NONE) return { kind: 'done', partition, baseOffset: outcome.baseOffset, appendTimeMs, acknowledged: 'flushed' }; if (verifying === undefined)",
    },
  ],
  /** Progress that a follower reported on an earlier subscription counts for the next one. */
  'progress-credited-to-reused-subscription': [
    { file: 'cluster/broker/src/partitions/partition-leader.ts', find: 'follower.countedEnd = undefined', replace: '' },
  ],
  /** A slow follower is removed although only the leader remains. */
  'slow-follower-leaves-one-copy': [
    {
      file: 'cluster/broker/src/partitions/partition-leader.ts',
      find: 'countCopies(isr, this.#domainOf) >= COPIES_MIN &&',
      replace: '',
    },
  ],
  /** A slow follower is removed although the rest has too few replicas or zones. */
  'slow-follower-leaves-below-minimum': [
    {
      file: 'cluster/broker/src/partitions/partition-leader.ts',
      find: 'COPIES_MIN && this.#isEnough(isr)',
      replace: 'COPIES_MIN',
    },
  ],
  /** A second slow follower is removed while the first is outside the ISR. */
  'two-slow-followers-leave': [
    {
      file: 'cluster/broker/src/partitions/partition-leader.ts',
      find: 'this.#replicas.some(isOutside)',
      replace: 'false',
    },
  ],
  /** A slow follower returns without a delay. */
  'slow-follower-returns-at-once': [
    { file: 'cluster/broker/src/partitions/partition-leader.ts', find: '!isDelayed(id) &&', replace: '' },
  ],
  /** A stall of the leader counts against the follower that it waits for. */
  'leader-stall-counts-as-slowness': [
    {
      file: 'cluster/broker/src/partitions/partition-leader.ts',
      find: 'this.#straggler.excuse(stalledMs, nowMs);',
      replace: '',
    },
  ],
  /** A follower serves consumers up to its log end offset. */
  'follower-shows-unreplicated': [
    {
      file: 'cluster/broker/src/kafka/fetching.ts',
      find: 'const end = readableEnd(',
      replace: 'const end = partition.leader === undefined ? partition.log.endOffset : readableEnd(',
    },
  ],
  /** A deletion of records is answered as soon as the leader has done it. */
  'deletion-answered-before-followers': [
    {
      file: 'cluster/broker/src/partitions/partition-leader.ts',
      find: 'let lowest = ownStart',
      replace: 'return ownStart; let lowest',
    },
  ],
  /** A new data directory trusts the wall clock at its creation for the ages of records. */
  'new-directory-believes-its-clock': [
    { file: 'cluster/broker/src/lifecycle/directory-upkeep.ts', find: 'directory.continueFrom(unixMs)', replace: '' },
  ],
  /** A replica in an offline data directory is replaced by an empty log. */
  'offline-replica-made-anew': [
    { file: 'cluster/broker/src/partitions/replica-manager.ts', find: '!isHere && mayBeHidden', replace: 'false' },
  ],
  /** An ISR takes effect with the controller's response instead of with the metadata. */
  'isr-counts-with-answer': [
    {
      file: 'cluster/broker/src/controller-link/isr-proposer.ts',
      find: 'return result.partitionEpoch >',
      replace: 'leader.commit(result.isr, result.partitionEpoch); return result.partitionEpoch >',
    },
  ],
  // Groups.
  /** A commit from an older generation is accepted. */
  'group-commit-ignores-generation': [
    {
      file: 'cluster/coordinators/src/groups/group-shard.ts',
      find: 'return group.checkCommit(from,',
      replace: 'return group.checkCommit(from.generation >= 0 ? { ...from, generation: group.generation } : from,',
    },
  ],
  /** A commit is answered as soon as it is in the leader's log. */
  'group-commit-answered-before-high-watermark': [
    {
      file: 'cluster/coordinators/src/groups/group-shard.ts',
      find: 'this.#appended(record, producer);',
      replace:
        "this.#appended(record, producer); if (records.every(({ kind }) => kind === 'offset')) respond(undefined);",
    },
  ],
  /** A coordinator continues although another broker leads its partition. */
  'two-coordinators-answer': [
    {
      file: 'cluster/coordinators/src/runtime/coordinator-log.ts',
      find: '!this.#hasEnded && this.#partition.servesAsLeader()',
      replace: '!this.#hasEnded',
    },
    {
      file: 'cluster/coordinators/src/runtime/coordinator-log.ts',
      find: 'leadershipEnded(): void {',
      replace: 'leadershipEnded(): void { return;',
    },
  ],
  /** A generation begins before all members have rejoined and released their partitions. */
  'rebalance-awaits-nobody': [
    {
      file: 'cluster/coordinators/src/groups/group-rebalance.ts',
      find: 'if (pending.size === 0 &&',
      replace: 'if (roster.joining > 0 || pending.size === 0 &&',
    },
  ],
  /** A member gets its assignment of the previous generation. */
  'sync-hands-old-assignment': [
    {
      file: 'cluster/coordinators/src/groups/group.ts',
      find: "if (body.state === 'Stable') { body.touch",
      replace:
        "if (body.state === 'Stable' || (body.roster.leader !== member.memberId && member.assignment.length > 0)) { body.touch",
    },
  ],
  /** A new coordinator does not load the offsets committed at the previous one. */
  'group-offsets-not-loaded': [
    {
      file: 'cluster/coordinators/src/groups/group-shard.ts',
      find: 'protected replayed(record: GroupRecord, place: RecordPlace): void {',
      replace:
        "protected replayed(record: GroupRecord, place: RecordPlace): void { if (record.kind === 'offset') return;",
    },
  ],
  /** The coordinator gives a partition to its next owner before the previous one has released it. */
  'partition-assigned-before-release': [
    {
      file: 'cluster/coordinators/src/groups/modern/group-draft.ts',
      find: 'return owner === undefined ||',
      replace: 'return true ||',
    },
  ],
  /** A member commits offsets with the epoch that it had before its last revocation. */
  'stale-member-epoch-accepted': [
    {
      file: 'cluster/coordinators/src/groups/modern/modern-group.ts',
      find: 'if (epoch === this.stored.current(memberId).epoch)',
      replace: 'if (true)',
    },
  ],
  /** Committed offsets expire when the coordinator's wall clock jumps ahead. */
  'offsets-expire-by-wall-clock': [
    {
      file: 'cluster/coordinators/src/runtime/coordinator-log.ts',
      find: 'new AgeClock(ports.clock)',
      replace: '{ nowMs: () => Math.floor(ports.clock.wallMs()), continueFrom() {} }',
    },
  ],
  // Transactions.
  /** A producer keeps its epoch after a transaction, so a late request can change the next one. */
  'producer-epoch-not-raised-per-transaction': [
    {
      file: 'cluster/coordinators/src/transactions/transaction.ts',
      find: 'raises: canRaiseEpoch',
      replace: 'raises: false',
    },
  ],
  /** A transaction stays open after its timeout. */
  'expired-transaction-not-aborted': [
    {
      file: 'cluster/coordinators/src/transactions/transaction-shard.ts',
      find: 'if (dueMs <= nowMs && !this.#held.has(transactionalId))',
      replace: 'if (false)',
    },
  ],
  /** A new coordinator aborts a transaction that the previous one has committed in some partitions. */
  'two-outcomes-of-one-transaction': [
    {
      file: 'cluster/coordinators/src/transactions/transaction-shard.ts',
      find: "const committed = transaction.state === 'PrepareCommit'",
      replace: 'const committed = false',
    },
  ],
  // Share groups.
  /** An acknowledgement is confirmed before its state is stored. */
  'share-acknowledged-before-stored': [
    {
      file: 'cluster/queues/src/delivery/led-share-partition.ts',
      find: 'this.#writer.awaitStored(result.change, count)',
      replace: 'Promise.resolve(undefined)',
    },
  ],
  // The log.
  /** A flushed end is reported when its flush starts, not when it ends. */
  'ack-before-fsync': [
    { file: 'cluster/log/src/directory/directory-core.ts', find: 'this.#flushed(logs);', replace: '' },
    {
      file: 'cluster/log/src/directory/directory-core.ts',
      find: 'log.flushStarts(); }',
      replace: 'log.flushStarts(); } this.#flushed(logs);',
    },
  ],
  /** Bytes written straight to a segment count as flushed although the segment was not synced. */
  'segment-not-synced': [
    { file: 'cluster/log/src/segment/segment-store.ts', find: 'chunks, task, true)', replace: 'chunks, task, false)' },
  ],
  /** A write with direct I/O counts as flushed while it may be in the cache of the device. */
  'direct-io-not-synced': [
    { file: 'cluster/log/src/block-writer.ts', find: 'file.writeDurably(', replace: 'file.write(' },
  ],
  /** Direct I/O writes its first block without the bytes that other writes have put there. */
  'direct-io-forgets-its-block': [
    { file: 'cluster/log/src/block-writer.ts', find: 'await file.read(start, before);', replace: '' },
  ],
  /** After a crash, the old bytes of a recycled file pass for those of an interrupted write. */
  'old-bytes-taken-for-records': [
    {
      file: 'cluster/log/src/directory/confirm-written.ts',
      find: 'ports.checksum.crc32c(bytes) !== frame.crc',
      replace: 'bytes.every((byte) => byte === 0)',
    },
  ],
  /** A checkpoint names batches in the shared file that were not synced. */
  'shared-file-not-synced': [
    { file: 'cluster/log/src/directory/shared-file.ts', find: 'file.writeDurably(', replace: 'file.write(' },
  ],
  /** A log whose batches in the shared file are damaged starts without them, and reports nothing. */
  'shared-damage-not-reported': [
    { file: 'cluster/log/src/directory/redo.ts', find: 'found.rest.length === 0', replace: 'true' },
  ],
  /** The remains of a direct write after a crash are not compared with its checksum. */
  'torn-segment-taken-for-whole': [
    {
      file: 'cluster/log/src/directory/confirm-written.ts',
      find: 'const { generation = 0 }',
      replace: 'return true; const { generation = 0 }',
    },
  ],
  /** A truncation is not written to the journal, so a replay restores the divergent tail. */
  'truncation-not-journaled': [
    {
      file: 'cluster/log/src/directory/directory-core.ts',
      find: 'this.put(frame); } put(',
      replace: "if (frame.kind !== 'truncate') this.put(frame); } put(",
    },
  ],
  /** The replay of a truncation keeps the high watermark of the checkpoint. */
  'replayed-truncation-keeps-hw': [
    {
      file: 'cluster/log/src/directory/redo.ts',
      find: 'Math.min(log.highWatermark, endOffset)',
      replace: 'log.highWatermark',
    },
  ],
  /** The marker of a clean stop is not deleted, so the next crash counts as a clean stop. */
  'clean-marker-not-deleted': [
    {
      file: 'cluster/log/src/directory/log-directory.ts',
      find: 'await removeCleanMarker(ports, path)',
      replace: 'await undefined',
    },
  ],
  /** Invalid bytes below a durable end are cut instead of reported. */
  'corruption-cut-as-torn-tail': [
    {
      file: 'cluster/log/src/journal/frame-recovery.ts',
      find: 'if (durableEnd > scan.endSequence)',
      replace: 'if (false)',
    },
  ],
  /** A reused journal file gets its name before its new header is durable. */
  'reused-file-named-before-header': [
    {
      file: 'cluster/log/src/journal/frame-log.ts',
      find: 'await file.sync();\n  }\n}',
      replace: 'if (!header.isPadded) await file.sync();\n  }\n}',
    },
  ],
  /** A trimmed journal file is written over while a loss of power may still give it its old name back. */
  'spare-file-used-before-its-name': [
    {
      file: 'cluster/log/src/journal/spare-files.ts',
      find: 'if (leaving.length > 0)',
      replace: 'if (leaving.length > kept.length)',
    },
  ],
  /** A duplicate is answered with the log end offset instead of its original offset. */
  'duplicate-answered-with-new-offset': [
    {
      file: 'cluster/log/src/partition/replica-log.ts',
      find: "!== 'accepted') return verdict",
      replace: "!== 'accepted') return verdict.kind === 'duplicate' ? { ...verdict, baseOffset } : verdict",
    },
  ],
  /** Retention deletes segments that are not replicated yet. */
  'retention-above-high-watermark': [
    {
      file: 'cluster/log/src/partition/replica-log.ts',
      find: 'endOffset: Math.min(end, this.#at.highWatermark)',
      replace: 'endOffset: end',
    },
    {
      file: 'cluster/log/src/partition/replica-log.ts',
      find: 'assert(offset <= highWatermark,',
      replace: 'assert(true,',
    },
  ],
  /** Compaction removes the last value of a key too. */
  'compaction-drops-last-value': [
    {
      file: 'cluster/log/src/compaction/enter-keys.ts',
      find: 'header.baseOffset + offsetDelta',
      replace: 'header.baseOffset + offsetDelta + 1',
    },
  ],
  /** Compaction removes a transaction marker without waiting for its records to go and for its delete horizon. */
  'compaction-drops-marker-early': [
    {
      file: 'cluster/log/src/compaction/cleaned-batch.ts',
      find: 'if (!rules.isEmptied(header) ||',
      replace: 'if (!rules.isNeeded(header)) return undefined; if (',
    },
  ],
  /** Compaction takes records into account that are not replicated yet, and may never be. */
  'compaction-above-high-watermark': [
    {
      file: 'cluster/log/src/partition/replica-log.ts',
      find: 'this.#at.highWatermark, this.lastStableOffset, this.#at.written',
      replace: 'this.#at.written',
    },
  ],
  /** The age of records follows the wall clock even when it jumps. */
  'ages-by-wall-clock': [
    {
      file: 'cluster/log/src/directory/directory-core.ts',
      find: 'new AgeClock(ports.clock)',
      replace: '{ nowMs: () => Math.floor(ports.clock.wallMs()), continueFrom() {} }',
    },
  ],
  /** A log with a corrupt journal is taken as complete. */
  'corrupt-journal-trusted': [
    { file: 'cluster/log/src/directory/log-directory.ts', find: 'recovered.isJournalLost ||', replace: '' },
  ],
  // Transactions in partitions.
  /** Consumers with `read_committed` get records of open transactions. */
  'last-stable-offset-ignores-open-transactions': [
    {
      file: 'cluster/log/src/partition/replica-log.ts',
      find: 'Math.max(start, Math.min(highWatermark,',
      replace: 'highWatermark ?? Math.max(start, Math.min(highWatermark,',
    },
  ],
  /** After a restart, consumers with `read_committed` get the records of transactions that were aborted before. */
  'aborted-index-lost-at-restart': [
    {
      file: 'cluster/log/src/directory/log-recovery.ts',
      find: 'facts: kept,',
      replace: 'facts: kept.map((each) => ({ ...each, abortedCount: 0 })),',
    },
  ],
  /** A marker that arrives twice ends the next transaction of its producer too. */
  'marker-with-equal-epoch-accepted': [
    {
      file: 'cluster/log/src/partition/replica-log.ts',
      find: 'checkEnd(end)',
      replace: 'checkEnd({ ...end, raisesEpoch: false })',
    },
  ],
  /** A late batch begins a transaction that its coordinator does not know. */
  'transaction-without-verification': [
    {
      file: 'cluster/coordinators/src/runtime/transaction-partitions.ts',
      find: 'return log.beginsTransaction(header)',
      replace: 'return false',
    },
  ],
  // Processes.
  /** A controller that answers slowly counts as down, and may stop. */
  'silent-voter-may-stop': [
    {
      file: 'cluster/controller/src/stops/judge-stop.ts',
      find: 'stops(voter.nodeId)',
      replace: 'stops(voter.nodeId) && voter.startedMs !== undefined',
    },
  ],
  /** A log line that cannot be written stops the node. */
  'log-failure-ends-node': [
    {
      file: 'verification/sim/src/faults/log-failure.ts',
      find: 'isWaiting = false',
      replace: "throw new Error('cannot write a log line')",
    },
  ],
  // Connections.
  /** A dial waits as long as the kernel does. */
  'dial-without-deadline': [
    { file: 'verification/sim-host/src/ports/sim-network.ts', find: '= DIAL_MS_MAX', replace: '= 1_000_000' },
  ],

  // Object storage.
  'manifest-ignores-version': [
    {
      file: 'cluster/object-storage/src/coordinator/coordinator-state.ts',
      find: 'current?.version !== manifest.version',
      replace: 'false',
    },
  ],
  'constant-object-id': [
    {
      file: 'cluster/object-storage/src/formats/blob-writer.ts',
      find: 'randomUuid(this.#ports.random)',
      replace: "'a'.repeat(22)",
    },
  ],
  'evict-by-unsaved-manifest': [
    {
      file: 'cluster/object-storage/src/uploads/led-manifest.ts',
      find: 'this.saved = saved ?? NOTHING_SAVED',
      replace: 'this.saved = manifest',
    },
  ],
  'follower-evicts': [
    { file: 'cluster/broker/src/partitions/partition.ts', find: 'evictableEnd: 0', replace: 'evictableEnd: Infinity' },
  ],
  'upload-to-log-end': [
    {
      file: 'cluster/object-storage/src/uploads/led-manifest.ts',
      find: 'this.manifest.end : this.partition.highWatermark',
      replace: 'this.manifest.end : this.partition.log.endOffset',
    },
  ],
  'commit-before-put': [
    { file: 'cluster/object-storage/src/formats/blob-writer.ts', find: 'await Promise.all(this.#puts);', replace: '' },
  ],
  'unclean-without-recovery': [
    {
      file: 'cluster/controller/src/managers/replication.ts',
      find: 'isRecoveringFromBucket: true',
      replace: 'isRecoveringFromBucket: false',
    },
  ],
  'stable-end-ignores-transactions': [
    {
      file: 'cluster/object-storage/src/uploads/tree/upload-scan.ts',
      find: 'Math.max(this.#start, this.#openFrom)',
      replace: 'this.#end',
    },
  ],
  'later-aborts-are-skipped': [
    {
      file: 'cluster/object-storage/src/reads/remote-log.ts',
      find: '({ abortedFrom = Infinity }) => abortedFrom < range.to',
      replace: '({ base }) => base < range.to',
    },
  ],
  'cleaner-ignores-bucket': [
    {
      file: 'cluster/log/src/compaction/cleaned-batch.ts',
      find: 'batchEndOffset(header) > cleanableEnd',
      replace: 'false',
    },
  ],
  'old-generation-is-accepted': [
    {
      file: 'cluster/object-storage/src/coordinator/coordinator-state.ts',
      find: 'generation < generationMin(this.summary)',
      replace: 'false',
    },
  ],
  'garbage-collection-ignores-failed-read': [
    {
      file: 'cluster/object-storage/src/garbage-collection/marking.ts',
      find: 'throw error instanceof DamagedBlob ? new DamagedTree(next.item, error) : error;',
      replace: '',
    },
  ],
  'garbage-collection-deletes-nothing': [
    {
      file: 'cluster/object-storage/src/garbage-collection/collect-garbage.ts',
      find: '!used?.mayHave(key)',
      replace: 'false',
    },
  ],
  'local-start-as-log-start': [
    { file: 'cluster/broker/src/partitions/history.ts', find: 'startOffset === 0 || !this.isTiered', replace: 'true' },
  ],
  'time-search-ignores-bucket': [
    {
      file: 'cluster/broker/src/partitions/history.ts',
      find: 'manifest.offsetForTimestamp(timestampMs, from)',
      replace: 'Promise.resolve()',
    },
  ],
  'manifest-is-opened-once': [
    {
      file: 'cluster/object-storage/src/uploads/manifest-commits.ts',
      find: '!led.isOpen || this.#doubted',
      replace: 'led.manifest.end < 0 || this.#doubted',
    },
  ],
  'failed-get-reads-as-gap': [
    {
      file: 'cluster/object-storage/src/reads/remote-log.ts',
      find: '=> this.blobs.hold(at, pace)',
      replace: '=> this.blobs.hold(at, pace).catch(() => ({ plain: new Uint8Array(), end() {} }))',
    },
  ],

  // Backups.
  'point-without-hold': [
    {
      file: 'cluster/coordinators/src/transactions/transaction-shard.ts',
      find: 'commits && this.#context.hold.isOn',
      replace: 'false',
    },
  ],
  'point-before-markers': [
    {
      file: 'cluster/coordinators/src/transactions/decided-commits.ts',
      find: 'unmarked?.() ?? []',
      replace: '[]',
    },
  ],
  'data-before-positions': [
    {
      file: 'cluster/object-storage/src/backups/points/point-attempt.ts',
      find: 'BACKUP_PASSES.keys()',
      replace: '[...BACKUP_PASSES.keys()].reverse()',
    },
  ],
  'point-without-freeze': [
    {
      file: 'cluster/object-storage/src/uploads/open-manifest.ts',
      find: 'while (freeze.isOn)',
      replace: 'while (false)',
    },
  ],
  'point-takes-short-manifest': [
    {
      file: 'cluster/object-storage/src/backups/points/point-uploads.ts',
      find: 'led.manifest.end >= end',
      replace: 'true',
    },
  ],
  'garbage-collection-ignores-points': [
    {
      file: 'cluster/object-storage/src/garbage-collection/marking.ts',
      find: 'await walker.walk((await readPoint(bucket, point)).manifests);',
      replace: '',
    },
  ],
  'garbage-collection-ignores-pins': [
    {
      file: 'cluster/object-storage/src/garbage-collection/collect-garbage.ts',
      find: '!isPinned(key)',
      replace: 'true',
    },
  ],
  'renewed-pin-is-empty': [
    {
      file: 'cluster/object-storage/src/garbage-collection/collect-garbage.ts',
      find: 'loan.used.add(objectKey(at));',
      replace: '',
    },
  ],
  'truncation-commits-open-transactions': [
    {
      file: 'cluster/object-storage/src/uploads/tree/truncation.ts',
      find: "outcome: 'abort'",
      replace: "outcome: 'commit'",
    },
  ],
  'truncation-without-aborts': [
    {
      file: 'cluster/object-storage/src/uploads/tree/truncation.ts',
      find: 'await edgeOf(remote).catch(async',
      replace: 'await edgeOf(remote).then((edge) => ({ ...edge, open: [] }), async',
    },
  ],
  'fork-passes-its-time': [
    {
      file: 'cluster/object-storage/src/uploads/tree/truncation.ts',
      find: 'header.maxTimestamp > timeMs',
      replace: 'false',
    },
  ],
  'deletion-without-closure': [
    { file: 'cluster/broker/src/partitions/partition.ts', find: 'this.closure !== undefined', replace: 'false' },
  ],
  'disks-evict-without-local-retention': [
    {
      file: 'cluster/broker/src/partitions/replica-manager.ts',
      find: 'retentionBytes: config.localRetentionBytes,',
      replace: 'retentionBytes: config.isTiered && !isCompacted ? 0 : config.localRetentionBytes,',
    },
  ],
  'points-wait-for-every-topic': [
    {
      file: 'cluster/object-storage/src/backups/points/point-attempts.ts',
      find: 'clock.nowMs() - sinceMs >= TOPIC_WAIT_MS_MAX',
      replace: 'false',
    },
  ],
  'past-topics-have-todays-acls': [
    {
      file: 'cluster/broker/src/access/authorization/past-access.ts',
      find: 'this.#access.policy.withAcls(this.#acls ?? [])',
      replace: 'this.#access.policy',
    },
  ],
  'forks-need-no-write': [
    {
      file: 'cluster/broker/src/grpc/fork-requests.ts',
      find: "if (name === source) return;\n  enforce(access.rejection('produce', name));",
      replace: 'if (name === source) return;',
    },
  ],
  'groups-are-not-downloaded': [
    {
      file: 'cluster/object-storage/src/uploads/recovery.ts',
      find: 'isWhole ? manifest.start : manifest.stableEnd',
      replace: 'manifest.stableEnd',
    },
  ],
  // Jobs.
  'key-is-freed-before-its-end-is-stored': [
    {
      file: 'cluster/queues/src/state/share-partition.ts',
      find: 'next({ wallMs }: ShareNow, from: Offset = 0): Offset | undefined {',
      replace: 'next({ wallMs }: ShareNow, from: Offset = 0): Offset | undefined { this.#order?.stored(Infinity);',
    },
  ],
  'retry-frees-its-key': [
    {
      file: 'cluster/queues/src/state/share-partition.ts',
      find: 'if (isFinished(state)) this.#order?.finished(',
      replace: 'if (true) this.#order?.finished(',
    },
  ],
  'ids-are-not-rebuilt': [
    {
      file: 'cluster/queues/src/ids/job-deduplication.ts',
      find: 'if (hasBegun) found.push(',
      replace: 'if (false) found.push(',
    },
  ],
  'progress-outside-its-transaction': [
    {
      file: 'cluster/queues/src/schedules/queue-scheduler.ts',
      find: 'const refused = await sendJobs(',
      replace:
        "const other = new RoundProducer(broker, 'planted', () => undefined); await other.transaction(() => other.send({ topic: this.#partition.topic, topicId: this.#partition.topicId, partition: 0 }, parts.map((part) => ({ ...progressRecord(part.name, part.progress), headers: [] })), 0)); const refused = await sendJobs(",
    },
  ],
  'retention-ignores-queues': [
    {
      file: 'cluster/queues/src/retention/queue-retention.ts',
      find: 'log.retainedFrom(log.config, log.finishedEnd)',
      replace: 'log.retainedFrom(log.config)',
    },
  ],
  'thinning-drops-delayed-jobs': [
    {
      file: 'cluster/queues/src/retention/unfinished-jobs.ts',
      find: 'due >= delayed.dueMs',
      replace: 'due > delayed.dueMs',
    },
  ],
  'returning-replica-keeps-its-log': [
    {
      file: 'foundation/records/src/purge.ts',
      find: 'copy.position >= source.purgeOffset',
      replace: 'true',
    },
  ],
  'timed-out-job-is-accepted': [
    {
      file: 'libraries/client/src/jobs/worker/attempt.ts',
      find: 'if (late !== undefined) throw late;',
      replace: '',
    },
  ],
  'delays-end-early': [
    {
      file: 'cluster/queues/src/delays/delivery-times.ts',
      find: 'Number.isSafeInteger(dueMs) ? dueMs : 0',
      replace: 'dueMs - (dueMs % 1000)',
    },
  ],
  'cancel-takes-running-jobs': [
    {
      file: 'cluster/queues/src/state/job-actions.ts',
      find: "{ outcome: 'running', mayHaveStarted: true }",
      replace: "{ outcome: 'changed', mayHaveStarted: false }",
    },
  ],

  // Sick parts.
  'demoted-keeps-leading': [
    {
      file: 'cluster/metadata/src/partition/broker-events.ts',
      find: "leader >= 0 && replicas.some(({ brokerId }) => isDemotedIn(image, brokerId)) ? { election: 'when-needed' } : undefined",
      replace: 'undefined',
    },
  ],
  'one-witness-demotes': [
    {
      file: 'cluster/controller/src/sick-parts/weigh-stalls.ts',
      find: 'const WITNESSES_MIN = 2;',
      replace: 'const WITNESSES_MIN = 1;',
    },
  ],
  'bad-link-is-ignored': [
    {
      file: 'cluster/controller/src/sick-parts/weigh-stalls.ts',
      find: ' ?? scale.linkSickness(witness)',
      replace: '',
    },
  ],
  'leader-stays-on-stuck-disk': [
    {
      file: 'cluster/broker/src/sick-parts/witness.ts',
      find: 'const STUCK_FACTOR = 2.25;',
      replace: 'const STUCK_FACTOR = Infinity;',
    },
  ],
  'no-routine-pings': [
    {
      file: 'cluster/broker/src/sick-parts/peer-pings.ts',
      find: 'this.#routineMs >= ROUTINE_MS',
      replace: 'false',
    },
  ],
  'most-are-demoted': [
    {
      file: 'cluster/controller/src/sick-parts/weigh-stalls.ts',
      find: 'countCopies(ids, domainOf) > demotedDomainsMax(witnesses, domainOf)',
      replace: 'false',
    },
  ],
  'leader-drops-all-followers': [
    {
      file: 'cluster/controller/src/managers/replication.ts',
      find: 'if (staysAlone &&',
      replace: 'if (false &&',
    },
  ],
  'recovery-elects-by-stale-isr': [
    {
      file: 'cluster/metadata/src/history/recovered-image.ts',
      find: 'isr: [], elr: [],',
      replace: 'isr: [], elr: [...record.value.isr, ...record.value.elr],',
    },
  ],
  'recovery-takes-any-log': [
    {
      file: 'cluster/controller/src/recovery/judge-logs.ts',
      find: 'contains(log, first) && contains(first, log)',
      replace: 'true',
    },
  ],
  'recovery-keeps-producer-ids': [
    {
      file: 'cluster/metadata/src/history/recovered-image.ts',
      find: 'firstProducerIdOf(at.epoch)',
      replace: 'source.nextProducerId',
    },
  ],
  'recovery-raises-epochs-by-one': [
    {
      file: 'cluster/metadata/src/history/recovered-image.ts',
      find: 'partitionEpoch: epoch',
      replace: 'partitionEpoch: record.value.partitionEpoch + 1',
    },
  ],
  'any-observer-gets-the-vote': [
    {
      file: 'cluster/controller/src/repair/voter-step.ts',
      find: 'answeringId !== replica.directoryId',
      replace: 'false',
    },
  ],
  'failed-jobs-run-alone': [
    {
      file: 'cluster/queues/src/runs/ready-times.ts',
      find: 'dueMs === DUE_AFTER_CRASH && deliveryCount + 1',
      replace: 'deliveryCount + 1',
    },
  ],
  'claims-are-refused': [
    {
      file: 'cluster/queues/src/delivery/led-share-partition.ts',
      find: '!this.claims.hasRecord(offset, epoch)',
      replace: 'true',
    },
  ],
  'ids-forget-their-queue': [
    {
      file: 'foundation/records/src/job-id.ts',
      find: 'return stampedJobId(queue, job, stamp);',
      replace: "return '@' + job.partition + ':' + job.offset;",
    },
  ],
  'old-version-declares-again': [
    {
      file: 'cluster/controller/src/managers/queue-declarations.ts',
      find: 'formerRules.some((former) => includes(former, given))',
      replace: 'false',
    },
  ],
  'failed-jobs-count-as-done': [
    {
      file: 'cluster/queues/src/state/share-partition.ts',
      find: "this.fates.add('failed', { first, end, change });",
      replace: 'void 0;',
    },
  ],
  'sick-broker-is-reinstated': [
    {
      file: 'cluster/controller/src/sick-parts/weigh-stalls.ts',
      find: 'unwell.add(witness.brokerId);',
      replace: '',
    },
  ],
  'controller-stays-without-brokers': [
    {
      file: 'cluster/controller/src/sick-parts/handover.ts',
      find: 'best[1].visitorIds.length > reachedBy',
      replace: 'false',
    },
  ],
  'controller-ignores-its-disk': [
    {
      file: 'cluster/controller/src/quorum/own-disk-watch.ts',
      find: 'this.#meter.stalledMs < stalledMsMax',
      replace: 'true',
    },
  ],

  // State by key.
  'read-without-round': [
    {
      file: 'cluster/keys/src/reads/key-reads.ts',
      find: 'partition.confirmLeadership(deadlineMs)',
      replace: 'undefined',
    },
  ],
  /** A read by key returns a record that is not replicated. */
  'read-before-replication': [
    { file: 'cluster/keys/src/reads/key-reads.ts', find: '...found.map(({ end }) => end)', replace: '0' },
  ],
  'retry-is-judged-again': [
    {
      file: 'cluster/keys/src/appends/keyed-appends.ts',
      find: '!log.isNextOfProducer(header, foreignIdEnd)',
      replace: 'false',
    },
  ],
  /** A partition judges several batches at a time. */
  'conditions-without-turns': [
    {
      file: 'cluster/keys/src/appends/keyed-appends.ts',
      find: 'this.#turns.run(partition, () => this.#inTurn(batch, index))',
      replace: 'this.#inTurn(batch, index)',
    },
  ],
  'index-keeps-truncated-entries': [
    {
      file: 'cluster/keys/src/indexing/key-index.ts',
      find: 'return end > startOffset && end <= endOffset && epochAt(this.#partition, end - 1) === leaderEpoch',
      replace: 'return end > startOffset',
    },
  ],
  'merge-drops-tombstone': [
    { file: 'cluster/keys/src/indexing/merge.ts', find: '!(isOldest && isTombstoneAt(', replace: '!(isTombstoneAt(' },
  ],
  'version-ignores-epoch': [
    { file: 'cluster/keys/src/stored-batches.ts', find: 'leaderEpoch === ownEpoch', replace: 'true' },
  ],
};
