/** The Create CT wizard. Converts its values to `pct create` and back. */

import { CONTAINER_CARD } from '#simulator/settings/guest-devices.ts';
import { CONTAINER_OPTIONS } from '#simulator/settings/guest-options.ts';
import { storageOf } from '#simulator/storage/volume-id.ts';
import { type Action, type Context, isAtLeast } from '../../action.ts';
import { commandLine } from '../../command-line.ts';
import type { Field, Values } from '../../form.ts';
import { DATACENTER } from '../../menus.ts';
import { flagOption, readGuestCommand } from './guest.ts';
import {
  bridgeChoice,
  choice,
  diskStorageChoice,
  fileOptions,
  labelledOptions,
  numberField,
  onRight,
  storageChoice,
  toggle,
  unsimulatedField,
} from './selectors.ts';
import {
  identityFields,
  mergeValues,
  nameField,
  poolField,
  propertyText,
  readKnownProperties,
  readNewDisk,
  sizeField,
  wizardForm,
} from './wizard.ts';

/** Options that have a field of the same name. */
const PLAIN = ['hostname', 'pool', 'password', 'cores', 'memory', 'swap', 'searchdomain', 'nameserver'];
const PASSWORD_MINIMUM = 5;
/** The password that a click path enters if the command has none, because the wizard requires one. */
const EXAMPLE_PASSWORD = 'example';
const ADDRESS = String.raw`(?:(?:25[0-5]|2[0-4]\d|1?\d?\d)\.){3}(?:25[0-5]|2[0-4]\d|1?\d?\d)`;

function generalTab(context: Context, { unprivileged, password = '' }: Values): Field[] {
  const { text } = context;
  const isPrivileged = unprivileged === '0';
  const secret = { kind: 'secret', initial: '', isRequired: true } as const;
  const addToHa: Field = { ...toggle('ha-managed', text('addToHa')), isNotSimulated: true };
  return [
    ...identityFields(context, 'CT'),
    nameField(context, 'hostname', text('hostname')),
    toggle('unprivileged', text('unprivileged'), true),
    { ...toggle('nesting', text('nesting'), !isPrivileged), isDisabled: isPrivileged },
    ...(isAtLeast(context, '9.1') ? [addToHa] : []),
    ...onRight(
      poolField(context),
      {
        ...secret,
        name: 'password',
        label: text('password'),
        validate: ({ length }) =>
          length < PASSWORD_MINIMUM ? text('tooShort', { minimum: PASSWORD_MINIMUM }) : undefined,
      },
      {
        ...secret,
        name: 'confirmpw',
        label: text('confirmPassword'),
        validate: (value) => (value === password ? undefined : 'Passwords do not match!'),
      },
      unsimulatedField('ssh-public-keys', text('sshPublicKey')),
    ),
  ];
}

function templateTab(context: Context, { tmplstorage }: Values): Field[] {
  const storages = storageChoice(context, 'tmplstorage', 'vztmpl');
  const templates = fileOptions(context, tmplstorage ?? storages.initial, 'vztmpl');
  return [storages, { ...choice('ostemplate', context.text('template'), templates), initial: '' }];
}

function patternField(name: string, label: string, pattern: string, problem: string): Field {
  const validate = (value: string) => (new RegExp(`^${pattern}$`).test(value) ? undefined : problem);
  return { kind: 'text', name, label, initial: '', validate };
}

export function cidrField({ text }: Context, name: string): Field {
  const pattern = String.raw`${ADDRESS}/(?:[89]|[12]\d|3[0-2])`;
  return patternField(name, 'IPv4/CIDR', pattern, `${text('example')}: 192.168.1.1/24`);
}

