/**
 * Runs the pods of a rendering as processes, as a kubelet would run them: init containers, variables, volumes, probes and
 * the preStop hook. A pod has a folder in place of its file system, and an address of the loopback network in place of
 * 0.0.0.0. Names stay as they are (resolver.ts), so certificates are checked against them.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { until } from '../support/until.ts';
import type { Container, Labels, PodSpec, Probe, Resources, Variable, Volume } from './resources.ts';

const CHECKOUT = fileURLToPath(new URL('../..', import.meta.url));
const PATHS = /\/(?:etc|var\/lib)\/moldau\b/g;

/** What Kubernetes has besides the release. */
export interface Surroundings {
  /** The files of each secret. */
  readonly secrets?: Readonly<Record<string, Labels>>;
  /** The zone label of the pods. */
  readonly zone?: string;
  /** The API server on 127.0.0.1, and the files of a projected volume. */
  readonly api?: { readonly port: number; readonly files: Labels };
}

export interface Ended {
  readonly code: number | null;
  readonly output: string;
}

export class LocalPods {
  readonly folder: string = mkdtempSync(path.join(tmpdir(), 'moldau-pods-'));
  readonly resources: Resources;
  readonly surroundings: Surroundings;
  readonly #pods = new Map<string, LocalPod>();
  #created = 0;

  constructor(resources: Resources, surroundings: Surroundings = {}) {
    this.resources = resources;
    this.surroundings = surroundings;
    const command = `exec node --import '${CHECKOUT}test-e2e/chart/resolver.ts' '${CHECKOUT}packages/tools/cli/src/main.ts' "$@"`;
    writeFileSync(path.join(this.folder, 'moldau'), `#!/bin/sh\n${command}\n`, { mode: 0o755 });
  }

  /** Makes a pod with a new address. It has the data of an earlier pod of this name. */
  create(name: string): LocalPod {
    const spec = this.resources.pods().find((each) => each.name === name)?.spec;
    if (spec === undefined) throw new Error(`the chart has no pod ${name}`);
    const pod = new LocalPod(this, { name, ip: `127.0.1.${++this.#created}` }, spec);
    this.#pods.set(name, pod);
    this.#publishNames();
    return pod;
  }

