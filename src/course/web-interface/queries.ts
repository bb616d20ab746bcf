/** Maps read-only commands to the pages and windows of the web interface that show the same information. */
import type texts from '#content/i18n/click-path.en.json';
import { serviceRows } from '#shell/api/node-settings.ts';
import { zfsPoolRows } from '#shell/api/zfs-pools.ts';
import type { ShellWorld } from '#shell/types.ts';
import { isForNode, storagesOf } from '#simulator/storage/config.ts';
import type { Click } from './action.ts';
import type { ParsedCommand } from './command-line.ts';
import { DATACENTER, type PageId } from './menus.ts';

type IdOf<Key> = Key extends `lacks.${infer Id}` ? Id : never;

/** Identifies information that a command prints but its page does not show. */
export type MissingInfo = IdOf<keyof typeof texts>;

export interface QueryClick {
  readonly click: Click;
  readonly lacks?: MissingInfo | undefined;
}

interface Rule {
  /** Matches the whole command. The first group is the `subject`: a guest, a storage or a row. */
  readonly command: RegExp;
  readonly resource: (host: string, subject: string) => string;
  readonly page: PageId;
  /** The button that opens the window for the subject's row. */
  readonly action?: string;
  /** The subjects whose pages or windows are opened if the command names none. */
  readonly all?: (world: ShellWorld, host: string) => readonly string[];
  readonly lacks?: MissingInfo;
}

const datacenter = () => DATACENTER;
const node = (host: string) => `node/${host}`;
const storage = (host: string, id: string) => `storage/${host}/${id}`;
const vm = (_: string, vmid: string) => `qemu/${vmid}`;
const container = (_: string, vmid: string) => `lxc/${vmid}`;

/** A node's storages. Those of the installation are left out if it has others, which the reader then asks about. */
function addedStorages(world: ShellWorld, host: string): readonly string[] {
  const ids = storagesOf(world, host).flatMap((one) => (isForNode(one, host) ? one.id : []));
  const added = ids.filter((id) => !/^local(?:-lvm|-zfs)?$/.test(id));
  return added.length > 0 ? added : ids;
}

/** The page or window for each read-only command. The first matching rule applies. */
const RULES: readonly Rule[] = [
  { command: /^(?:pveversion|uptime|free(?: -[hmg])?)$/, resource: node, page: 'summary' },
  // The real Summary page keeps its old quorum while no node joins or leaves. The HA page is current.
  { command: /^pvecm status$/, resource: datacenter, page: 'ha', lacks: 'votes' },
  { command: /^pvecm nodes$/, resource: datacenter, page: 'summary', lacks: 'qdevice' },
  { command: /^pvesh get \/cluster\/resources(?: |$)/, resource: datacenter, page: 'search' },
  { command: /^(?:qm|pct) list$/, resource: node, page: 'search' },
  {
    command: /^pvesm status(?: --?storage (\w\S*))?$/,
    resource: storage,
    page: 'summary',
    all: addedStorages,
  },
  { command: /^systemctl (?:status|is-active) ([\w-]+)$/, resource: node, page: 'system' },
  {
    command: /^journalctl(?: -[fbe])* -[fbe]*u ([\w-]+)(?: -n ?\d+| -o \S+| --?[a-tv-z][\w-]*)*$/,
    resource: node,
    page: 'system',
    action: 'service.log',
  },
  { command: /^journalctl(?: .*)? (?:-[a-z]*[ut]|--unit)/, resource: node, page: 'syslog', lacks: 'filter' },
  { command: /^journalctl(?: |$)/, resource: node, page: 'syslog' },
  { command: /^pvenode task list$/, resource: node, page: 'tasks' },

  { command: /^ha-manager (?:status|config)$/, resource: datacenter, page: 'ha' },
  { command: /^ha-manager rules (?:list|config)$/, resource: datacenter, page: 'ha-rules' },
  { command: /^ha-manager groupconfig$/, resource: datacenter, page: 'ha-groups' },
  { command: /^pvesr status$/, resource: node, page: 'replication' },
  {
    command: /^cat \/var\/log\/pve\/replicate\/(\d+-\d+)$/,
    resource: node,
    page: 'replication',
    action: 'replication.log',
  },
  { command: /^pvesr list$/, resource: datacenter, page: 'replication' },

  { command: /^qm status (\d+)$/, resource: vm, page: 'summary' },
  { command: /^qm config (\d+)$/, resource: vm, page: 'hardware' },
  { command: /^qm listsnapshot (\d+)$/, resource: vm, page: 'snapshots' },
  { command: /^pct status (\d+)$/, resource: container, page: 'summary' },
  { command: /^pct config (\d+)$/, resource: container, page: 'resources' },
  { command: /^pct listsnapshot (\d+)$/, resource: container, page: 'snapshots' },

  { command: /^(?:cat|grep .*) \/etc\/pve\/storage\.cfg$/, resource: datacenter, page: 'storage' },
  { command: /^pveam list (\w[\w.-]*)$/, resource: storage, page: 'ct-templates' },
  { command: /^lsblk .*-o (?!.*MOUNT)/, resource: node, page: 'disks' },
  { command: /^lsblk(?: |$)/, resource: node, page: 'disks', lacks: 'mounts' },
  { command: /^smartctl -[aAH] (\/dev\/\w+)$/, resource: node, page: 'disks', action: 'disk.smart' },
  {
    command: /^zpool status(?: -P)?(?: (\w[\w.:-]*))?$/,
    resource: node,
    page: 'zfs',
    action: 'zfs.detail',
    all: (world, host) => zfsPoolRows(world, host).map(({ name }) => name),
  },
  { command: /^zpool (?:status -x|list(?: -o \S+)?)(?: \w\S*)?$/, resource: node, page: 'zfs' },

  { command: /^(?:ceph (?:-s|status|health(?: detail)?)|pveceph status)$/, resource: node, page: 'ceph' },
  { command: /^ceph osd (?:tree|df(?: tree)?)$/, resource: node, page: 'osd' },
  { command: /^ceph mon (?:stat|dump)$/, resource: node, page: 'monitor' },
  { command: /^(?:ceph osd pool ls(?: detail)?|pveceph pool ls)$/, resource: node, page: 'pools' },
];

const WATCH = /^watch (?:-d |-n ?[\d.]+ )*/;

/**
 * Returns the clicks that replace a read-only command. A filtered `pvecm status` has none: it is used for the votes,
 * which no page shows.
 */
export function recognizeQuery(
  { host, words }: ParsedCommand,
  isFiltered: boolean,
  world: ShellWorld,
): QueryClick[] | undefined {
  const line = words.join(' ').replace(WATCH, '');
  const subjectOf = ({ command }: Rule) => command.exec(line)?.[1] ?? '';
  const isListed = (rule: Rule) =>
    rule.page !== 'system' || serviceRows(world, host).some(({ name }) => name === subjectOf(rule));
  const rule = RULES.find((one) => one.command.test(line) && isListed(one));
  if (!rule || (isFiltered && rule.lacks === 'votes')) return undefined;
  const { resource, page, action, lacks } = rule;
  const subject = subjectOf(rule);
  const subjects = subject === '' ? (rule.all?.(world, host) ?? []) : [subject];
  if (subjects.length === 0)
    return resource === storage
      ? undefined
      : [{ click: { host, resource: resource(host, ''), page }, lacks }];
  return subjects.map((row) => ({
    click: { host, resource: resource(host, row), page, ...(action === undefined ? {} : { row, action }) },
    lacks,
  }));
}
