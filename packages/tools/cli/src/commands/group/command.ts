import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';
import { allowInternal } from '../../input/allow-internal.ts';
import { collect, signedInteger } from '../../input/option-values.ts';
import { OFFSET_HELP } from '../../input/start-offset.ts';
import { addConfig } from '../config/command.ts';

/** Adds `moldau group`. */
export function addGroup(program: CliCommand): void {
  const load = () => import('./group.ts');
  const group = program
    .command('group')
    .alias('groups')
    .description('consumer groups and their offsets, and the queues of workers');
  group
    .command('list')
    .description('list all groups, and the jobs of queues')
    .runs(READS, async (context) => (await load()).listGroups(context));
  group
    .command('describe <groups...>')
    .description('show committed offsets, lag and assigned members; for a queue, the jobs of each partition')
    .option('--members', 'show the members instead')
    .runs(READS, async (context, groups: string[], options: { members?: boolean }) =>
      (await load()).describeGroups(context, groups, options),
    );
  group
    .command('seek <group>')
    .description('change the committed offsets of an empty group; shows the old and new offsets, then asks')
    .option('--to <place>', OFFSET_HELP)
    .option('--shift-by <count>', 'move by this number of records; a negative number moves back', signedInteger)
    .option('--to-group <group>', 'copy the committed offsets of that group')
    .option(
      '--to-file <file>',
      'read offsets from lines of TOPIC PARTITION OFFSET, from CSV, or from a table of group describe',
    )
    .option(
      '--topics <topic[:partitions]>',
      'such as a or a:0,1; repeatable; default: partitions with committed offsets',
      collect,
    )
    .option('--nearest', 'exit with 0 also if a target is outside the log, and the nearest offset is taken')
    .addOption(allowInternal())
    .runs(PREVIEWS, async (context, name: string, options) =>
      (await import('./group-seek.ts')).seekGroup(context, name, options),
    );
  group
    .command('delete <groups...>')
    .description('delete empty groups and their committed offsets')
    .addOption(allowInternal())
    .runs(PREVIEWS, async (context, groups: string[], options) =>
      (await load()).deleteGroups(context, groups, options),
    );
  addConfig(group, 'group');
}
