import type { Command } from 'commander';
import type { Act } from '../../context.ts';

/** Adds `moldau txn`. */
export function addTransaction(program: Command, act: Act): void {
  const load = () => import('./transaction.ts');
  const transaction = program.command('txn').description('transactions of producers');
  transaction
    .command('list')
    .description('list all transactional ids')
    .action((_, command: Command) => act(command, async (context) => (await load()).listTransactions(context)));
  transaction
    .command('describe <id>')
    .description('show the state, start and partitions of a transaction')
    .action((id: string, _, command: Command) =>
      act(command, async (context) => (await load()).describeTransaction(context, id)),
    );
  transaction
    .command('abort <id>')
    .description('abort an open transaction, for example of a producer that is gone; its producer is stopped')
    .action((id: string, _, command: Command) =>
      act(command, async (context) => (await load()).abortTransaction(context, id)),
    );
}
