/** The fields of Kubernetes resources that the tests read. */

export type Labels = Readonly<Record<string, string>>;

interface Selector {
  readonly matchLabels: Labels;
}

interface Metadata {
  readonly name: string;
  readonly namespace?: string;
  readonly labels?: Labels;
  readonly annotations?: Labels;
}

interface Probe {
  readonly httpGet: { readonly path: string; readonly port: string; readonly scheme: string };
}

export interface Variable {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: {
    readonly fieldRef?: { readonly fieldPath: string };
    readonly secretKeyRef?: { readonly name: string; readonly key: string };
  };
}

export interface Container {
  readonly name: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly env: readonly Variable[];
  readonly ports?: readonly { readonly name: string; readonly containerPort: number }[];
  readonly volumeMounts: readonly { readonly name: string; readonly mountPath: string }[];
  readonly startupProbe?: Probe;
  readonly livenessProbe?: Probe;
  readonly readinessProbe?: Probe;
  readonly lifecycle?: { readonly preStop: { readonly exec: { readonly command: readonly string[] } } };
}

interface Volume {
  readonly name: string;
  readonly configMap?: { readonly name: string };
  readonly secret?: { readonly secretName: string };
  readonly downwardAPI?: { readonly items: readonly { readonly path: string }[] };
  readonly projected?: object;
}

export interface PodSpec {
  readonly initContainers?: readonly Container[];
  readonly containers: readonly [Container, ...Container[]];
  readonly volumes: readonly Volume[];
  readonly terminationGracePeriodSeconds?: number;
}

export interface PodTemplate {
  readonly metadata: Omit<Metadata, 'name'>;
  readonly spec: PodSpec;
}

interface Workload {
  readonly replicas: number;
  readonly selector: Selector;
  readonly template: PodTemplate;
}

interface PolicyRule {
  readonly from?: readonly object[];
  readonly ports: readonly { readonly port: number }[];
}

interface Specs {
  StatefulSet: Workload & { readonly serviceName: string };
  Deployment: Workload;
  Job: Pick<Workload, 'template'> & { readonly replicas?: never };
  Pod: PodSpec;
  ServiceAccount: undefined;
  Service: {
    readonly clusterIP?: string;
    readonly publishNotReadyAddresses?: boolean;
    readonly selector: Labels;
    readonly ports: readonly { readonly port: number; readonly targetPort: string; readonly nodePort?: number }[];
  };
  PodDisruptionBudget: { readonly selector: Selector };
  NetworkPolicy: { readonly podSelector: Selector; readonly ingress?: readonly PolicyRule[] };
  PodMonitor: { readonly selector: Selector; readonly podMetricsEndpoints: readonly { readonly port: string }[] };
  PrometheusRule: object;
  TLSRoute: object;
  Certificate: {
    readonly secretName: string;
    readonly commonName: string;
    readonly subject?: { readonly organizationalUnits: readonly string[] };
    readonly dnsNames?: readonly string[];
  };
  ConfigMap: undefined;
  Role: undefined;
}

interface Resource<Spec = unknown> {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: Metadata;
  readonly spec: Spec;
  readonly data?: Labels;
  readonly rules?: readonly { readonly resources: readonly string[]; readonly verbs: readonly string[] }[];
}

/** The resources of one rendering. */
export class Resources {
  readonly list: readonly Resource[];

  constructor(list: readonly Resource[]) {
    this.list = list;
  }

  all<Kind extends keyof Specs>(kind: Kind): Resource<Specs[Kind]>[] {
    return this.list.filter((each): each is Resource<Specs[Kind]> => each.kind === kind);
  }

  /** @throws if there is none */
  one<Kind extends keyof Specs>(kind: Kind, name: string): Resource<Specs[Kind]> {
    const found = this.all(kind).find(({ metadata }) => metadata.name === name);
    if (found === undefined) throw new Error(`the chart has no ${kind} ${name}`);
    return found;
  }

  /** Returns each pod that Kubernetes would make, with the label that it adds in a StatefulSet. */
  pods(): (PodTemplate & { readonly name: string })[] {
    const replicas = this.all('StatefulSet').flatMap(({ metadata, spec: { replicas: length, template } }) =>
      Array.from({ length }, (_, ordinal) => {
        const name = `${metadata.name}-${ordinal}`;
        const labels = { ...template.metadata.labels, 'statefulset.kubernetes.io/pod-name': name };
        return { name, metadata: { ...template.metadata, labels }, spec: template.spec };
      }),
    );
    return [
      ...replicas,
      ...[...this.all('Deployment'), ...this.all('Job')].flatMap(({ metadata: { name }, spec }) =>
        Array.from({ length: spec.replicas ?? 1 }, () => ({ name, ...spec.template })),
      ),
      ...this.all('Pod').map((pod) => ({ name: pod.metadata.name, ...pod })),
    ];
  }

  selected(selector: Labels): ReturnType<Resources['pods']> {
    return this.pods().filter(({ metadata }) =>
      Object.entries(selector).every(([name, value]) => metadata.labels?.[name] === value),
    );
  }
}
