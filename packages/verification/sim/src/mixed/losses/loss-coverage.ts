/** What the seeds with losses have met. */
export interface LossCoverage {
  votersRestored: number;
  twins: number;
  brokersReplaced: number;
  recoveries: number;
  /** Recoveries in which no controller had metadata. */
  recoveriesFromBrokers: number;
  /** Recoveries whose source lacked a committed change of this kind. */
  lostIsrChanges: number;
  lostElections: number;
  lostProducerIds: number;
  lostMoves: number;
  /** Recoveries after which the operator had to elect the best logs. No record may be missing then either. */
  forcedElections: number;
  returnedControllers: number;
  /** Returns in which the old controllers elected a leader of their own. */
  returnedQuorums: number;
}

export function emptyLossCoverage(): LossCoverage {
  return {
    votersRestored: 0,
    twins: 0,
    brokersReplaced: 0,
    recoveries: 0,
    recoveriesFromBrokers: 0,
    lostIsrChanges: 0,
    lostElections: 0,
    lostProducerIds: 0,
    lostMoves: 0,
    forcedElections: 0,
    returnedControllers: 0,
    returnedQuorums: 0,
  };
}

/** The least sums of every 24 seeds with losses. A fraction counts only in longer runs. */
export const LOSS_SUMS_MIN: Readonly<LossCoverage> = {
  votersRestored: 4,
  twins: 0.75,
  brokersReplaced: 3,
  recoveries: 8,
  recoveriesFromBrokers: 2,
  lostIsrChanges: 3,
  lostElections: 2,
  lostProducerIds: 2,
  lostMoves: 0.4,
  forcedElections: 0.25,
  returnedControllers: 3,
  returnedQuorums: 0.5,
};
