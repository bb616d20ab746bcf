/**
 * Determines why a command has no equivalent in the web interface. The explanations are `reason.<id>` in
 * `content/i18n/click-path.*.json`.
 */
import type texts from '#content/i18n/click-path.en.json';
import type { ShellWorld } from '#shell/types.ts';
import type { Statement } from './statements.ts';

type IdOf<Key> = Key extends `reason.${infer Id}` ? Id : never;
export type ShellReason = IdOf<keyof typeof texts>;

type Rule = readonly [command: RegExp, reason: ShellReason];

/** Rules that apply on every host. */
const EVERYWHERE: readonly Rule[] = [
  [/^explain\b/, 'explain'],
  [/^pvecm qdevice\b|^apt(-get)? install .*corosync-q(device|netd)\b/, 'qdevice'],
];

/** Rules for Proxmox VE nodes. The first match applies. */
const ON_NODES: readonly Rule[] = [
  [/^(for|while|until|if)\b/, 'script'],
  [/^man\b/, 'manual'],
  [/^pvecm (expected|e)\b/, 'expected'],
  [/^pvecm delnode\b/, 'remove-node'],
  [/^ha-manager crm-command node-maintenance\b/, 'ha-maintenance'],
  [/^pvesr delete .*--(force|keep)/, 'forced-job'],
  [/^ifreload\b|^(sed|nano) .*\/etc\/network\/interfaces$/, 'network'],
  [/^(pvecm (status|nodes)|corosync-(quorumtool|qdevice-tool))\b/, 'votes'],
  [/^corosync-cfgtool\b/, 'links'],
  [/^(ping\b|ssh .* true$)/, 'ping'],
  [/^ip\b/, 'interfaces'],
  [/^(vzdump|qmrestore|pct restore|pvesm list .*--content backup)\b/, 'backup'],
  [/^pvecm updatecerts\b/, 'keys'],
  [/^(killall )?pmxcfs\b/, 'local-mode'],
  [/^(timedatectl|chronyc)\b/, 'time'],
  [/^(apt(-get)? (update|(full-|dist-)?upgrade)|dpkg -l|(zfs|zpool) version|pveversion -+v)/, 'updates'],
  [/^(apt|apt-get|dpkg)\b/, 'packages'],
  [/^systemctl\b/, 'services'],
  [/^pct (exec|enter)\b/, 'container'],
  [/^zpool create .* \/(?!dev\/)/, 'file-pool'],
  [/^zpool (add|attach|detach|replace|remove|online|offline|split)\b/, 'pool-devices'],
  [/^zpool (scrub|clear|trim|resilver|sync|wait|import|export|upgrade)\b/, 'pool-upkeep'],
  [/^zpool status .*-\w*v/, 'damaged-files'],
  [/^zpool (get|set|events|history|iostat|list)\b/, 'pool-properties'],
  [/^zfs (send|recv|receive)\b/, 'send'],
  [/^zfs (snapshot|rollback|diff|hold|release|destroy .*@|list .*-t snap)/, 'snapshots'],
  [/^zfs rewrite\b/, 'files'],
  [/^zfs\b/, 'datasets'],
  [/\/(sys\/module|proc\/spl|etc\/modprobe\.d)\/|^arc_?(summary|stat)\b/, 'arc'],
  [/^(qm|pct) unlock\b|^qm delsnapshot .*--force/, 'locks'],
  [/^pvenode task list\b/, 'task-filter'],
  [/^smartctl\b/, 'smart'],
  [/^proxmox-boot-tool\b/, 'boot-loader'],
  [/^(sgdisk|mkfs\.\w+|mount|umount)\b/, 'partitions'],
  [
    /^(awk|cat|cd|cmp|corosync -t|cp|dd|df|diff|du|echo|grep|head|ls|mkdir|mv|nano|rm|scp|sed|sha256sum|sync|tail|touch|truncate|wc|yes)\b/,
    'files',
  ],
];

/** Returns the reason why a statement must be typed in the Shell. `host` is the host that executes it. */
export function shellReason({ source, commands }: Statement, host: string, world: ShellWorld): ShellReason {
  const line = commands?.[0]?.join(' ') ?? source;
  const reasonIn = (rules: readonly Rule[]) => rules.find(([command]) => command.test(line))?.[1];
  const isNode = world.os[host]?.pveVersion !== undefined;
  return reasonIn(EVERYWHERE) ?? (isNode ? reasonIn(ON_NODES) : 'no-interface') ?? 'unknown';
}
