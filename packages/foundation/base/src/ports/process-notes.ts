/** Notes that a process leaves for the other processes of its machine, which get them when it has ended. */
export interface ProcessNotes {
  /** Leaves a note. Returns a function that takes it back. */
  leave(subject: string, text: string): () => void;
  /** Returns the notes of processes that have certainly ended. Notes may be lost, and several readers may get one. */
  ofEnded(subject: string): Promise<readonly ProcessNote[]>;
}

export interface ProcessNote {
  readonly text: string;
  discard(): void;
}
