/** What the operator sees in one round, and the steps that it can take. */
import type { BrokerDescription, QuorumDescription, QuorumMember, TopicDescription } from '@moldau/client';

export type Role = 'controller' | 'broker';
export const ROLES: readonly Role[] = ['controller', 'broker'];

/** This release as one of several that form a cluster. */
export interface Site {
  /** Also the rack of its brokers. */
  readonly name: string;
  /** What it adds to the node ids of both roles. */
  readonly firstId: number;
  /** Of each controller that it could have, by the number of the pod. */
  readonly controllerAddresses: readonly string[];
  /** Of all sites, by their names. */
  readonly firstIds: Readonly<Record<string, number>>;
  /** Of all sites, as `id@address`. */
  readonly voters: readonly string[];
}

/** What the values say about a role, after the patches. */
export interface Declared {
  /** The same in both roles of one rendering. */
  readonly checksum: string;
  readonly replicas: number;
  readonly shards: number;
  readonly updatePartition: number;
  readonly confirmScaleIn: number;
  readonly zonesMin: number;
  readonly moveRate: string;
  readonly site?: Site;
  /** The type, host and port at which gRPC is exposed, and whether the nodes reach each other there. */
  readonly outside?: { readonly address: string; readonly isAdvertised: boolean };
}

export interface NodePod {
  readonly name: string;
  readonly uid: string;
  readonly ordinal: number;
  readonly isOutdated: boolean;
  /**
   * `pending`: the node has not started yet. `failing`: it has crashed, or cannot start. `unready`: it runs.
   * `lost`: the grace period of the deleted pod is over, and its machine does not confirm the end.
   */
  readonly state: 'pending' | 'failing' | 'unready' | 'ready' | 'terminating' | 'lost';
  /** When it last became ready or unready. */
  readonly sinceMs: number;
  /** Whether the process that runs now has been ready. */
  readonly hasServed: boolean;
  /** Why it does not run, in the words of Kubernetes. */
  readonly detail: string;
}

/** The StatefulSet of a role. */
export interface NodeSet {
  readonly name: string;
  readonly resourceVersion: string;
  readonly declared: Declared;
  readonly replicas: number;
  /** Whether Kubernetes has seen the template. Until then `isOutdated` is about the one before. */
  readonly isObserved: boolean;
  /** False if pods are held back, or a patch has chosen RollingUpdate. */
  readonly isOnDelete: boolean;
  /** Whether Kubernetes would give a held pod a template that no held pod has. */
  readonly holdsStaleTemplate: boolean;
  /** The highest number first. */
  readonly pods: readonly NodePod[];
}

export interface ClusterView {
  readonly brokers: readonly BrokerDescription[];
  readonly topics: readonly TopicDescription[];
  readonly quorum: QuorumDescription;
  /** Of metadata.version, if the cluster tells them. `supported` by all nodes is 0 while a controller is silent. */
  readonly levels?: { readonly inForce: number; readonly supported: number } | undefined;
}

/** The counts that a hook wants to apply. */
export interface Wish {
  /** The start of the hook. It names the wish, and the latest one wins. */
  readonly startedMs: number;
  /** The hook renews the wish while it waits. */
  readonly untilMs: number;
  /** The checksum of the rendering that it is to replace. */
  readonly replaces: string;
  readonly roles: Readonly<Record<Role, Declared>>;
}

export interface Verdict {
  readonly phase: 'Settled' | 'Working' | 'Waiting' | 'Refused';
  readonly message: string;
}

/** `Settled` lets the hook with this start go on. */
export type Answer = Verdict & { readonly startedMs: number };

/** What a later round cannot see otherwise. It is stored before the steps that it describes. */
export interface Notes {
  /** The brokers whose cordon is the operator's. */
  readonly cordoned: readonly number[];
  /** The number of pods that covered all votes or replicas when the cluster last answered. */
  readonly needed: Readonly<Record<Role, number>>;
  /** Whether a count above that of the values is the operator's. */
  readonly isRestored: Readonly<Record<Role, boolean>>;
  /** The numbers of the brokers' pods that were down with an earlier template, and have not been ready since. */
  readonly downBefore: readonly number[];
}

export const NO_NOTES: Notes = {
  cordoned: [],
  needed: { controller: 0, broker: 0 },
  isRestored: { controller: false, broker: false },
  downBefore: [],
};

export interface View {
  readonly nowMs: number;
  readonly sets: Readonly<Record<Role, NodeSet>>;
  /** Undefined if it does not answer. */
  readonly cluster: ClusterView | undefined;
  /** The outside addresses of own brokers that have not answered yet, with the reason, by node id. */
  readonly unreachable: ReadonlyMap<number, string>;
  /** Whether the templates have an image that the release had before the one that runs. */
  readonly isWayBack: boolean;
  readonly wish: Wish | undefined;
  readonly notes: Notes;
}

export type ClusterStep =
  | { readonly kind: 'cordon' | 'uncordon' | 'unregister'; readonly brokerIds: readonly number[] }
  | { readonly kind: 'drain'; readonly brokerIds: readonly number[]; readonly rate: string }
  | { readonly kind: 'add-voter' | 'remove-voter'; readonly voter: QuorumMember };

export type Step =
  | ClusterStep
  /** With `askFor`, only if that node may stop. */
  | { readonly kind: 'replace'; readonly pod: NodePod; readonly askFor?: number }
  | { readonly kind: 'scale'; readonly set: NodeSet; readonly replicas: number };

export type Outcome = Verdict & { readonly step?: Step };

export function working(message: string, step: Step): Outcome {
  return { phase: 'Working', message, step };
}

export function waiting(message: string): Outcome {
  return { phase: 'Waiting', message };
}

export function refused(message: string): Outcome {
  return { phase: 'Refused', message };
}

/** Whether only some pods are held back. Kubernetes replaces the others as soon as it has a new template. */
export function isPartial({ updatePartition, replicas }: Declared): boolean {
  return updatePartition > 0 && updatePartition < replicas;
}

export function byRole<Value>(of: (role: Role) => Value): Record<Role, Value> {
  return { controller: of('controller'), broker: of('broker') };
}
