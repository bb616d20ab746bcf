/** Edit and Apply Configuration on a node's Network page. Edit changes only an existing address. */
import { networkRows } from '#shell/api/node-settings.ts';
import { type Action, type Context, confirmation } from '../../action.ts';
import { commandLine } from '../../command-line.ts';
import { cidrField } from '../guests/create-ct.ts';

const FILE = '/etc/network/interfaces';
/** The script that Edit sends, and a plain replacement of one address with another. */
const SCRIPT = /^\/\^iface (\S+) .*\|address (\S+)\|$|^s\/([\d.]+)(?:\\b)?\/([\d.]+)\/$/;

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
      const [, name, cidr, old, address] = SCRIPT.exec(script) ?? [];
      const row = networkRows(world, host).find((one) => (old ? one.address === old : one.iface === name));
      const values = { cidr: cidr ?? `${address}/${row?.netmask}` };
      return row ? [{ ...placeOn(host), row: String(row.iface), action: 'network.edit', values }] : [];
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
