import type { History } from '../history.ts';
import { countsAreTrue } from './counts.ts';
import { adviceLeadsToAMirror } from './ending.ts';
import { commitsHold, groupSkipsNothing } from './groups.ts';
import { finishedJobsStayFinished, noJobIsLost } from './jobs.ts';
import { noRecordVanishes } from './records.ts';
import { revokedStaysRevoked } from './rights.ts';
import { idMeansOneSchema, schemasStay } from './schemas.ts';
import { applicationGoesOn, sumsAgree } from './streams.ts';
import { transfersAreWhole } from './transactions.ts';
import { passwordsStay } from './users.ts';
import { fencedAfterForce, oneWriter, sourceStaysClosed } from './writers.ts';

export const CHECKERS = {
  oneWriter,
  sourceStaysClosed,
  fencedAfterForce,
  countsAreTrue,
  noRecordVanishes,
  revokedStaysRevoked,
  adviceLeadsToAMirror,
  commitsHold,
  groupSkipsNothing,
  finishedJobsStayFinished,
  noJobIsLost,
  passwordsStay,
  idMeansOneSchema,
  schemasStay,
  transfersAreWhole,
  sumsAgree,
  applicationGoesOn,
};

/** Returns the first violation that each checker finds. */
export function violationsOf(history: History): string[] {
  return Object.entries(CHECKERS).flatMap(([name, check]) => {
    const [first] = check(history);
    return first === undefined ? [] : `${name}: ${first}`;
  });
}
