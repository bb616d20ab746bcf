/** `pvenode config`. */

import { formatNodeConfig, readNodeConfig } from '#simulator/pmxcfs/node-config.ts';
import { MAC } from '#simulator/settings/guest-devices.ts';
import { propertyString, REQUIRED_TEXT, TEXT } from '#simulator/settings/schemas.ts';
import { splitList } from '#simulator/settings/values.ts';
import {
  type CommandDeclaration,
  deleteOption,
  enumValidator,
  type OptionDeclaration,
  optionNames,
  type Parameters,
} from '../../pve-cli/declaration.ts';
import { catchPveError, failParameter } from '../../pve-cli/errors.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { writeNodeConfig } from './node-config.ts';

const API_MODULE = 'PVE::API2::NodeConfig';
const WAKE_ON_LAN = propertyString(
  { mac: { ...MAC, isRequired: true }, 'bind-interface': TEXT, 'broadcast-address': TEXT },
  'mac',
);

const SETTINGS: readonly OptionDeclaration[] = [
  {
    name: 'acme',
    ...propertyString({ account: TEXT, domains: TEXT }),
    description:
      "ACME account and domains for this node's certificate, such as account=default,domains=pve.example.com.",
  },
  {
    name: 'acmedomain[n]',
    ...propertyString({ domain: REQUIRED_TEXT, alias: TEXT, plugin: TEXT }, 'domain'),
    highestNumber: 5,
    description:
      "A domain for this node's certificate, as DOMAIN,plugin=NAME. The ACME plugin proves that you own the domain.",
  },
  {
    since: '8',
    name: 'ballooning-target',
    type: 'integer',
    minimum: 0,
    maximum: 100,
    description:
      'RAM usage of the node, in percent, above which ballooning reclaims memory from VMs. The simulator only stores it.',
  },
  {
    name: 'description',
    type: 'string',
    maxLength: 65_536,
    description: 'Free-text notes about the node, shown in the web interface.',
  },
  {
    name: 'startall-onboot-delay',
    type: 'integer',
    minimum: 0,
    maximum: 300,
    description: 'Seconds to wait after booting before starting the guests that have onboot set.',
  },
  {
    name: 'wakeonlan',
    ...WAKE_ON_LAN,
    valueText:
      '[mac=]<MAC address> [,bind-interface=<bind interface>] [,broadcast-address=<IPv4 broadcast address>]',
    description: 'MAC address that other nodes use to wake this node with Wake-on-LAN.',
  },
];
const NAMES = SETTINGS.flatMap(optionNames);

function show(process: Process, { text: { property } }: Parameters): number {
  const config = readNodeConfig(process.ctx.world, process.host);
  const shown = Object.entries(config).filter(([name]) => property === undefined || name === property);
  process.out(formatNodeConfig(Object.fromEntries(shown)));
  return 0;
}

function set(process: Process, { text: { delete: unset = '', ...settings } }: Parameters): number {
  const gone = splitList(unset);
  const both = gone.find((name) => settings[name] !== undefined);
  if (both !== undefined) failParameter(both, 'unable to delete and set together');
  const kept = Object.entries(readNodeConfig(process.ctx.world, process.host)).filter(
    ([name]) => !gone.includes(name),
  );
  writeNodeConfig(process, { ...Object.fromEntries(kept), ...settings });
  return 0;
}

export const configCommands: readonly CommandDeclaration[] = [
  {
    words: ['config', 'get'],
    implementedBy: API_MODULE,
    arguments: [],
    options: [
      {
        name: 'property',
        type: 'string',
        refuse: enumValidator(NAMES),
        candidates: () => NAMES,
        description: 'Show only this setting.',
      },
    ],
    description: 'Show the settings of this node.',
    run: (process, parameters) => syncProgram(() => show(process, parameters)),
  },
  {
    words: ['config', 'set'],
    implementedBy: API_MODULE,
    arguments: [],
    options: [...SETTINGS, deleteOption],
    description: 'Change the settings of this node.',
    run: (process, parameters) => catchPveError(process, () => syncProgram(() => set(process, parameters))),
  },
];
