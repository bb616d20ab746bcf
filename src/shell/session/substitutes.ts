/** Suggests alternatives to commands that are not simulated, and to those of Windows. */
import { isListed } from '../not-simulated.ts';
import { findProgram } from './lookup.ts';
import type { Shell } from './shell.ts';

/**
 * Maps a command to suggest to the space-separated programs that it can replace. `program:word` stands for an
 * unsimulated option or operand of a simulated program.
 */
export const SUBSTITUTES: Readonly<Record<string, string>> = {
  nano: 'vi vim vim.tiny nvim emacs mcedit pico notepad edit',
  less: 'view pager',
  ping: 'traceroute tracepath mtr arping ping4 tracert pathping test-connection',
  'nc -zv HOST PORT': 'netcat ncat telnet nmap nc:without*',
  'getent hosts NAME': 'dig host nslookup',
  'ip address': 'ifconfig ipconfig netsh',
  'ip route': 'route',
  'ip neighbour': 'arp',
  'ip link': 'bridge brctl getmac',
  'ip -s -s link': 'nstat ethtool:-S ethtool:--statistics',
  'ss -tulpn': 'netstat ss:with*',
  timedatectl: 'chronyc hwclock ntpq w32tm',
  top: 'htop atop vmstat taskmgr',
  'ps aux': 'pstree tasklist get-process',
  pgrep: 'pidof',
  sgdisk: 'cfdisk cgdisk gdisk parted sfdisk',
  lsblk: 'lsscsi diskpart get-disk',
  'zpool iostat': 'iostat',
  'grep -F': 'fgrep',
  'grep -r': 'rgrep',
  awk: 'gawk mawk',
  scp: 'rsync sftp',
  last: 'lastlog wtmpdb',
  'journalctl -kf': 'dmesg:-w dmesg:-W dmesg:--follow*',
  'dmesg -T': 'dmesg:-H dmesg:--human',
  'man -k WORD': 'apropos',
  'man -f NAME': 'whatis',
  'man zpool': 'man:zpool*',
  'man zfs': 'man:zfs-* man:zfsprops man:zfsconcepts',
  'dpkg -l': 'dpkg-query',
  'pveversion -v': 'pvereport ver winver systeminfo',
  arc_summary: 'zarcsummary',
  arcstat: 'zarcstat',
  pvs: 'pvscan',
  vgs: 'vgscan',
  lvs: 'lvscan',
  clear: 'cls',
  ls: 'dir vdir get-childitem',
  cp: 'copy xcopy robocopy',
  mv: 'move ren',
  rm: 'del erase',
  mkdir: 'md',
  grep: 'findstr',
  systemctl: 'sc get-service',
  journalctl: 'eventvwr',
};

/** Returns the note `Use "…" instead` for an unsimulated program or option, or '' if no substitute is installed. */
export function substituteNote(shell: Shell, program: string, word?: string): string {
  const name = word === undefined ? program.toLowerCase() : `${program}:${word}`;
  const substitute = Object.keys(SUBSTITUTES).find((line) => isListed(SUBSTITUTES[line] ?? '', name));
  if (substitute === undefined || !findProgram(shell, substitute.replace(/ .*/, ''))) return '';
  return {
    de: `Quorate: Verwenden Sie stattdessen „${substitute}“.\n`,
    en: `Quorate: Use "${substitute}" instead.\n`,
  }[shell.session.readerLang];
}
