import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { needsSystem } from '@moldau/sim-host/test-platform';
import { expect, onTestFinished, test, vi } from 'vitest';
import { NodeProcessNotes, pinoLogger } from '../src/index.ts';

function withNote() {
  const root = fs.mkdtempSync(join(tmpdir(), 'notes-'));
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, root);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    fs.rmSync(root, { recursive: true });
  });
  const logger = pinoLogger({ level: 'warn' });
  const logged = vi.spyOn(logger, 'info');
  const notes = new NodeProcessNotes(logger);
  notes.leave('subject', 'text');
  const folder = join(root, ...fs.readdirSync(root));
  /** Gives the notes of this process to one that has ended. */
  const end = (): void =>
    fs.renameSync(join(folder, `${process.pid}`), join(folder, `${spawnSync(process.execPath, ['-v']).pid}`));
  return { notes, folder, logged, end };
}

test('process notes: a note is read from the end of its process until it is discarded', async () => {
  const { notes, end } = withNote();
  notes.leave('subject', 'taken back')();
  expect(await notes.ofEnded('subject')).toEqual([]);
  end();
  expect(await notes.ofEnded('other')).toEqual([]);
  expect(await notes.ofEnded('subject')).toMatchObject([{ text: 'text' }]);
  (await notes.ofEnded('subject'))[0]?.discard();
  expect(await notes.ofEnded('subject')).toEqual([]);
});

test('process notes: a folder that other users can change is not believed, which is logged once', async (context) => {
  needsSystem(context, 'POSIX', 'file modes');
  const { notes, folder, logged, end } = withNote();
  end();
  fs.chmodSync(folder, 0o777);
  expect([await notes.ofEnded('subject'), await notes.ofEnded('subject')]).toEqual([[], []]);
  expect(logged).toHaveBeenCalledOnce();
});
