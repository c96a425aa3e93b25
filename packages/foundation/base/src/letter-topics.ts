interface Rules {
  readonly deadLetterTopic?: string | undefined;
}

/** The part of a stored `QueueRecord` that names dead-letter topics. */
interface Declaration {
  readonly rules?: Rules | undefined;
  readonly formerRules: readonly Rules[];
}

/** Returns the topics that may have failed jobs of a queue: its dead-letter topic, and then its former ones. */
export function letterTopicsOf({ rules, formerRules }: Declaration): string[] {
  return [...new Set([rules, ...formerRules].flatMap((each) => each?.deadLetterTopic ?? []))];
}
