import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';

/** Adds `moldau txn`. */
export function addTransaction(program: CliCommand): void {
  const load = () => import('./transaction.ts');
  const transaction = program.command('txn').description('transactions of producers');
  transaction
    .command('list')
    .description('list all transactional ids')
    .runs(READS, async (context) => (await load()).listTransactions(context));
  transaction
    .command('describe <id>')
    .description('show the state, start and partitions of a transaction')
    .runs(READS, async (context, id: string) => (await load()).describeTransaction(context, id));
  transaction
    .command('abort <id>')
    .description('abort an open transaction, for example of a producer that is gone; its producer is stopped')
    .runs(PREVIEWS, async (context, id: string) => (await load()).abortTransaction(context, id));
}