function networkTab(context: Context, { ipv4mode }: Values): Field[] {
  const { text } = context;
  const modes = labelledOptions({ static: text('static'), dhcp: 'DHCP' });
  const addresses = [
    cidrField(context, 'ip'),
    patternField('gw', `${text('gateway')} (IPv4)`, ADDRESS, `${text('example')}: 192.168.1.1`),
  ];
  return [
    {
      ...patternField('name', text('name'), String.raw`[\w.-]+`, `${text('example')}: eth0`),
      initial: 'eth0',
      isRequired: true,
    },
    unsimulatedField('hwaddr', text('macAddress'), 'auto'),
    bridgeChoice(context),
    unsimulatedField('tag', text('vlanTag'), text('noVlan')),
    toggle('firewall', text('page.firewall'), true),
    ...onRight(
      { kind: 'radio', name: 'ipv4mode', label: 'IPv4', initial: 'static', options: modes },
      ...addresses.map((field) => ({ ...field, isDisabled: ipv4mode === 'dhcp' })),
      unsimulatedField('ip6', 'IPv6/CIDR'),
    ),
  ];
}

function dnsTab({ text }: Context): Field[] {
  const field = { kind: 'text', initial: '', placeholder: text('useHostSettings') } as const;
  return [
    { ...field, name: 'searchdomain', label: text('dnsDomain') },
    { ...field, name: 'nameserver', label: text('dnsServers') },
  ];
}

function settingsOf(values: Values): Values {
  const { unprivileged = '', nesting, storage, disksize, name, bridge, firewall, ipv4mode, ip, gw } = values;
  return {
    ...Object.fromEntries(PLAIN.map((option) => [option, values[option] ?? ''])),
    unprivileged,
    features: unprivileged === '1' ? `nesting=${nesting}` : '',
    rootfs: `${storage}:${disksize}`,
    net0: propertyText(`name=${name}`, { bridge, firewall, ip: ipv4mode === 'dhcp' ? ipv4mode : ip, gw }),
    start: flagOption(values.start),
  };
}

function readNetwork(net0: string): Values | undefined {
  const card = readKnownProperties(CONTAINER_CARD, net0, ['name', 'bridge', 'firewall', 'ip', 'gw']);
  if (card?.ip !== 'dhcp') return card;
  const { ip: ipv4mode, gw, ...rest } = card;
  return gw === undefined ? { ...rest, ipv4mode } : undefined;
}

export const createCt: Action = {
  id: 'guest.create-ct',
  label: 'createCt',
  showsTask: true,
  form(context, values) {
    const { text } = context;
    const { nodename = context.node, vmid = '', ostemplate = '' } = values;
    const nodeContext = { ...context, node: nodename };
    const memory = [
      numberField('memory', `${text('memory')} (MiB)`, '512', 16),
      numberField('swap', `${text('swap')} (MiB)`, '512', 0),
    ];
    return wizardForm(
      context,
      text('lxcContainer'),
      [
        [text('general'), generalTab(context, values)],
        [text('template'), templateTab(nodeContext, values)],
        [
          text('page.disks'),
          [diskStorageChoice(nodeContext, 'rootdir', values.storage), sizeField(nodeContext, '8')],
        ],
        ['CPU', [numberField('cores', text('cores'), '1', 1, 8192)]],
        [text('memory'), memory],
        [text('page.network'), networkTab(nodeContext, values)],
        [text('page.dns'), dnsTab(nodeContext)],
      ],
      { ...settingsOf(values), nodename, vmid, ostemplate },
    );
  },
  request: (context, values) => ({
    host: values.nodename ?? context.node,
    line: commandLine(['pct', 'create', values.vmid ?? '', values.ostemplate ?? ''], settingsOf(values)),
  }),
  recognize(command) {
    const given = readGuestCommand(command, 'create', {
      operands: 1,
      options: [...PLAIN, 'features', 'rootfs', 'net0'],
      switches: ['unprivileged', 'start'],
    });
    if (given?.kind.type !== 'lxc') return undefined;
    const { features = '', rootfs = '', net0, password = EXAMPLE_PASSWORD, ...plain } = given.options;
    const [ostemplate = ''] = given.operands;
    const values = mergeValues(
      { vmid: given.vmid, password, confirmpw: password, tmplstorage: storageOf(ostemplate), ostemplate },
      plain,
      readKnownProperties(
        CONTAINER_OPTIONS.features,
        features,
        plain.unprivileged === '0' ? [] : ['nesting'],
      ),
      readNewDisk(rootfs, []),
      // The wizard cannot leave out the network card.
      net0 === undefined ? undefined : readNetwork(net0),
    );
    return values && [{ host: command.host, resource: DATACENTER, action: 'guest.create-ct', values }];
  },
};
