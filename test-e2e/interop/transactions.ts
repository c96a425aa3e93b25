import { expect, test } from 'vitest';
import { until } from '../support/until.ts';
import { ClientProcess } from './client-process.ts';
import { javaIn } from './install.ts';
import { clientOf, cluster, installed } from './suite.ts';

/** What Kafka's Java client and its tool see of transactions, and of bad input. */
export function transactionCases(): void {
  test('transactions: kafka-transactions lists and describes them, and finds none that hang', async (context) => {
    if (installed.java.missing !== undefined) return context.skip(installed.java.missing);
    const command = javaIn(installed.java.folder, 'org.apache.kafka.tools.TransactionsCommand');
    const tool = async (...argv: string[]): Promise<string> => {
      const said: string[] = [];
      await new ClientProcess(command, ['--bootstrap-server', cluster().kafka, ...argv], (each) =>
        said.push(each),
      ).finish();
      return said.join('\n');
    };
    await cluster().createTopic('tool', 2);
    await clientOf('Java').transact('tool', 'tool', 1);
    // A commit is answered before its markers are written.
    await until('the commit is complete', async () => {
      return (await cluster().client.admin().describeTransaction('tool')).state === 'CompleteCommit';
    });
    expect(await tool('list')).toMatch(/^tool\s+\d+\s+\d+\s+CompleteCommit/m);
    expect(await tool('describe', '--transactional-id', 'tool')).toMatch(/\s1\s+CompleteCommit\b/);
    const hanging = await tool('find-hanging', '--broker-id', '4', '--topic', 'tool');
    expect(hanging.split('\n').filter((line) => line.startsWith('tool'))).toEqual([]);
  }, 180_000);

  test("bad input: Kafka's client gets the errors that it expects of transactions and groups", async (context) => {
    if (installed.java.missing !== undefined) return context.skip(installed.java.missing);
    await cluster().createTopic('rejections', 1);
    const said: string[] = [];
    const command = javaIn(installed.java.folder, 'JavaRefusals');
    await new ClientProcess(command, [cluster().kafka, 'rejections'], (line) => said.push(line)).finish();
    const outcomes = said.map((line) => line.split('\t')).map(([name, outcome]) => [name, outcome?.split(':')[0]]);
    expect(Object.fromEntries(outcomes), said.join('\n')).toEqual({
      'produce without a transaction, version 9': 'InvalidTxnStateException',
      'produce without a transaction, version 11': 'TransactionAbortableException',
      'produce without a transactional id': 'TransactionalIdAuthorizationException',
      'produce with an old epoch': 'InvalidProducerEpochException',
      'commit with an old epoch': 'ProducerFencedException',
      'abort with an old epoch': 'ProducerFencedException',
      'offsets with an old epoch': 'ProducerFencedException',
      'classic: commit by the current member': 'accepted',
      'classic: commit with an old generation': 'IllegalGenerationException',
      'classic: commit by a member that has left': 'UnknownMemberIdException',
      'classic: commit from outside': 'CommitFailedException',
      'classic: transaction of a member that has left': 'CommitFailedException',
      'consumer: commit by the current member': 'accepted',
      'consumer: commit with an old generation': 'StaleMemberEpochException',
      'consumer: commit by a member that has left': 'UnknownMemberIdException',
      'consumer: commit from outside': 'CommitFailedException',
      'consumer: transaction of a member that has left': 'CommitFailedException',
      'assignor that the coordinator lacks': 'UnsupportedAssignorException',
      'assignor that the other members lack': 'InconsistentGroupProtocolException',
      // Kafka accepts ids up to the protocol's limit of a string. All other outcomes are those of Kafka 4.4.
      'long transactional id': 'KafkaException',
      'long group id, classic': 'InvalidGroupIdException',
      'long group id, consumer': 'InvalidGroupIdException',
      'long group id, share': 'InvalidGroupIdException',
      'long metadata of an offset': 'OffsetMetadataTooLarge',
    });
    expect(said.join('\n')).toContain('a transactional id has between 1 and 4096 characters');
  }, 180_000);
}
