import { expect, onTestFinished } from 'vitest';
import { CommandProcess } from '../../support/command.ts';
import { done, type Site, shown, soon } from './site.ts';

/** The steps of docs/guide/move-from-kafka.md. */
export async function moveAndReturn(site: Site): Promise<void> {
  const target = ['-b', site.cluster.bootstrap.join()];
  const source = ['--source-config', site.kafka.configFile];
  const mirror = (command: string) => shown(target, `mirror ${command}`, '', source);
  await done(site.onKafka('topic create orders -p 1'));
  await done(site.onKafka('produce orders', 'a\nb\n'));
  expect(await done(site.onKafka('consume orders -g billing -n 1 -f %v'))).toBe('a');

  const { out: differences } = await mirror('check --topics orders');
  expect(differences).not.toContain('check later');
  expect(differences.includes('the ACLs of the clusters could not be compared')).toBe(!site.offers('DescribeAcls'));
  expect(differences.includes('confluent.topic.type=standard is not copied')).toBe('vendorConfigs' in site.service);
  if (!site.offers('DescribeClientQuotas'))
    expect((await mirror('create move --topics orders --quotas')).err).toContain('does not tell its quotas');
  await done(mirror('create move --topics orders -q'));
  const copier = new CommandProcess([...target, 'mirror', 'run', 'move', ...source]);
  onTestFinished(() => copier.kill());
  await done(site.onKafka('produce orders', 'c\n'));
  await soon(async () => (await site.onMoldau('consume orders --until-end -q -f %v')).out).toBe('abc');
  await soon(async () => (await site.onMoldau('mirror status move')).code).toBe(0);

  await done(mirror('failover move --groups billing -y -q'));
  if (!site.offers('DescribeAcls'))
    expect((await mirror('failover move --fence -y -q')).err).toContain('the source has no ACLs');
  await done(mirror('failover move --no-fence -y'));
  await done(site.onMoldau('produce orders', 'd\ne\n'));
  // The marker of the failover has offset 3.
  expect(await done(site.onMoldau('consume orders -g billing -n 3 -f %o%v'))).toBe('1b2c4d');

  const later = await done(site.onMoldau('consume orders -p 0 -O 3 --until-end -o jsonl'));
  await done(site.onKafka('produce orders -p 0 --input jsonl', later));
  await done(site.onKafka('group seek billing --topics orders:0 --to=-1 -y'));
  expect(await done(site.onKafka('consume orders -g billing -n 1 -f %o%v'))).toBe('4e');
}
