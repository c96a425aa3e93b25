/** The fields of Kubernetes' resources that the operator and its hook read, and what they mean. */
import type { Declared, NodePod, NodeSet } from './view.mts';

type Texts = Readonly<Record<string, string>>;

interface Metadata {
  readonly name: string;
  readonly uid: string;
  readonly resourceVersion: string;
  readonly creationTimestamp: string;
  readonly generation?: number;
  /** The end of the grace period. */
  readonly deletionTimestamp?: string;
  readonly deletionGracePeriodSeconds?: number;
  readonly labels?: Texts;
  readonly annotations?: Texts;
  readonly ownerReferences?: readonly object[];
  readonly managedFields?: readonly { readonly manager: string }[];
}

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly lastTransitionTime: string;
  readonly message?: string;
}

interface Template {
  readonly spec: { readonly containers: readonly { readonly name: string; readonly image: string }[] };
}

interface Termination {
  readonly exitCode: number;
  readonly reason?: string;
  /** The end of the log. It may begin within a line. */
  readonly message?: string;
}

interface ContainerStatus {
  readonly name: string;
  readonly started?: boolean;
  readonly restartCount: number;
  readonly state: {
    readonly waiting?: { readonly reason?: string };
    readonly running?: { readonly startedAt?: string };
    readonly terminated?: Termination;
  };
  readonly lastState?: { readonly terminated?: Termination };
}

export interface Pod extends Template {
  readonly metadata: Metadata;
  readonly status: {
    readonly conditions?: readonly Condition[];
    readonly initContainerStatuses?: readonly ContainerStatus[];
    readonly containerStatuses?: readonly ContainerStatus[];
  };
}

export interface Claim {
  readonly metadata: Metadata;
  readonly spec: { readonly resources: { readonly requests: { readonly storage: string } } };
  readonly status: {
    readonly phase: string;
    readonly capacity?: { readonly storage: string };
    readonly conditions?: readonly Condition[];
    readonly allocatedResourceStatuses?: { readonly storage?: string };
  };
}

export interface StatefulSet {
  readonly metadata: Metadata;
  readonly spec: {
    readonly replicas: number;
    readonly updateStrategy: { readonly type: string };
    readonly template: Template;
    readonly volumeClaimTemplates?: readonly Omit<Claim, 'status'>[];
  };
  readonly status: {
    readonly observedGeneration?: number;
    readonly currentRevision?: string;
    readonly currentReplicas?: number;
    readonly updateRevision?: string;
  };
}

export interface Revision {
  readonly metadata: Metadata;
  readonly data: { readonly spec: { readonly template: Template } };
}

export interface Limit {
  readonly maxUnavailable?: number | string;
  readonly minAvailable?: number | string;
}

/** Each kind, by its name in a path. */
export interface Kinds {
  pods: Pod;
  persistentvolumeclaims: Claim;
  statefulsets: StatefulSet;
  controllerrevisions: Revision;
  poddisruptionbudgets: { readonly metadata: Metadata; readonly spec: Limit };
  configmaps: { readonly metadata: Metadata; readonly data?: Texts };
  events: { readonly metadata: Metadata };
}

const NODE_CONTAINER = 'moldau';
const REVISION_LABEL = 'controller-revision-hash';
const PRINTED_ERROR = /^error: (.+)/i;
const LOGGED_ERROR = /"(?:err|message)":"((?:[^"\\]|\\.)+)"/;
const STARTING = ['ContainerCreating', 'PodInitializing'];

/** Reads what the chart has declared for a resource. A chart without an operator declares nothing. */
export function declaredIn<Value = Declared>({ metadata }: { readonly metadata: Metadata }): Value | undefined {
  const text = metadata.annotations?.['operator.moldau/declared'];
  return text === undefined ? undefined : JSON.parse(text);
}

/** Whether a name is the prefix, a dash and a number. */
export function isNumbered({ name }: Metadata, prefix: string): boolean {
  return name.replace(/-\d+$/, '') === prefix;
}

