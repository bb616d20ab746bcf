/** Edit and Apply Configuration on a node's Network page. Edit changes only an existing address. */
import { networkRows } from '#shell/api/node-settings.ts';
import { type Action, type Context, confirmation } from '../../action.ts';
import { commandLine } from '../../command-line.ts';
import { cidrField } from '../guests/create-ct.ts';

const FILE = '/etc/network/interfaces';
/** The sed script that Edit sends: `/^iface vmbr0 /,/address/s|address .*|address 192.0.2.21/24|`. */
const SET_CIDR = /^\/\^iface (\S+) .*\|address (\S+)\|$/;
/** A sed script that replaces one address with another: `s/10.10.20.12\b/10.10.20.22/`. */
const REPLACE_ADDRESS = /^s\/([\d.]+)(?:\\b)?\/([\d.]+)\/$/;

/** Returns the interface that a sed script changes, if the node has it, and its new address with the prefix length. */
function editBy(script: string, rows: ReturnType<typeof networkRows>) {
  const [, name, cidr] = SET_CIDR.exec(script) ?? [];
  if (cidr) return { row: rows.find(({ iface }) => iface === name), cidr };
  const [, oldAddress, newAddress] = REPLACE_ADDRESS.exec(script) ?? [];
  const row = oldAddress ? rows.find(({ address }) => address === oldAddress) : undefined;
  return { row, cidr: `${newAddress}/${row?.netmask}` };
}

const cidrOf = (at: Context) => networkRows(at.world, at.node).find(({ iface }) => iface === at.row)?.cidr;
const placeOn = (host: string) => ({ host, resource: `node/${host}`, page: 'network' }) as const;

export const editInterface: Action = {
  id: 'network.edit',
  label: 'edit',
  isEnabled: (context) => cidrOf(context) !== undefined,
  form: (context) => ({
    title: `${context.text('edit')}: ${context.row}`,
    fields: [{ ...cidrField(context, 'cidr'), initial: String(cidrOf(context)), isRequired: true }],
    submit: context.text('ok'),
  }),
  request: ({ node, row }, { cidr }) => ({
    host: node,
    line: commandLine(['sed', '-i', `/^iface ${row} /,/address/s|address .*|address ${cidr}|`, FILE]),
  }),
  recognize({ host, words }, world) {
    if (words[0] !== 'sed' || words[1] !== '-i' || words.at(-1) !== FILE) return undefined;
    const scripts = words.slice(2, -1).filter((word) => word !== '-e');
    const clicks = scripts.flatMap((script) => {
      const { row, cidr } = editBy(script, networkRows(world, host));
      return row
        ? [{ ...placeOn(host), row: String(row.iface), action: 'network.edit', values: { cidr } }]
        : [];
    });
    return clicks.length === scripts.length ? clicks : undefined;
  },
};

export const applyNetwork: Action = {
  id: 'network.apply',
  label: 'network.apply',
  form: (context) => confirmation(context, context.text('network.confirm')),
  request: ({ node }) => ({ host: node, line: 'ifreload -a', task: { type: 'srvreload', id: 'networking' } }),
  recognize: ({ host, words }) =>
    words.join(' ') === 'ifreload -a' ? [{ ...placeOn(host), action: 'network.apply' }] : undefined,
};
