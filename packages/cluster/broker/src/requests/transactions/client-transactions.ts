import { type ErrorCode, enforce } from '@moldau/base';
import type {
  EndRequest,
  InitRequest,
  NamedPartition,
  ProducerIdentity,
  ProducerResponse,
  TransactionCoordinator,
  TransactionFilter,
} from '@moldau/coordinators';
import { type BrokerState, type ClusterImage, topicByName } from '@moldau/metadata';
import type { Access } from '../../access/authorization/access.ts';

type Outcomes = readonly (ErrorCode | undefined)[];

/** Partitions for the transaction of a producer. */
export interface TransactionAddition extends ProducerIdentity {
  readonly transactionalId: string;
  readonly partitions: readonly NamedPartition[];
}

/** The {@link TransactionCoordinator} as one client may use it. Both listeners reach transactions only through this class. */
export class ClientTransactions {
  readonly #transactions: TransactionCoordinator;
  readonly #access: Access;
  readonly #image: ClusterImage;

  constructor(transactions: TransactionCoordinator, access: Access, image: ClusterImage) {
    this.#transactions = transactions;
    this.#access = access;
    this.#image = image;
  }

  /** @throws RequestError */
  async find(transactionalId: string): Promise<BrokerState> {
    enforce(this.#access.rejection('describeTransaction', transactionalId));
    return await this.#transactions.find(transactionalId);
  }

  initialize(transactionalId: string, request: InitRequest): Promise<ProducerResponse> {
    const error = this.writeFault(transactionalId);
    return error === undefined ? this.#transactions.initialize(transactionalId, request) : Promise.resolve({ error });
  }

  end(transactionalId: string, request: EndRequest): Promise<ProducerResponse> {
    const error = this.writeFault(transactionalId);
    return error === undefined ? this.#transactions.end(transactionalId, request) : Promise.resolve({ error });
  }

  async abort(transactionalId: string): Promise<ErrorCode | undefined> {
    return this.writeFault(transactionalId) ?? (await this.#transactions.abort(transactionalId));
  }

  /** Adds all partitions or none, for their producer. Returns the error codes in their order. */
  async add(addition: TransactionAddition): Promise<Outcomes> {
    const error = this.writeFault(addition.transactionalId);
    if (error !== undefined) return addition.partitions.map(() => error);
    return await this.#addAll(addition, (topic) => this.#access.rejection('produce', topic)?.code);
  }

  /** Like {@link add}, for a broker that acts for the producer. */
  async addAsBroker(
    addition: TransactionAddition,
    { verifyOnly }: { readonly verifyOnly: boolean },
  ): Promise<Outcomes> {
    const { transactionalId, partitions, ...from } = addition;
    const error = this.#access.clusterRejection('verifyTransactions')?.code;
    if (error !== undefined) return partitions.map(() => error);
    if (!verifyOnly) return await this.#addAll(addition, () => undefined);
    return await Promise.all(partitions.map((each) => this.#transactions.verify(transactionalId, from, each)));
  }

  /** Adds the partition that holds the offsets of a group. The client needs no permission on that topic. */
  async addOffsets(
    transactionalId: string,
    from: ProducerIdentity,
    partition: NamedPartition,
  ): Promise<ErrorCode | undefined> {
    return this.writeFault(transactionalId) ?? (await this.#transactions.add(transactionalId, from, [partition]));
  }

  /** Leaves out the topics that the client may not describe. */
  describe(transactionalId: string): ReturnType<TransactionCoordinator['describe']> {
    const error = this.#access.rejection('describeTransaction', transactionalId)?.code;
    if (error !== undefined) return { error };
    const found = this.#transactions.describe(transactionalId);
    if (found.error !== undefined) return found;
    const visible = [...found.transaction.partitions].filter(([topic]) => this.#access.allows('describeTopic', topic));
    return { error: undefined, transaction: { ...found.transaction, partitions: new Map(visible) } };
  }

  /** @throws PatternError */
  list(
    filter: TransactionFilter,
  ): ReturnType<TransactionCoordinator['list']> & { readonly hidesSome: boolean | undefined } {
    const { transactions, ...rest } = this.#transactions.list(filter);
    const visible = transactions.filter(({ transactionalId }) =>
      this.#access.allows('describeTransaction', transactionalId),
    );
    // With a filter of ids, the answer would let a client guess those that it may not see.
    const namesIds = filter.pattern !== '' || filter.producerIds.length > 0;
    return { ...rest, transactions: visible, hidesSome: namesIds ? undefined : visible.length < transactions.length };
  }

  /** Returns why the client may not use this transactional id. */
  writeFault(transactionalId: string): ErrorCode | undefined {
    return this.#access.rejection('writeTransaction', transactionalId)?.code;
  }

  async #addAll(
    { transactionalId, partitions, ...from }: TransactionAddition,
    denialOf: (topic: string) => ErrorCode | undefined,
  ): Promise<Outcomes> {
    const faults = partitions.map(({ topic, partition }): ErrorCode | undefined => {
      const exists = topicByName(this.#image, topic)?.partitions[partition] !== undefined;
      return denialOf(topic) ?? (exists ? undefined : 'UNKNOWN_TOPIC_OR_PARTITION');
    });
    if (faults.some((fault) => fault !== undefined)) return faults.map((fault) => fault ?? 'OPERATION_NOT_ATTEMPTED');
    const error = await this.#transactions.add(transactionalId, from, partitions);
    return partitions.map(() => error);
  }
}
