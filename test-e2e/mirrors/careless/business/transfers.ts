import { type Entry, TOPICS, type Transfer } from '../history.ts';
import { RECORDS } from '../programs.ts';
import type { App } from './app.ts';

/** The accounts of each list are in one partition, so each transfer writes to both. */
const ACCOUNTS = [
  ['ann', 'bob'],
  ['cyd', 'dan'],
];

/** Sends a debit and its credit in one transaction. Some transactions stay open for a while. */
export function sendTransfers(app: App): void {
  const { stage } = app;
  const { history, witness } = stage;
  const limits = { transactionTimeoutMs: 5_000, deliveryTimeoutMs: 5_000 };
  app.keep(async () => {
    await using producer = app.client.producer({ ...RECORDS, ...limits, transactionalId: 'transfers' });
    for (; ; await app.pause(0, 1_000)) {
      const transfer: Transfer = { ...app.now, id: history.transfers.length, isAcknowledged: false };
      history.transfers.push(transfer);
      const amount = Math.floor(stage.random.between(1, 1_000));
      const halves = ACCOUNTS.map((accounts, partition) => ({
        partition,
        account: stage.any(accounts),
        name: witness.newValue(),
      }));
      await producer.transaction(async (transaction) => {
        for (const { partition, account, name } of halves) {
          const entry: Entry = { transfer: transfer.id, account, amount: partition === 0 ? -amount : amount };
          await transaction.send(TOPICS.entries, {
            partition,
            key: account,
            value: JSON.stringify({ ...entry, name }),
          });
          await app.pause(0, stage.any([1, 1, 400]));
        }
      });
      transfer.isAcknowledged = true;
      for (const { name } of halves) witness.acknowledged(name);
    }
  });
}

export async function readEntries(app: App): Promise<Entry[]> {
  return (await app.read(TOPICS.entries)).map(({ value }) => JSON.parse(value));
}
