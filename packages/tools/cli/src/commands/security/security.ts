import {
  type IssuedCertificate,
  initAuthority,
  issueCertificates,
  renewCertificates,
} from '../../authority/authority.ts';
import type { Context } from '../../context.ts';
import { timeText } from '../../output/time-text.ts';

export interface SecurityOptions {
  readonly dir: string;
  readonly node?: readonly string[];
  readonly user?: readonly string[];
  readonly days?: number;
}

const COPY =
  "copy each folder to the same path on its machine, and append a node's security.properties to its settings (on Kubernetes, make secrets of them instead)";

const ACTIONS = {
  init: { run: initAuthority, next: `${COPY}; authority.pem signs all certificates, so keep it off the nodes` },
  issue: { run: issueCertificates, next: COPY },
  renew: { run: renewCertificates, next: 'copy each keystore.pem to its machine: running nodes load it by themselves' },
};

/** Makes certificates in a directory. It connects to no cluster. @throws DevError */
export async function certify(
  context: Context,
  action: 'init' | 'issue' | 'renew',
  { dir, node = [], user = [], days }: SecurityOptions,
): Promise<number> {
  const { run, next } = ACTIONS[action];
  const { dryRun } = context.options;
  const code = await context.show<IssuedCertificate>({
    kind: 'CertificateList',
    items: await run({ directory: dir, nodes: node, users: user, days, dryRun }),
    columns: [
      { header: 'KIND', value: ({ kind }) => kind },
      { header: 'FOR', value: ({ name, hosts }) => hosts.join() || name },
      { header: 'EXPIRES', value: ({ validToMs }) => timeText(validToMs) },
      { header: 'FOLDER', value: ({ folder }) => folder },
    ],
  });
  context.note(dryRun ? 'dry run: nothing was written' : next);
  return code;
}
