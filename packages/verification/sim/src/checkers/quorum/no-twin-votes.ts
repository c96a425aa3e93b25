import { type Invariant, violationReporter } from '../checker.ts';

export const noTwinVotes: Invariant = {
  name: 'quorum/no-twin-votes',
  sentence: "A process on another host that has a controller's id is not made a voter without a command.",
  create() {
    const check = violationReporter(noTwinVotes.name);
    return ({ quorum, ghost }) => {
      for (const { voters } of quorum)
        for (const { nodeId, directoryId } of voters)
          check(!ghost.twins.has(directoryId), () => `the twin of controller ${nodeId} is a voter`);
    };
  },
};
