import { allows } from '../checkers/rights.ts';
import { type Password, TOPICS } from '../history.ts';
import { CALL } from '../programs.ts';
import type { App } from './app.ts';

const ITERATIONS_MIN = 4_096;

/** Creates users, gives them new passwords, and deletes them. It revokes only a password that its side has. */
export function changeUsers(app: App): void {
  const { stage } = app;
  const { passwords } = stage.history;
  app.keep(async () => {
    const { side, atMs: startMs } = app.now;
    const admin = stage.world[side].admin;
    const current = passwords.filter(
      (each) => each.granted && each.doubtedMs === undefined && allows(each, side, startMs),
    );
    const old = current.length > 1 && stage.random.chance(0.7) ? stage.any(current) : undefined;
    const user = old?.user ?? `login${passwords.length}`;
    if (old !== undefined) old.doubtedMs = startMs;
    if (old !== undefined && stage.random.chance(0.5)) {
      await admin.deleteUsers([user], CALL);
      stage.note('a user is deleted', `${user} in ${side}`);
    } else {
      const iterations = ITERATIONS_MIN + passwords.length;
      const password: Password = { user, topic: TOPICS.entries, iterations, allowed: [] };
      passwords.push(password);
      await admin.setPassword(
        { name: user, password: `${iterations}`, mechanisms: ['scram-sha-256'], iterations },
        CALL,
      );
      password.granted = { side, startMs, endMs: stage.nowMs };
      stage.note(old === undefined ? 'a user is created' : 'a password is changed', `${user} in ${side}`);
    }
    if (old !== undefined) old.revoked = { side, startMs, endMs: stage.nowMs };
  }, 3_000);
}
