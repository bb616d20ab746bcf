/** The commands whose pasted output affects the verdict about a cluster, and the topic that each covers. */
import type { Topic } from '../topics.ts';

export interface KnownCommand {
  /** Identifies the output. Commands with the same id print the same information, so one can replace another. */
  readonly id: string;
  readonly topic: Topic;
  /** Matches the forms of the command that print its complete, unfiltered output. */
  readonly whole: RegExp;
  /** Matches the command with any arguments. */
  readonly any: RegExp;
  /** The formats that its output can have, as a pattern. */
  readonly formats: RegExp;
  /**
   * When the command's output marks its topic as read. `always`: any output that is understood, even empty.
   * `ifEmpty`: only empty output; otherwise its reader decides. `never`: it must print something, or covers only part
   * of the topic.
   */
  readonly shows: 'always' | 'ifEmpty' | 'never';
  /** Matches a message that reports an empty result, such as "no pools available". */
  readonly none?: RegExp;
}

const NO_FILE = /: No such file or directory$|: Datei oder Verzeichnis nicht gefunden$/;
const NO_CLUSTER = /corosync\.conf' does not exist - is this node part of a cluster/;
const NO_ZFS =
  /^no pools available$|zpool.?: (?:command not found|not found|No such file or directory|Kommando nicht gefunden)|^The ZFS modules (?:are not |cannot be auto-)loaded|^Try running '.*modprobe zfs'/;

function file(path: string, topic: Topic, shows: KnownCommand['shows'], id: string = topic): KnownCommand {
  const name = path.split('/').at(-1) ?? path;
  const pattern = `(?:/etc/pve/)?(?:${path}|${name})`.replaceAll('.', '\\.');
  return {
    id,
    topic,
    shows,
    whole: new RegExp(`^(?:(?:cat|less|more) )?${pattern}$`),
    any: new RegExp(`^(?:cat|less|more|e?grep|head|tail|sed|awk) (?:.* )?${pattern}(?: \\|.*)?$`),
    formats: new RegExp(`^${name.replace('vzdump.cron', '(?:vzdump.cron|jobs.cfg)')}$`),
    none: NO_FILE,
  };
}

function program(
  command: string,
  topic: Topic,
  shows: KnownCommand['shows'],
  { options = '', formats = command, id = topic as string, none = undefined as RegExp | undefined } = {},
): KnownCommand {
  return {
    id,
    topic,
    shows,
    none,
    whole: new RegExp(`^(?:${command})${options && `(?: (?:${options}))*`}$`),
    any: new RegExp(`^(?:${command})(?: |$)`),
    formats: new RegExp(`^(?:${formats})`),
  };
}

const COMMANDS: readonly KnownCommand[] = [
  file('corosync.conf', 'corosync', 'ifEmpty'),
  file('storage.cfg', 'storages', 'always'),
  file('replication.cfg', 'replication', 'always'),
  file('jobs.cfg', 'backups', 'always'),
  file('vzdump.cron', 'backups', 'never', 'vzdump.cron'),
  file('ha/resources.cfg', 'haResources', 'always'),
  file('ha/rules.cfg', 'haRules', 'never', 'rules.cfg'),
  file('ha/groups.cfg', 'haRules', 'never', 'groups.cfg'),
  program('pvecm status', 'quorum', 'never', { formats: 'pvecm|corosync-quorumtool', none: NO_CLUSTER }),
  program('ha-manager status', 'haStatus', 'never', { options: '--?v(?:erbose)?(?:[ =]1)?' }),
  program('ha-manager config', 'haResources', 'always', { formats: 'resources.cfg' }),
  program('ha-manager groupconfig', 'haRules', 'never', { formats: 'groups.cfg', id: 'groups.cfg' }),
  program('pvesr list', 'replication', 'always', { formats: 'pvesr' }),
  program('pvesr status', 'replicationStatus', 'always'),
  program('qm list', 'guests', 'never', { options: '--full(?: 1)?', id: 'qm list' }),
  program('pct list', 'guests', 'never', { id: 'pct list' }),
  program('zpool status', 'pools', 'always', { options: '-[vPLpsti]+', none: NO_ZFS }),
  program('zpool list', 'poolUsage', 'always', { options: '-[vPLpH]+', none: NO_ZFS }),
  program('free', 'memory', 'never', { options: '-[bkmghtw]+' }),
  program('cat /etc/network/interfaces', 'network', 'never', { formats: '.*interfaces' }),
  program('(?:pve)?ceph (?:status|-s)', 'ceph', 'never', { formats: '.*ceph', id: 'ceph status' }),
  ...['ceph osd tree', 'ceph osd pool ls detail', 'ceph osd crush rule dump'].map((command) =>
    program(command, 'ceph', 'never', { formats: '.*ceph', id: command }),
  ),
];

/**
 * Strips the parts of a command that do not change its output: `sudo`, `ssh` to a node, a comment or a stderr
 * redirection.
 */
export function plainCommand(command: string): string {
  return command
    .replace(/ #.*| 2> ?(?:&1|\/dev\/null)/g, '')
    .replace(/^ssh (?:-[oilpeFJ] [^\s-]\S* |-\S+ )*[^\s-]\S* (?:-- )?(["']?)(.*)\1$/, '$2')
    .replace(/^(?:sudo |(?:LC_ALL|LANG)=\S* )+/, '')
    .replace(/^\/(?:usr\/)?s?bin\//, '')
    .replace(/ ?\| ?(?:cat|less|more)$/, '');
}

export function knownCommand(plain: string): KnownCommand | undefined {
  return COMMANDS.find(({ whole, any }) => whole.test(plain) || any.test(plain));
}
