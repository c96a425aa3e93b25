/** The quorum directory cannot be used: it belongs to another node or cluster, or has lost durable data. */
export class QuorumDirectoryError extends Error {
  override readonly name = 'QuorumDirectoryError';
}
