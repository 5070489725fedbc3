import type { Snippet, SnippetNote } from '@shared/contract/snippets';
import type { ExportForm } from '@shared/snippet-forms';
import { filled, shellCommand } from '../templates/fill';
import { type ExportedCluster, ExportPlan } from './plan';

type Files = Omit<Snippet, 'notes'>;

/** Files that run a cluster of the same size, version, tuning and security, at the same client ports. */
export async function exportSnippet(cluster: ExportedCluster, form: ExportForm): Promise<Snippet> {
  const notes: SnippetNote[] = [{ kind: 'noKeys' }, { kind: 'samePorts' }];
  if (cluster.tuning.extraFlags.length > 0) notes.push({ kind: 'extraFlags' });
  return { ...(await { compose, script, systemd }[form](new ExportPlan(cluster))), notes };
}

async function script(plan: ExportPlan): Promise<Files> {
  const tlsFolder = `${plan.name}/tls`;
  const starts = plan.nodes.map((node) => {
    const flags = plan.flags(node, { dataFolder: `${plan.name}/${node.name}`, tlsFolder });
    return `start ${shellCommand([node.name, ...flags], ' \\\n  ')}`;
  });
  const name = `${plan.name}.sh`;
  const text = await filled('cluster.sh', {
    ...plan.values,
    ...(await plan.steps(tlsFolder, 'etcdctl')),
    starts: starts.join('\n'),
  });
  return { files: [{ name, text }], run: `sh ${name}` };
}

async function compose(plan: ExportPlan): Promise<Files> {
  const { stringify } = await import('yaml');
  const scheme = plan.hasTls ? 'https' : 'http';
  const network = {
    listening: { client: `${scheme}://0.0.0.0:2379`, peer: 'http://0.0.0.0:2380' },
    peerUrl: ({ name }: { name: string }) => `http://${name}:2380`,
  };
  const tlsFolder = `${plan.name}-tls`;
  const serviceOf = (node: ExportPlan['nodes'][number]) => ({
    image: `gcr.io/etcd-development/etcd:v${plan.cluster.version}`,
    // Compose would take a single $ for a variable.
    command: ['etcd', ...plan.flags(node, { dataFolder: '/data', tlsFolder: '/tls', network })].map((word) =>
      word.replaceAll('$', () => '$$'),
    ),
    environment: { ETCDCTL_ENDPOINTS: `${scheme}://127.0.0.1:2379`, ...plan.clientVariables('/tls') },
    ports: [`127.0.0.1:${node.clientPort}:2379`],
    volumes: [`${node.name}:/data`, ...(plan.hasTls ? [`./${tlsFolder}:/tls:ro,z`] : [])],
  });
  const names = plan.nodes.map(({ name }) => name);
  const content = {
    name: plan.name,
    services: Object.fromEntries(plan.nodes.map((node) => [node.name, serviceOf(node)])),
    volumes: Object.fromEntries(names.map((name) => [name, {}])),
  };
  const isSecured = plan.hasTls || plan.hasPassword;
  const run = isSecured ? 'sh compose-up.sh' : 'docker compose up --detach';
  const yaml = stringify(content, { lineWidth: 0 }).trimEnd();
  const files = [{ name: 'compose.yaml', text: await filled('compose.yaml', { ...plan.values, run, yaml }) }];
  if (!isSecured) return { files, run };
  const etcdctl = `docker compose exec -T -e ETCDCTL_USER -e ETCDCTL_PASSWORD ${names[0] ?? ''} etcdctl`;
  const text = await filled('compose-up.sh', {
    ...plan.values,
    ...(await plan.steps(tlsFolder, etcdctl, names)),
  });
  return { files: [...files, { name: 'compose-up.sh', text }], run };
}

async function systemd(plan: ExportPlan): Promise<Files> {
  const tlsFolder = `/etc/${plan.name}`;
  const units = await Promise.all(
    plan.nodes.map(async (node) => {
      const unit = `${plan.name}-${node.name}`;
      const name = `${unit}.service`;
      const flags = plan.flags(node, {
        dataFolder: `/var/lib/${unit}`,
        tlsFolder: `/run/credentials/${name}`,
      });
      const command = ['etcd', ...flags].map(unitWord).join(' \\\n  ');
      const values = { ...plan.values, unit, node: node.name, tlsFolder, command };
      return { name, text: await filled('node.service', values) };
    }),
  );
  const text = await filled('install-units.sh', {
    ...plan.values,
    ...(await plan.steps(tlsFolder, 'etcdctl')),
    units: units.map(({ name }) => name).join(' '),
  });
  return { files: [...units, { name: 'install-units.sh', text }], run: 'sudo sh install-units.sh' };
}

/** A word of `ExecStart=`, where % begins a specifier and $ a variable. Its quotes take the escapes of JSON. */
function unitWord(word: string): string {
  return /^[\w@+=:,./-]+$/.test(word) ? word : JSON.stringify(word).replace(/[%$]/g, '$&$&');
}
