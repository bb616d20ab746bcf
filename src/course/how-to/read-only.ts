/** Tells the commands that a guide may run before its probes from those that change something. */
import { statementsOf } from '../web-interface/statements.ts';

/** Pings each address that it reads. */
const PING_EACH = / \| xargs -n 1 ping -c \d+$/;
const FILTERS = ['grep', 'head', 'tail', 'wc', 'sort', 'uniq', 'cut'];

const READ_ONLY = [
  /^(cat|ls|grep|head|tail|wc|diff|df|du|free|lsblk|findmnt|readlink|sha256sum|ping|uptime|last|pveversion|journalctl)\b/,
  /^(qm|pct) (status|config|list|listsnapshot|pending)\b/,
  /^(pvecm (status|nodes)|pvesr (list|status)|pvesm (status|list|path|extractconfig)|pvesh get)\b/,
  /^(pvenode task (list|log)|ha-manager (status|config|groupconfig|rules (list|config)))\b/,
  /^(zpool (status|list|get|history|add -n)|zfs (list|get|destroy -nv?))\b/,
  /^(corosync-(cfgtool -[sn]|quorumtool -s|qdevice-tool -s|qnetd-tool -[sl]|cmapctl -g))\b/,
  /^(systemctl (status|is-active|is-enabled)|proxmox-boot-tool status|sgdisk -p|smartctl -H|ceph (-s|health)|dpkg -l)\b/,
  /^awk (?!.*(?:>|system|getline))/,
  /^corosync -t$/,
  /^ip (-\S+ )*(a|addr|address|link|route)( show\b|$)/,
];

/** False for any command that is not listed, and for redirections, loops and substitutions. */
export function isReadOnly(line: string): boolean {
  return statementsOf(line.replace(PING_EACH, '')).every(
    ({ source, commands, filters }) =>
      commands?.every((words) => READ_ONLY.some((pattern) => pattern.test(words.join(' ')))) &&
      filters.every((filter) => FILTERS.includes(filter)) &&
      !/\|.*\s>/.test(source),
  );
}
