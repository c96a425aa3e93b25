/** The hook's pure core: what must happen before a StatefulSet can be applied. */
import { type Claim, declaredIn, isNumbered, type StatefulSet } from './resources.mts';
import { type Declared, isPartial, refused, type Verdict, waiting } from './view.mts';

/** A role in the rendering that is about to be applied. */
export interface Wanted extends Declared {
  /** The size of each template of claims, by its name. */
  readonly sizes: Readonly<Record<string, string>>;
  readonly isOnDelete: boolean;
}

/** The lowest level of metadata.version from which nodes can be replaced one at a time. */
const ROLLING_LEVEL_MIN = 18;

/** Whether the rendering ends nodes or lets Kubernetes replace them, to which the operator must agree. */
export function needsConsent(set: StatefulSet, wanted: Wanted): boolean {
  const declared = declaredIn(set) ?? wanted;
  if (isPartial(wanted) && wanted.checksum !== declared.checksum) return true;
  return wanted.replicas < Math.max(set.spec.replicas, declared.replicas) || wanted.shards < declared.shards;
}

/** Refuses a release of a chart before 0.3.0, which declares nothing, and has no operator that could tell its level. */
export function judgeChart(set: StatefulSet): Verdict | undefined {
  if (declaredIn(set) !== undefined) return undefined;
  return refused(
    `${set.metadata.name} is from a chart before 0.3.0, and its nodes cannot run beside those of this version: first upgrade to the chart and the image of 0.3.0, and run moldau cluster metadata-version raise`,
  );
}

/** Refuses other ids than the volumes have, and the end of an address at which the running nodes reach each other. */
export function judgePlace(set: StatefulSet, wanted: Declared): Verdict | undefined {
  const declared = declaredIn(set);
  const placeOf = ({ site, outside }: Partial<Declared> = {}): string =>
    site ? `the site ${site.name} with firstId ${site.firstId} at ${outside?.address}` : 'a whole cluster';
  if (placeOf(declared) !== placeOf(wanted))
    return refused(
      `the release is ${placeOf(declared)}, and cannot become ${placeOf(wanted)}: its volumes and the quorum keep the ids and addresses. If its nodes have never joined a cluster, uninstall it and delete its claims`,
    );
  const { outside } = declared ?? {};
  if (outside?.isAdvertised && outside.address !== wanted.outside?.address)
    return refused(
      `the brokers reach each other at ${outside.address}, which this change would close: first upgrade with external.grpc.advertise=false, and wait for that rollout`,
    );
  return undefined;
}

/** Refuses an image whose nodes could not serve at the level of the cluster. */
export function judgeLevel({ inForce, ofImage }: Readonly<Record<'inForce' | 'ofImage', number>>): Verdict | undefined {
  if (inForce < ROLLING_LEVEL_MIN)
    return refused(
      `the cluster has metadata.version at level ${inForce}, and a rolling upgrade needs level ${ROLLING_LEVEL_MIN}: with the chart and the image of 0.3.0, first run moldau cluster metadata-version raise`,
    );
  if (inForce <= ofImage) return undefined;
  return refused(
    `the cluster has metadata.version at level ${inForce}, and this image supports only up to ${ofImage}, so its nodes would not start. The level cannot be lowered: set image.tag to a version that supports it`,
  );
}

/** Returns the bound claims of the templates that grow, also those of removed pods. */
export function growingClaims(
  { metadata, spec }: StatefulSet,
  { sizes }: Wanted,
  claims: readonly Claim[],
): { claim: Claim; size: string }[] {
  return (spec.volumeClaimTemplates ?? []).flatMap((template) => {
    const size = sizes[template.metadata.name];
    if (size === undefined || !asksLess(template, size)) return [];
    const own = claims.filter((claim) => isNumbered(claim.metadata, `${template.metadata.name}-${metadata.name}`));
    return own.filter(({ status }) => status.phase === 'Bound').map((claim) => ({ claim, size }));
  });
}

export function asksLess({ spec }: Pick<Claim, 'spec'>, size: string): boolean {
  return bytesOf(spec.resources.requests.storage) < bytesOf(size);
}

/** Returns undefined once the volume has the size. The kubelet grows the file system when a pod has mounted it. */
export function growthOf({ metadata: { name }, status }: Claim, size: string): Verdict | undefined {
  const { capacity, conditions = [], allocatedResourceStatuses } = status;
  if (bytesOf(capacity?.storage ?? '0') >= bytesOf(size)) return undefined;
  const said = conditions.map(({ message }) => (message ? `: ${message}` : '')).join('');
  if (allocatedResourceStatuses?.storage?.endsWith('Infeasible'))
    return refused(`${name} cannot grow to ${size}${said}`);
  return conditions.some(({ type }) => type === 'FileSystemResizePending')
    ? undefined
    : waiting(`${name} is growing to ${size}${said}`);
}

/**
 * Returns the StatefulSet that must take the place of this one, if any. Templates of claims cannot be changed. And
 * with OnDelete Kubernetes does not advance `currentRevision`, from which it would make the pods that are held back.
 */
export function successorOf({ metadata, spec, status }: StatefulSet, wanted: Wanted): object | undefined {
  const before = spec.volumeClaimTemplates ?? [];
  const volumeClaimTemplates = before.map((template) => {
    const { resources } = template.spec;
    const storage = wanted.sizes[template.metadata.name];
    if (storage === undefined || bytesOf(storage) === bytesOf(resources.requests.storage)) return template;
    return { ...template, spec: { ...template.spec, resources: { ...resources, requests: { storage } } } };
  });
  const isStale =
    spec.updateStrategy.type === 'OnDelete' &&
    !wanted.isOnDelete &&
    status.currentRevision !== status.updateRevision &&
    !status.currentReplicas;
  if (!isStale && volumeClaimTemplates.every((template) => before.includes(template))) return undefined;
  const { name, labels, annotations, ownerReferences } = metadata;
  return { metadata: { name, labels, annotations, ownerReferences }, spec: { ...spec, volumeClaimTemplates } };
}

/** Refuses to create a StatefulSet again while it keeps an earlier template for held pods. It would forget that. */
export function judgeHeld(set: StatefulSet, wanted: Wanted): Verdict | undefined {
  const { currentRevision, updateRevision, currentReplicas } = set.status;
  const holdsEarlier = wanted.updatePartition > 0 && currentRevision !== updateRevision && Boolean(currentReplicas);
  if (!holdsEarlier || successorOf(set, wanted) === undefined) return undefined;
  return refused(
    `the volumes of ${set.metadata.name} cannot change while pods are held at an earlier template: first lower updatePartition to 0, or go back to that template`,
  );
}

/** Reads a quantity, which Kubernetes may have rewritten: 1024Mi as 1Gi. */
function bytesOf(quantity: string): number {
  const [, number, unit = '', binary] = /^(.*?)(?:([mkKMGTPE])(i)?)?$/.exec(quantity) ?? [];
  const power = unit === 'm' ? -1 : ['', 'K', 'M', 'G', 'T', 'P', 'E'].indexOf(unit.toUpperCase());
  return Number(number) * (binary ? 1024 : 1000) ** power;
}
