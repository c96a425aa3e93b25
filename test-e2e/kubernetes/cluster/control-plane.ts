import { mkdirSync } from 'node:fs';
import { eventually } from './eventually.ts';
import { flags, type Hub } from './hub.ts';
import { API_SERVICE_ADDRESS, HUB_ADDRESS, type Machine, outsideName, SERVICE_RANGE } from './network.ts';

export const CONTEXT = 'test';
const ETCD = 'http://127.0.0.1:2379';

/** Starts etcd, the API server, the controllers, the scheduler and DNS, as plain processes of the hub. */
export async function startControlPlane(hub: Hub, machines: readonly Machine[]): Promise<void> {
  await issueCertificates(hub, machines);
  const pki = (file: string): string => hub.path('pki', file);
  const serve = (program: string, values: Parameters<typeof flags>[0]) =>
    hub.serve(program, [program, ...flags(values)]);
  await serve('etcd', {
    'data-dir': hub.path('etcd'),
    'unsafe-no-fsync': true,
    'listen-client-urls': ETCD,
    'advertise-client-urls': ETCD,
  });
  await serve('kube-apiserver', {
    'etcd-servers': ETCD,
    'bind-address': HUB_ADDRESS,
    'advertise-address': HUB_ADDRESS,
    'service-cluster-ip-range': SERVICE_RANGE,
    'authorization-mode': 'Node,RBAC',
    'enable-admission-plugins': 'NodeRestriction',
    // Copies the zone of a machine to its pods, as 1.35 does by default.
    'feature-gates': 'PodTopologyLabelsAdmission=true',
    'client-ca-file': pki('ca.crt'),
    'tls-cert-file': pki('api.crt'),
    'tls-private-key-file': pki('api.key'),
    'kubelet-client-certificate': pki('admin.crt'),
    'kubelet-client-key': pki('admin.key'),
    'kubelet-certificate-authority': pki('ca.crt'),
    'kubelet-preferred-address-types': 'InternalIP',
    'service-account-issuer': 'https://kubernetes.default.svc',
    'service-account-key-file': pki('api.crt'),
    'service-account-signing-key-file': pki('api.key'),
  });
  await eventually('the API server is ready', () => hub.succeeds(['kubectl', 'get', '--raw=/readyz']));
  const alone = { kubeconfig: pki('admin.conf'), 'leader-elect': false, 'secure-port': 0 };
  await serve('kube-scheduler', alone);
  await serve('kube-controller-manager', {
    ...alone,
    'root-ca-file': pki('ca.crt'),
    'service-account-private-key-file': pki('api.key'),
    'flex-volume-plugin-dir': hub.path('volume-plugins'),
  });
  // As kubeadm has it, but it forwards nothing, and knows the machines.
  const corefile = `.:53 {
  bind ${HUB_ADDRESS}
  errors
  hosts /dev/null outside.test {
    ${machines.map((machine) => `${machine.address} ${outsideName(machine)}`).join('\n    ')}
  }
  kubernetes cluster.local in-addr.arpa ip6.arpa {
    kubeconfig ${pki('admin.conf')}
    pods insecure
    ttl 30
  }
}`;
  await serve('coredns', { conf: hub.write('Corefile', corefile) });
}

/** Writes NAME.key, NAME.crt and the kubeconfig NAME.conf into pki, for `api`, `admin` and each machine. */
async function issueCertificates(hub: Hub, machines: readonly Machine[]): Promise<void> {
  const pki = (file: string): string => hub.path('pki', file);
  const request = 'openssl req -x509 -days 30 -noenc -newkey ec -pkeyopt ec_paramgen_curve:P-256'.split(' ');
  const create = (name: string, more: readonly string[]): Promise<string> =>
    hub.run([...request, '-keyout', pki(`${name}.key`), '-out', pki(`${name}.crt`), ...more]);
  mkdirSync(hub.path('pki'));
  await create('ca', ['-subj', '/CN=kubernetes']);
  const holders = [
    { name: 'admin', subject: '/O=system:masters/CN=admin', hosts: 'DNS:admin' },
    {
      name: 'api',
      subject: '/CN=api',
      hosts: `IP:${HUB_ADDRESS},IP:${API_SERVICE_ADDRESS},DNS:kubernetes.default.svc`,
    },
    ...machines.map(({ name, address }) => ({
      name,
      subject: `/O=system:nodes/CN=system:node:${name}`,
      hosts: `IP:${address}`,
    })),
  ];
  for (const { name, subject, hosts } of holders) {
    const extensions = ['-addext', 'basicConstraints=CA:FALSE', '-addext', `subjectAltName=${hosts}`];
    await create(name, ['-subj', subject, '-CA', pki('ca.crt'), '-CAkey', pki('ca.key'), ...extensions]);
    hub.write(`pki/${name}.conf`, {
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [{ name, cluster: { server: `https://${HUB_ADDRESS}:6443`, 'certificate-authority': pki('ca.crt') } }],
      users: [{ name, user: { 'client-certificate': pki(`${name}.crt`), 'client-key': pki(`${name}.key`) } }],
      contexts: [{ name: CONTEXT, context: { cluster: name, user: name, namespace: 'streams' } }],
      'current-context': CONTEXT,
    });
  }
}
