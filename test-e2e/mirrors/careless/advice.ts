import type { Copiers } from './copiers.ts';
import { type Command, otherSide, type Side } from './history.ts';
import { unlessRefused } from './programs.ts';
import { startCommand } from './shell.ts';
import type { Stage } from './stage.ts';

const COMMAND =
  /moldau (mirror (?:failover|failback|resume|repair) dr(?: --topics [\w.,]*\w)?|topic add-partitions \S+ --to \d+)/g;
const ACL = /"allow (User:\w+) to read on topic (?:prefix )?"([^"]+)"/g;

export function failbackLine({ world }: Stage, side: Side): string {
  return `mirror failback dr --source ${world[otherSide(side)].kafka.join()}`;
}

/** Does what a command's output asks for, except further failovers and failbacks. */
export async function followSimpleAdvice(stage: Stage, copiers: Copiers, { side, out, err }: Command): Promise<void> {
  for (const line of (out + err).split('\n')) {
    if (line.includes('moldau mirror run')) copiers.ensure(side);
    if (line.includes('is paused')) await startCommand(stage, side, 'mirror resume dr').ended;
    const [, queue] = /queue (\S+) in .*keeps its own state.*run moldau group delete/.exec(line) ?? [];
    if (queue !== undefined) await deleteQueue(stage, side, queue);
    if (line.includes('than the source, by these ACLs')) await deleteAcls(stage, side, line);
    if (line.includes('Remove them in the source too')) await deleteAcls(stage, otherSide(side), line);
    if (/users were removed.*Remove them in the source too/.test(line)) await deleteUsers(stage, otherSide(side), line);
  }
}

/** Also runs the commands that the output names. */
export async function followAdvice(stage: Stage, copiers: Copiers, command: Command): Promise<void> {
  await followSimpleAdvice(stage, copiers, command);
  const { side, out, err } = command;
  if (/has deleted the mirror.*run moldau mirror open dr here/.test(err)) {
    const there = await startCommand(stage, otherSide(side), 'mirror status dr').ended;
    if (there.err.includes('has no mirror dr')) {
      stage.note('advice is followed: mirror open');
      await startCommand(stage, side, 'mirror open dr').ended;
    }
  }
  for (const words of new Set([...(out + err).matchAll(COMMAND)].map((match) => String(match[1])))) {
    stage.note(`advice is followed: ${words.split(' ', 2).join(' ')}`);
    const line = words.includes('failback') ? failbackLine(stage, side) : words;
    const advised = startCommand(stage, words.startsWith('topic') ? otherSide(side) : side, line);
    await followSimpleAdvice(stage, copiers, await advised.ended);
  }
}

/** The command is refused while workers still use the queue there. */
async function deleteQueue(stage: Stage, side: Side, queue: string): Promise<void> {
  stage.note('advice is followed: a queue is deleted', `${queue} in ${side}`);
  await startCommand(stage, side, `group delete ${queue} --allow-internal`).ended;
}

async function deleteAcls(stage: Stage, side: Side, line: string): Promise<void> {
  for (const [text, principal = '', resourceName = ''] of line.matchAll(ACL)) {
    stage.note('advice is followed: an ACL is deleted', `${text} in ${side}`);
    const filter = { principal, resourceName, permission: 'allow' } as const;
    await stage.world[side].admin.deleteAcls([filter], { timeoutMs: 120_000 });
  }
}

async function deleteUsers(stage: Stage, side: Side, line: string): Promise<void> {
  for (const [user] of line.matchAll(/login\d+/g)) {
    stage.note('advice is followed: a user is deleted', `${user} in ${side}`);
    for (const password of stage.history.passwords) if (password.user === user) password.doubtedMs ??= stage.nowMs;
    await unlessRefused(() => stage.world[side].admin.deleteUsers([user], { timeoutMs: 120_000 }));
  }
}
