/**
 * The web interface's dialogs for setting up Ceph: the wizard's configuration step, and Create for monitors and
 * managers.
 */
import { networkAddress } from '#shell/programs/network/address.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Action } from '../../action.ts';
import { commandLine, readArguments } from '../../command-line.ts';
import { type Option, optionsFor } from '../../form.ts';
import { configuredCluster, isCephInstalled, reachableCluster } from './state.ts';

const FIRST_MONITOR = 'pveceph mon create';

function networkOptions(world: ShellWorld, node: string): Option[] {
  return (world.hardware.hosts[node]?.nics ?? [])
    .filter(({ address }) => address !== '')
    .map((nic) => ({
      value: `${networkAddress(nic)}/${nic.prefixLength}`,
      label: `${nic.address}/${nic.prefixLength}`,
    }));
}

export const configureCeph: Action = {
  id: 'ceph.configure',
  label: 'ceph.configure',
  readsChain: true,
  isEnabled: (context) => isCephInstalled(context) && !configuredCluster(context),
  form({ world, node, text }, { size }) {
    const replicas = { kind: 'number', initial: '', minimum: 2, isAdvanced: true } as const;
    return {
      title: `Setup: ${text('page.configuration')}`,
      fields: [
        {
          kind: 'choice',
          name: 'network',
          label: 'Public Network IP/CIDR',
          initial: '',
          isRequired: true,
          options: networkOptions(world, node),
        },
        {
          kind: 'text',
          name: 'cluster-network',
          label: 'Cluster Network IP/CIDR',
          initial: '',
          placeholder: text('ceph.sameNetwork'),
          isNotSimulated: true,
        },
        { kind: 'fact', name: 'monitor', label: text('ceph.monitorNode'), initial: node, column: 'right' },
        { ...replicas, name: 'size', label: 'Number of replicas', maximum: 7, placeholder: '3' },
        {
          ...replicas,
          name: 'min_size',
          label: 'Minimum replicas',
          maximum: Math.min(Number(size) || 3, 4),
          placeholder: '2',
        },
      ],
      notes: [{ mark: 'info', text: text('ceph.moreMonitors') }],
      submit: text('next'),
    };
  },
  request: ({ node }, { network, size, min_size }) => ({
    host: node,
    line: `${commandLine(['pveceph', 'init'], { network, size, min_size })} && ${FIRST_MONITOR}`,
  }),
  recognize({ host, words, chain }, world) {
    const values = readArguments(words, 'pveceph init', {
      options: ['network', 'size', 'min_size'],
    })?.options;
    if (!values || chain.some((next) => next.join(' ') !== FIRST_MONITOR)) return undefined;
    const networks = networkOptions(world, host);
    const network = values.network ?? networks[0]?.value ?? '';
    if (!networks.some(({ value }) => value === network)) return undefined;
    const page = { host, resource: `node/${host}`, page: 'ceph' } as const;
    return [{ ...page, action: 'ceph.configure', values: { ...values, network } }];
  },
  alsoDoes: 'ceph.mon.create',
};

function createDaemon(kind: 'mon' | 'mgr', subject: string): Action {
  const id = `ceph.${kind}.create`;
  return {
    id,
    label: 'create',
    showsTask: true,
    isEnabled: (context) =>
      reachableCluster(context) !== undefined || configuredCluster(context)?.monitors.length === 0,
    form: ({ text, node, resources }) => ({
      title: `${text('create')}: ${subject}`,
      fields: [
        {
          kind: 'choice',
          name: 'host',
          label: 'Host',
          initial: node,
          isRequired: true,
          options: optionsFor(resources.flatMap((row) => (row.type === 'node' ? [row.node] : []))),
        },
      ],
      submit: text('create'),
    }),
    request: ({ node }, { host = node }) => ({ host, line: `pveceph ${kind} create` }),
    recognize: ({ host, words }) =>
      [`pveceph ${kind} create`, `pveceph create${kind}`].includes(words.join(' '))
        ? [{ host, resource: `node/${host}`, page: 'monitor', action: id }]
        : undefined,
  };
}

export const createMonitor = createDaemon('mon', 'Monitor');
export const createManager = createDaemon('mgr', 'Manager');
