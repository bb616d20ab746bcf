/** The dialogs for joining a cluster: Join Information on a member, and Join Cluster on the new node. */
import { corosyncConfig } from '#shell/api/cluster-config.ts';
import type { ShellWorld } from '#shell/types.ts';
import { ROOT_PASSWORD } from '#simulator/scenarios/root-password.ts';
import { type Action, type Click, COPIED, type Context } from '../../action.ts';
import { commandLine, readArguments } from '../../command-line.ts';
import type { Field, Values } from '../../form.ts';
import { DATACENTER } from '../../menus.ts';
import {
  decodeJoinInformation,
  encodeJoinInformation,
  type JoinInformation,
  joinInformationOf,
} from './join-information.ts';
import { LINK_NAMES, linkEditor, linkField, linksOf, offeredLinks } from './links.ts';

export const showJoinInformation: Action = {
  id: 'cluster.information',
  label: 'joinInformation',
  isEnabled: (context) => joinInformationOf(context) !== undefined,
  form(context) {
    const { text } = context;
    const information = joinInformationOf(context);
    const encoded = information ? encodeJoinInformation(information) : '';
    const fact = (name: string, label: string, initial = ''): Field => ({
      kind: 'fact',
      name,
      label,
      initial,
      column: 'wide',
    });
    return {
      title: text('clusterJoinInformation'),
      question: text('copyJoinInformation'),
      fields: [
        fact('address', text('ipAddress'), information?.ipAddress),
        fact('fingerprint', text('fingerprint'), information?.fingerprint),
        fact('information', text('joinInformation'), encoded),
      ],
      submit: text('copyInformation'),
      copies: encoded,
    };
  },
};

/**
 * Builds a field for each of the peer's links in an assisted join. All are required, unless the only link is on the
 * management address.
 */
function assistedLinks(context: Context, values: Values, { peerLinks, ipAddress }: JoinInformation): Field[] {
  const { text } = context;
  const links = Object.entries(peerLinks);
  const mayBeEmpty = links.length === 1 && peerLinks[0] === ipAddress;
  return links.map(([number, address]) => ({
    ...linkField(context, values, Number(number)),
    isRequired: !mayBeEmpty,
    hint: text('peerLink', { address }),
    ...(mayBeEmpty && { placeholder: text('resolvedAddress') }),
  }));
}

function peerFields({ text, world, host }: Context, information: JoinInformation | undefined): Field[] {
  const kind = information ? 'fact' : 'text';
  const isKnown = world.os[host]?.rootPassword === ROOT_PASSWORD;
  return [
    {
      kind,
      name: 'hostname',
      label: text('peerAddress'),
      initial: information?.ipAddress ?? '',
      isRequired: true,
    },
    {
      kind: 'secret',
      name: 'password',
      label: text('password'),
      initial: '',
      isRequired: true,
      column: 'right',
      placeholder: text('peerPassword'),
      hint: isKnown ? text('dialog.rootPassword', { password: ROOT_PASSWORD }) : undefined,
    },
    {
      kind,
      name: 'fingerprint',
      label: text('fingerprint'),
      initial: information?.fingerprint ?? '',
      isRequired: true,
      column: 'wide',
    },
  ];
}

/** The other node that has this name or address. */
function peerAt({ hardware }: ShellWorld, host: string, target: string): string | undefined {
  return Object.values(hardware.hosts).find(
    ({ name, nics }) =>
      name !== host &&
      (name.toLowerCase() === target.toLowerCase() || nics.some(({ address }) => address === target)),
  )?.name;
}

export const joinCluster: Action = {
  id: 'cluster.join',
  label: 'joinCluster',
  showsTask: true,
  isEnabled: ({ world, host }) => corosyncConfig(world, host) === undefined,
  form(context, values) {
    const { text } = context;
    const isAssisted = values.assisted !== '0';
    const information = isAssisted ? decodeJoinInformation(values.information ?? '') : undefined;
    const pasted: Field = {
      kind: 'lines',
      name: 'information',
      label: text('information'),
      initial: '',
      isRequired: true,
      column: 'wide',
      placeholder: text('pasteInformation'),
      validate: (value) => (decodeJoinInformation(value) ? undefined : text('invalidInformation')),
    };
    const peer = information
      ? [...peerFields(context, information), ...assistedLinks(context, values, information)]
      : [];
    return {
      title: text('clusterJoin'),
      fields: [
        { kind: 'switch', name: 'assisted', label: text('assistedJoin'), initial: '1', column: 'wide' },
        ...(isAssisted
          ? [pasted, ...peer]
          : [...peerFields(context, undefined), ...linkEditor(context, values)]),
      ],
      notes: information ? [{ mark: 'info', text: text('dialog.reloadAfterJoin') }] : [],
      submit: information ? `Join '${information.clusterName}'` : text('join'),
    };
  },
  request: ({ host }, { hostname = '', fingerprint, password = '', ...values }) => ({
    host,
    line: commandLine(['pvecm', 'add', hostname], { ...linksOf(values), fingerprint }),
    answers: [password],
  }),
  copiedSample({ world }, values) {
    const [config] = Object.keys(world.os).flatMap((host) => corosyncConfig(world, host) ?? []);
    const links = Object.entries(linksOf(values)).map(([name, address]) => [name.slice(-1), address]);
    const clusterName = config?.clusterName ?? '…';
    const peerLinks = Object.fromEntries(links);
    return encodeJoinInformation({ ipAddress: '', fingerprint: '', clusterName, peerLinks });
  },
  recognize({ host, words, answers }, world) {
    const given = readArguments(words, 'pvecm add', { options: [...LINK_NAMES, 'fingerprint'] });
    const peer = given && peerAt(world, host, given.positional[0] ?? '');
    const links = given && offeredLinks({ world, host }, given.options);
    if (peer === undefined || !links) return undefined;
    const password = answers.find(({ to }) => /password/i.test(to))?.line ?? ROOT_PASSWORD;
    const place = { resource: DATACENTER, page: 'cluster' } satisfies Omit<Click, 'host'>;
    return [
      { ...place, host: peer, action: 'cluster.information' },
      { ...place, host, action: 'cluster.join', values: { information: COPIED, password, ...links } },
    ];
  },
};