export function nodeSetOf(
  { metadata, spec, status }: StatefulSet,
  declared: Declared,
  all: readonly Pod[],
  nowMs: number,
): NodeSet {
  const pods = all.filter((pod) => isNumbered(pod.metadata, metadata.name));
  const revisionOf = (pod: Pod): string | undefined => pod.metadata.labels?.[REVISION_LABEL];
  const held = pods.filter((pod) => ordinalOf(pod) < declared.updatePartition);
  const isOnDelete = spec.updateStrategy.type === 'OnDelete';
  return {
    name: metadata.name,
    resourceVersion: metadata.resourceVersion,
    declared,
    replicas: spec.replicas,
    isObserved: status.observedGeneration === metadata.generation && metadata.deletionTimestamp === undefined,
    isOnDelete,
    holdsStaleTemplate:
      !isOnDelete && held.length > 0 && !held.some((pod) => revisionOf(pod) === status.currentRevision),
    pods: pods
      .map((pod) => ({
        name: pod.metadata.name,
        uid: pod.metadata.uid,
        ordinal: ordinalOf(pod),
        isOutdated: revisionOf(pod) !== status.updateRevision,
        sinceMs: Date.parse(conditionOf(pod, 'Ready')?.lastTransitionTime ?? pod.metadata.creationTimestamp),
        hasServed: hasServed(pod),
        ...stateOf(pod, nowMs),
      }))
      .sort((a, b) => b.ordinal - a.ordinal),
  };
}

function ordinalOf({ metadata }: Pod): number {
  return Number(metadata.name.split('-').at(-1));
}

function hasServed(pod: Pod): boolean {
  const startedAt = pod.status.containerStatuses?.find(({ name }) => name === NODE_CONTAINER)?.state.running?.startedAt;
  const ready = conditionOf(pod, 'Ready');
  return startedAt !== undefined && ready !== undefined && Date.parse(ready.lastTransitionTime) > Date.parse(startedAt);
}

function stateOf(pod: Pod, nowMs: number): Pick<NodePod, 'state' | 'detail'> {
  const { deletionTimestamp } = pod.metadata;
  if (deletionTimestamp !== undefined) {
    // A kubelet that has ended a pod sets its grace period to 0, just before the pod vanishes.
    const isLost = nowMs > Date.parse(deletionTimestamp) && pod.metadata.deletionGracePeriodSeconds !== 0;
    return { state: isLost ? 'lost' : 'terminating', detail: '' };
  }
  if (conditionOf(pod, 'Ready')?.status === 'True') return { state: 'ready', detail: '' };
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status;
  const node = containerStatuses.find(({ name }) => name === NODE_CONTAINER);
  // A node may serve beside a container that fails.
  if (node?.state.running && (node.started === true || node.restartCount === 0))
    return { state: 'unready', detail: '' };
  const failure = [...initContainerStatuses, ...containerStatuses].map(failureOf).find(Boolean);
  if (failure !== undefined) return { state: 'failing', detail: failure };
  return { state: 'pending', detail: conditionOf(pod, 'PodScheduled')?.message ?? '' };
}

function failureOf({
  name,
  state: { waiting, terminated },
  lastState,
  restartCount,
  started,
}: ContainerStatus): string | undefined {
  if (terminated?.exitCode === 0 || started === true) return undefined;
  if (terminated !== undefined || restartCount > 0) {
    const cause = causeOf(terminated ?? lastState?.terminated);
    return `the container ${name} has crashed${cause ? `: ${cause}` : ''}`;
  }
  return STARTING.includes(waiting?.reason ?? '') ? undefined : waiting?.reason;
}

/** Returns the last error without its time and stack, so that each repeated crash has the same text. */
function causeOf({ reason, message = '' }: Partial<Termination> = {}): string | undefined {
  if (reason === 'OOMKilled') return reason;
  const errorIn = (line: string): string | undefined =>
    line.includes('process stops"') ? LOGGED_ERROR.exec(line)?.[1] : PRINTED_ERROR.exec(line)?.[1];
  return message.split('\n').map(errorIn).findLast(Boolean);
}

function conditionOf({ status }: Pod, type: string): Condition | undefined {
  return status.conditions?.find((each) => each.type === type);
}

export function imageOf({ spec }: Template): string | undefined {
  return spec.containers.find(({ name }) => name === NODE_CONTAINER)?.image;
}

/** Whether the release had the wanted image before that of a pod. Tags have no order of their own. */
export function isWayBack(wanted: Template, pods: readonly Pod[], revisions: readonly Revision[]): boolean {
  const images = revisions
    .toSorted((a, b) => a.metadata.creationTimestamp.localeCompare(b.metadata.creationTimestamp))
    .map(({ data }) => imageOf(data.spec.template));
  const position = images.indexOf(imageOf(wanted));
  return position >= 0 && pods.some((pod) => images.indexOf(imageOf(pod)) > position);
}
