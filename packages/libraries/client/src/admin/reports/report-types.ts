/** The kinds of program that report their state to the brokers. */
export type ReportKind = 'connector' | 'application' | 'mirror';

/** The work on one connector, streams application or mirror. */
export interface WorkReport {
  readonly name: string;
  /** The consumer group with which it reads; empty for none. */
  readonly groupId: string;
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  readonly deadLetterTopics: readonly string[];
  /** Topics that an application keeps for itself. They are not in the other lists. */
  readonly internalTopics: readonly string[];
  readonly tasks: readonly ReportedTask[];
  /** Whether a sink holds records back on purpose, such as for its next file. */
  readonly isCollecting: boolean;
  /** The counts begin again when an instance or a task starts. */
  readonly recordsIn: number;
  readonly recordsOut: number;
  readonly lateRecords: number;
  readonly deadLetters: number;
  /** Only of a mirror. The others have the lag of their group. */
  readonly lag?: number | undefined;
  readonly lagSeconds?: number | undefined;
  /** The topology of an application. */
  readonly steps: readonly ReportedStep[];
}

/** The state of one task of a connector, a streams application or a mirror. */
export interface ReportedTask {
  readonly id: string;
  readonly state: 'running' | 'waiting' | 'failed' | 'paused';
  /** Unix time since which it has this state on its instance. */
  readonly sinceMs: number;
  /** Empty if there is none. That of a connector may quote a record. */
  readonly reason: string;
}

/** One step of the topology of a streams application. */
export interface ReportedStep {
  /** The method that has added it, such as `filter`. */
  readonly kind: string;
  /** Indexes of the steps before it. */
  readonly inputs: readonly number[];
  /** The topic that it reads; empty for none. */
  readonly source: string;
  /** The topic that it writes; empty for none. */
  readonly sink: string;
  readonly stores: readonly string[];
}

/** What all instances report about one connector, application or mirror. */
export interface Report extends WorkReport {
  readonly kind: ReportKind;
  /** The group of the Connect workers. For the other kinds it is the name. */
  readonly owner: string;
  readonly clientIds: readonly string[];
  /** Unix time of the latest report. */
  readonly heardMs: number;
  /** All instances have stopped reporting, and none has said that it ends. The other fields are what they said last. */
  readonly isSilent: boolean;
}

/** What connectors, streams applications and mirrors have reported to the brokers. */
export interface ReportList {
  /** Sorted by kind and name. */
  readonly reports: readonly Report[];
  /** Why reports may be missing. */
  readonly gap: string | undefined;
}

/** What one instance says. Fields that it leaves out are empty or 0. */
export interface OwnReport extends Partial<Omit<WorkReport, 'tasks'>> {
  readonly name: string;
  readonly tasks: readonly Omit<ReportedTask, 'sinceMs'>[];
}

/** An instance that reports. */
export interface ReportSource extends Pick<Report, 'kind' | 'owner'> {
  /** Is called once a second. */
  reports(): readonly OwnReport[];
}

/** Sends the reports of one instance to the brokers until it is ended. */
export interface Reporter {
  /** Tells the brokers that the instance ends. They keep showing `last`, such as a failure. Does not throw. */
  end(last?: readonly OwnReport[]): Promise<void>;
}
