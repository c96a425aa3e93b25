import { defineApi, defineStruct } from '../definition/api.ts';

/** Partitions of one topic. */
const TOPIC = defineStruct({
  /** Name of the topic. */
  name: { type: 'string' },
  /** Numbers of the partitions. */
  partitions: { type: 'array', of: 'int32' },
});

/** Outcomes for one topic. */
const TOPIC_RESULT = defineStruct({
  /** Name of the topic. */
  name: { type: 'string' },
  /** Outcomes by partition. */
  resultsByPartition: {
    type: 'array',
    of: {
      /** Number of the partition. */
      partitionIndex: { type: 'int32' },
      /** Error code, or 0. */
      errorCode: { type: 'int16' },
    },
  },
});

/**
 * Adds partitions to transactions: to one transaction up to version 3, to several from version 4 on. Only brokers use
 * version 4 and higher, also to verify that a transaction contains a partition (KIP-890).
 */
export const addPartitionsToTxn = defineApi({
  key: 24,
  name: 'AddPartitionsToTxn',
  versions: '0-5',
  flexibleFrom: 3,
  request: {
    /** Partitions by transaction. */
    transactions: {
      type: 'array',
      versions: '4+',
      default: [],
      of: {
        /** Transactional id of the producer. */
        transactionalId: { type: 'string' },
        /** Id of the producer. */
        producerId: { type: 'int64' },
        /** Epoch of the producer. */
        producerEpoch: { type: 'int16' },
        /** Whether to check that the transaction contains the partitions, without adding them. */
        verifyOnly: { type: 'bool', default: false },
        /** Partitions by topic. */
        topics: { type: 'array', of: TOPIC },
      },
    },
    /** Transactional id of the producer. */
    v3AndBelowTransactionalId: { type: 'string', versions: '0-3', default: '' },
    /** Id of the producer. */
    v3AndBelowProducerId: { type: 'int64', versions: '0-3', default: 0 },
    /** Epoch of the producer. */
    v3AndBelowProducerEpoch: { type: 'int16', versions: '0-3', default: 0 },
    /** Partitions by topic. */
    v3AndBelowTopics: { type: 'array', versions: '0-3', default: [], of: TOPIC },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code of the whole request, or 0. */
    errorCode: { type: 'int16', versions: '4+', ignorable: true, default: 0 },
    /** Outcomes by transaction. */
    resultsByTransaction: {
      type: 'array',
      versions: '4+',
      default: [],
      of: {
        /** Transactional id of the producer. */
        transactionalId: { type: 'string' },
        /** Outcomes by topic. */
        topicResults: { type: 'array', of: TOPIC_RESULT },
      },
    },
    /** Outcomes by topic. */
    resultsByTopicV3AndBelow: { type: 'array', versions: '0-3', default: [], of: TOPIC_RESULT },
  },
});