  async close(): Promise<void> {
    await Promise.all([...this.#pods.values()].map((pod) => pod.signal('SIGKILL')));
    rmSync(this.folder, { recursive: true, maxRetries: 20, retryDelay: 100 });
  }

  #publishNames(): void {
    const hosts: Record<string, string[]> = {};
    for (const { metadata, spec } of this.resources.all('Service')) {
      const service = `${metadata.name}.${metadata.namespace}.svc.cluster.local`;
      const pods = this.resources.selected(spec.selector).flatMap(({ name }) => this.#pods.get(name) ?? []);
      hosts[service] = pods.map(({ ip }) => ip);
      if (spec.clusterIP === 'None') for (const { name, ip } of pods) hosts[`${name}.${service}`] = [ip];
    }
    writeFileSync(path.join(this.folder, 'hosts.new'), JSON.stringify(hosts));
    renameSync(path.join(this.folder, 'hosts.new'), path.join(this.folder, 'hosts'));
  }
}

export class LocalPod {
  readonly name: string;
  readonly ip: string;
  readonly container: Container;
  readonly #all: LocalPods;
  readonly #spec: PodSpec;
  readonly #uid = randomUUID();
  readonly #processes = new Map<ChildProcess, Promise<Ended>>();
  #main: Promise<Ended> | undefined;

  constructor(all: LocalPods, { name, ip }: { name: string; ip: string }, spec: PodSpec) {
    this.name = name;
    this.ip = ip;
    this.container = spec.containers[0];
    this.#all = all;
    this.#spec = spec;
  }

  /** Runs the init containers. @throws an error with the output of one that fails */
  async initialize(): Promise<void> {
    for (const container of this.#spec.initContainers ?? []) {
      const { code, output } = await this.#run(container);
      if (code !== 0) throw new Error(`${container.name} of ${this.name} failed: ${output}`);
    }
  }

  /** Runs the pod to its end. */
  async run(): Promise<Ended> {
    await this.initialize();
    return await this.#run(this.container);
  }

  /** Runs the pod, and waits until all its probes succeed. */
  async start(): Promise<void> {
    await this.initialize();
    const main = this.#run(this.container);
    this.#main = main;
    const { startupProbe, livenessProbe, readinessProbe } = this.container;
    await until(`${this.name} is ready`, async () => {
      if (this.#processes.size === 0) throw new Error(`${this.name} ended: ${(await main).output}`);
      for (const probe of [readinessProbe, startupProbe, livenessProbe]) if (!(await this.#passes(probe))) return false;
      return true;
    });
  }

  preStop(): Promise<Ended> {
    return this.exec(this.container.lifecycle?.preStop.exec.command ?? []);
  }

  /** Signals all processes of the pod, and returns how its container ended. */
  async signal(signal: NodeJS.Signals): Promise<Ended | undefined> {
    for (const child of this.#processes.keys()) child.kill(signal);
    await Promise.all(this.#processes.values());
    return await this.#main;
  }

  /** Runs a command with the variables of a container. */
  exec(argv: readonly string[], container = this.container): Promise<Ended> {
    const [program = '', ...args] = argv.map((word) => this.localized(word));
    const { PATH } = process.env;
    const env = {
      ...this.variables(container),
      PATH: [this.#all.folder, path.dirname(process.execPath), PATH].join(path.delimiter),
      HOSTS_FILE: path.join(this.#all.folder, 'hosts'),
      NODE_COMPILE_CACHE: path.join(CHECKOUT, 'node_modules/.cache/node-compile'),
      KUBERNETES_SERVICE_HOST: '127.0.0.1',
      KUBERNETES_SERVICE_PORT: String(this.#all.surroundings.api?.port),
    };
    const child = spawn(program, args, { env, cwd: this.#all.folder, stdio: ['ignore', 'pipe', 'pipe'] });
    const ended = Promise.all([once(child, 'close'), text(child.stdout), text(child.stderr)]).then(
      ([[code], out, err]): Ended => {
        this.#processes.delete(child);
        return { code, output: out + err };
      },
    );
    this.#processes.set(child, ended);
    return ended;
  }

  variables({ env }: Container = this.container): Record<string, string> {
    return Object.fromEntries(env.map((variable) => [variable.name, this.localized(this.#valueOf(variable))]));
  }

  /** Returns a text with the paths and the address that the pod has on this machine. */
  localized(original: string): string {
    return original.replaceAll(PATHS, (found) => path.join(this.#root, found)).replaceAll('0.0.0.0', this.ip);
  }

  port(name: string): number | undefined {
    return this.container.ports?.find((each) => each.name === name)?.containerPort;
  }

  get #root(): string {
    return path.join(this.#all.folder, this.#uid, 'root');
  }

  /** A container sees only the volumes that it mounts. */
  #run(container: Container): Promise<Ended> {
    rmSync(this.#root, { recursive: true, force: true });
    for (const { name, mountPath } of container.volumeMounts) {
      const volume = this.#spec.volumes.find((each) => each.name === name);
      const folder = path.join(this.#all.folder, volume === undefined ? this.name : this.#uid, name);
      mkdirSync(folder, { recursive: true });
      for (const [file, content] of Object.entries(volume === undefined ? {} : this.#filesOf(volume)))
        writeFileSync(path.join(folder, file), this.localized(content));
      mkdirSync(path.dirname(path.join(this.#root, mountPath)), { recursive: true });
      symlinkSync(folder, path.join(this.#root, mountPath));
    }
    return this.exec([...(container.command ?? ['moldau']), ...(container.args ?? [])], container);
  }

  #filesOf({ configMap, secret, projected, downwardAPI }: Volume): Labels {
    const annotations = this.#all.resources.pods().find(({ name }) => name === this.name)?.metadata.annotations;
    if (downwardAPI !== undefined)
      return Object.fromEntries(
        downwardAPI.items.map(({ path: file }) => [file, annotations?.[`files.moldau/${file}`] ?? '']),
      );
    if (configMap !== undefined) return this.#all.resources.one('ConfigMap', configMap.name).data ?? {};
    if (secret !== undefined) return this.#secret(secret.secretName);
    return (projected && this.#all.surroundings.api?.files) ?? {};
  }

  #secret(name: string): Labels {
    const files = this.#all.surroundings.secrets?.[name];
    if (files === undefined) throw new Error(`${this.name} needs the secret ${name}`);
    return files;
  }

  #valueOf({ name, value, valueFrom: { fieldRef, secretKeyRef } = {} }: Variable): string {
    const fields: Labels = {
      'metadata.name': this.name,
      'metadata.uid': this.#uid,
      "metadata.labels['topology.kubernetes.io/zone']": this.#all.surroundings.zone ?? '',
      'spec.nodeName': `machine-of-${this.name}`,
      'status.podIP': this.ip,
      'status.hostIP': '127.0.2.1',
    };
    const found =
      value ?? (secretKeyRef ? this.#secret(secretKeyRef.name)[secretKeyRef.key] : fields[fieldRef?.fieldPath ?? '']);
    if (found === undefined) throw new Error(`the variable ${name} of ${this.name} has no source`);
    return found;
  }

  /** A kubelet shows no certificate, and checks none. */
  #passes(probe: Probe | undefined): Promise<boolean> {
    if (probe === undefined) throw new Error(`${this.name} lacks a probe`);
    const { scheme, port, path: route } = probe.httpGet;
    const options = { host: this.ip, port: this.port(port), path: route, agent: false, rejectUnauthorized: false };
    return new Promise((resolve) => {
      (scheme === 'HTTPS' ? https : http)
        .get(options, (response) => resolve(response.resume().statusCode === 200))
        .on('error', () => resolve(false));
    });
  }
}
