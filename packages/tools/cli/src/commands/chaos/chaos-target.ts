import { allFaults, composeNodes, kubernetesNodes, losesZone, type Nodes, type Scenario } from '@moldau/chaos';
import { usageError } from '../../cli-error.ts';

export interface ChaosTargetOptions {
  readonly compose?: string;
  readonly kubernetes?: string;
  readonly kubeContext?: string;
}

/** The containers or pods in which a run causes its faults. */
export interface ChaosTarget {
  /** What the user types to confirm. */
  readonly name: string;
  /** For example `the Compose project shop`. */
  readonly title: string;
  readonly nodes: Nodes;
}

/** The names that Compose and Helm allow. Other characters would change the meaning of a filter or a selector. */
const PROJECT = /^[a-z\d][a-z\d_-]*$/;
const RELEASE = /^([a-z\d][a-z\d-]*)\/([a-z\d][a-z\d.-]*)$/;

/** Returns undefined if the options name no target. @throws CliError, DevError */
export async function findChaosTarget(
  { compose, kubernetes, kubeContext }: ChaosTargetOptions,
  scenario: Scenario,
  signal: AbortSignal,
): Promise<ChaosTarget | undefined> {
  if (compose !== undefined && kubernetes !== undefined)
    throw usageError('--compose and --kubernetes exclude each other');
  if (kubernetes === undefined) {
    if (kubeContext !== undefined) throw usageError('--kube-context needs --kubernetes');
    if (compose === undefined) return undefined;
    if (!PROJECT.test(compose))
      throw usageError(`${JSON.stringify(compose)} is not the name of a Compose project`, 'docker compose ls');
    return { name: compose, title: `the Compose project ${compose}`, nodes: await composeNodes(compose, signal) };
  }
  const [, namespace, name] = RELEASE.exec(kubernetes) ?? [];
  if (namespace === undefined || name === undefined)
    throw usageError(`--kubernetes needs NAMESPACE/RELEASE, not ${JSON.stringify(kubernetes)}`);
  if (!kubeContext)
    throw usageError('--kubernetes needs --kube-context: the current one is never used', 'kubectl config get-contexts');
  const release = { context: kubeContext, namespace, name };
  const nodes = await kubernetesNodes(release, { withZones: allFaults(scenario).some(losesZone), signal });
  return { name, title: `the release ${kubernetes} in the context ${kubeContext}`, nodes };
}
