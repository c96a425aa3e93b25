/**
 * Runs the init containers of a pod as processes, with a folder in place of its file system. That covers values which
 * the cluster of test-e2e/kubernetes cannot run, such as load balancers and IPv6.
 */

import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { commandIn } from '../../support/old-version.ts';
import { outputOf } from '../containers/sandbox.ts';
import type { Container, Labels, PodSpec, Resources, Variable } from './resources.ts';

const CHECKOUT = fileURLToPath(new URL('../../..', import.meta.url));
const PATHS = /\/(?:etc|var\/lib)\/moldau\b/g;

/** What Kubernetes has besides the release. */
export interface Surroundings {
  /** The zone label of the pods. */
  readonly zone?: string;
  readonly secrets?: Readonly<Record<string, Labels>>;
  /** The API server on 127.0.0.1, and the files of a projected volume. */
  readonly api?: { readonly port: number; readonly files: Labels };
}

export class LocalPod {
  readonly spec: PodSpec;
  readonly container: Container;
  readonly #root = mkdtempSync(path.join(tmpdir(), 'moldau-pod-'));
  readonly #annotations: Labels;
  readonly #name: string;
  readonly #surroundings: Surroundings;

  constructor(resources: Resources, name: string, surroundings: Surroundings = {}) {
    const { spec, metadata } = resources.pods().find((each) => each.name === name) ?? {};
    if (spec === undefined) throw new Error(`the chart has no pod ${name}`);
    this.spec = spec;
    this.container = spec.containers[0];
    this.#annotations = metadata?.annotations ?? {};
    this.#name = name;
    this.#surroundings = surroundings;
  }

  /** Runs the init containers. @throws an error with the output of one that fails */
  async initialize(): Promise<void> {
    const main = commandIn(CHECKOUT);
    writeFileSync(path.join(this.#root, 'moldau'), `#!/bin/sh\nexec node '${main}' "$@"\n`, { mode: 0o755 });
    for (const container of this.spec.initContainers ?? []) {
      for (const { name, mountPath } of container.volumeMounts) this.#mount(name, path.join(this.#root, mountPath));
      const [program = '', ...argv] = (container.command ?? []).map((word) => this.localized(word));
      const env = {
        ...this.variables(container),
        PATH: [this.#root, path.dirname(process.execPath)].join(path.delimiter),
        KUBERNETES_SERVICE_HOST: '127.0.0.1',
        KUBERNETES_SERVICE_PORT: String(this.#surroundings.api?.port),
      };
      await outputOf(spawn(program, argv, { env }));
    }
  }

  variables({ env }: Container = this.container): Record<string, string> {
    const values: Record<string, string> = {};
    for (const variable of env)
      values[variable.name] = this.localized(this.#valueOf(variable)).replaceAll(
        /\$\((\w+)\)/g,
        (all, name) => values[name] ?? all,
      );
    return values;
  }

  /** Returns a text with the paths that the pod has on this machine. */
  localized(original: string): string {
    return original.replaceAll(PATHS, (found) => path.join(this.#root, found));
  }

  close(): void {
    rmSync(this.#root, { recursive: true });
  }

  #mount(volume: string, folder: string): void {
    const { downwardAPI, projected } = this.spec.volumes.find(({ name }) => name === volume) ?? {};
    const annotated = downwardAPI?.items.map(({ path: file }) => [file, this.#annotations[`files.moldau/${file}`]]);
    const files: Labels | undefined = projected ? this.#surroundings.api?.files : Object.fromEntries(annotated ?? []);
    mkdirSync(folder, { recursive: true });
    for (const [file, content] of Object.entries(files ?? {}))
      writeFileSync(path.join(folder, file), this.localized(content));
  }

  #valueOf({ name, value, valueFrom }: Variable): string {
    const fields: Labels = {
      'metadata.name': this.#name,
      "metadata.labels['topology.kubernetes.io/zone']": this.#surroundings.zone ?? '',
      'spec.nodeName': `machine-of-${this.#name}`,
      'status.podIP': '127.0.1.1',
      'status.hostIP': '127.0.2.1',
    };
    const ref = valueFrom?.secretKeyRef;
    const secret = ref && this.#surroundings.secrets?.[ref.name]?.[ref.key];
    const found = value ?? secret ?? fields[valueFrom?.fieldRef?.fieldPath ?? ''];
    if (found === undefined) throw new Error(`the variable ${name} of ${this.#name} has no source`);
    return found;
  }
}
