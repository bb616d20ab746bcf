/** Create Cluster, Join Information and Join Cluster, as `pvecm` does them. */
import { clusterStatus } from '../../../../shell/api/cluster-status.ts';
import { shellQuoted } from '../../../../shell/programs/core/shell-quote.ts';
import { webFingerprint } from '../../../../shell/programs/pvecm/certificate.ts';
import { hostAddress } from '../../../../simulator/pmxcfs/host-address.ts';
import type { Form, Order, Tool } from '../panel.ts';
import type { Viewer } from '../viewer.ts';
import { toolOf } from './lines.ts';

function createOrder({ host, text }: Viewer): Order {
  const form: Form = {
    title: text('createCluster'),
    fields: [
      {
        kind: 'text',
        name: 'name',
        label: text('clusterName'),
        value: '',
        isRequired: true,
        pattern: '[a-zA-Z0-9]([a-zA-Z0-9\\-]{0,13}[a-zA-Z0-9])?',
      },
    ],
    submit: text('create'),
    linesFor: ({ name = '' }) => [`pvecm create ${shellQuoted(name)}`],
  };
  return { kind: 'ask', host, form };
}

/** What a node needs to join, as one text to copy. */
interface JoinInformation {
  readonly ipAddress: string;
  readonly fingerprint: string;
}

function encode(information: JoinInformation): string {
  return btoa(JSON.stringify(information));
}

/** Address and fingerprint in a copied text; undefined when it is none. */
function decode(text: string): JoinInformation | undefined {
  try {
    const { ipAddress, fingerprint } = JSON.parse(atob(text.trim()));
    return typeof ipAddress === 'string' && typeof fingerprint === 'string'
      ? { ipAddress, fingerprint }
      : undefined;
  } catch {
    return undefined;
  }
}

function informationOrder({ world, host, text }: Viewer): Order {
  const ipAddress = hostAddress(world, host) ?? host;
  const fingerprint = webFingerprint(world, host) ?? '';
  const form: Form = {
    title: text('clusterJoinInformation'),
    question: text('copyThis'),
    fields: [
      { kind: 'fact', name: 'ipAddress', label: text('ipAddress'), value: ipAddress },
      { kind: 'fact', name: 'fingerprint', label: text('fingerprint'), value: fingerprint },
      {
        kind: 'fact',
        name: 'information',
        label: text('joinInformation'),
        value: encode({ ipAddress, fingerprint }),
      },
    ],
  };
  return { kind: 'ask', host, form };
}

function joinOrder({ host, text }: Viewer): Order {
  const form: Form = {
    title: text('clusterJoin'),
    fields: [
      { kind: 'text', name: 'information', label: text('information'), value: '', isRequired: true },
      {
        kind: 'secret',
        name: 'password',
        label: text('password'),
        value: '',
        isRequired: true,
        placeholder: text('peerPassword'),
      },
    ],
    submit: text('joinCluster'),
    notesFor: ({ information = '' }) =>
      information === '' || decode(information) ? [] : [{ mark: 'error', text: text('noInformation') }],
    linesFor: ({ information = '', password = '' }) => {
      const { ipAddress = '', fingerprint = '' } = decode(information) ?? {};
      return [`pvecm add ${ipAddress} --fingerprint ${fingerprint}`, password];
    },
  };
  return { kind: 'ask', host, form };
}

/** Create and Join are there for a node that stands alone, the information for one in a cluster. */
export function clusterTools(viewer: Viewer): Tool[] {
  const { world, host, text } = viewer;
  const isInCluster = clusterStatus(world, host).some(({ type }) => type === 'cluster');
  return [
    toolOf(text('createCluster'), isInCluster ? undefined : createOrder(viewer)),
    toolOf(text('joinInformation'), isInCluster ? informationOrder(viewer) : undefined),
    toolOf(text('joinCluster'), isInCluster ? undefined : joinOrder(viewer)),
  ];
}
