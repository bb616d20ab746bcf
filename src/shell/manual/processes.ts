/** Manual pages: processes, memory, logins, mounts, shells. */
import type { ManualPage } from './page.ts';

export const processPages: Readonly<Record<string, ManualPage>> = {
  ps: {
    section: 1,
    brief: 'show running processes',
    synopsis: ['[-e] [-f] [-p PID,…] [-C NAME,…] [-o COLUMN,…]', 'aux'],
    description: [
      'Without options: the processes of this terminal. Services, their workers, login shells and commands in the background are listed; processes of the kernel are not simulated.',
      'Processor time and memory come from a model of each service, not from a measurement. Exit status 1: nothing matched.',
    ],
    options: [
      ['-e, -A', 'All processes.'],
      ['-f', 'More columns.'],
      ['-p PID,…', 'These processes.'],
      ['-C NAME,…', 'Processes of this name.'],
      [
        '-o COLUMN,…',
        'pid, ppid, user, tty, stat, rss, time, comm, cmd, args; NAME= leaves the heading out.',
      ],
      ['aux', 'All processes with processor and memory share.'],
    ],
    examples: [['ps -fC corosync', 'Does corosync run, and since when?']],
    seeAlso: ['pgrep(1)', 'systemctl(1)'],
  },
  last: {
    section: 1,
    brief: 'list recent boots, crashes and logins',
    synopsis: ['[OPTION]... [reboot | USER]...'],
    description: [
      'Lists the newest entry first. A boot that ends in "crash" was not shut down: the host lost power, was reset or was fenced. journalctl -b -1 shows its last messages.',
      'Before Proxmox VE 9, only the logins of such a boot say "crash", and -x shows no shutdown between the two boots.',
    ],
    options: [
      ['-x', 'Also list shutdowns.'],
      ['-n COUNT, -COUNT', 'Only this many entries.'],
      ['-F', 'Full dates and times.'],
    ],
    examples: [['last -x reboot shutdown', 'Did the host shut down or crash?']],
    seeAlso: ['journalctl(1)', 'uptime(1)'],
  },
  pgrep: {
    section: 1,
    brief: 'find processes by name',
    synopsis: ['[OPTION]... PATTERN'],
    description: ['Prints the ids of the processes whose name matches the pattern. Exit status 1: none.'],
    options: [
      ['-a, -l', 'With the command line, or with the name.'],
      ['-f', 'Compare the whole command line.'],
      ['-x', 'The whole name must match.'],
    ],
    seeAlso: ['pkill(1)', 'ps(1)'],
  },
  pkill: {
    section: 1,
    brief: 'signal processes by name',
    synopsis: ['[-SIGNAL] [OPTION]... PATTERN'],
    description: [
      'Sends a signal, TERM if none is given, to the processes whose name matches the pattern. systemd starts some services again after KILL and after no other.',
    ],
    examples: [['pkill -9 corosync', 'A crash of corosync, as a test.']],
    seeAlso: ['pgrep(1)', 'systemctl(1)'],
  },
  free: {
    section: 1,
    brief: 'show memory',
    synopsis: ['[-b|-k|-m|-g|-h] [-t]'],
    description: [
      'Memory of the host and what its services and guests hold by their model. The read cache of ZFS counts as used, not as cache.',
    ],
    options: [
      ['-h', 'Human-readable sizes.'],
      ['-t', 'Add a line with totals.'],
    ],
  },
  lscpu: {
    section: 1,
    brief: "the host's processors",
    synopsis: [''],
    description: [
      'All simulated hosts have the same CPU; see also /proc/cpuinfo. The list of vulnerabilities is omitted.',
    ],
    seeAlso: ['nproc(1)', 'free(1)'],
  },
  top: {
    section: 1,
    brief: 'the busiest processes',
    synopsis: ['[-b] [-n ROUNDS] [-d SECONDS] [-p PID,...]'],
    description: [
      'Shows load, memory and all processes, sorted by CPU time, and refreshes every three seconds. Quit with q or Ctrl-C.',
    ],
    options: [
      ['-b', 'Batch mode, for scripts.'],
      ['-n ROUNDS', 'Exit after this many refreshes.'],
      ['-d SECONDS', 'Delay between refreshes.'],
    ],
    examples: [['top -b -n1 | head', 'What is the host doing?']],
    seeAlso: ['ps(1)', 'free(1)'],
  },
  who: {
    section: 1,
    brief: 'who is logged in',
    synopsis: ['[-H] [-q] [-b]'],
    description: ['One line for each login on this host; -b tells when it booted.'],
    seeAlso: ['w(1)'],
  },
  w: {
    section: 1,
    brief: 'who is logged in and what they do',
    synopsis: ['[-h]'],
    description: ['The line of uptime, then one line for each login.'],
    seeAlso: ['who(1)', 'uptime(1)'],
  },
  mount: {
    section: 8,
    brief: 'mount a file system, or show what is mounted',
    synopsis: ['[-t TYPE]', 'DEVICE DIRECTORY'],
    description: [
      'Mounts the device on the directory, which hides the previous contents until it is unmounted. Pools of OpenZFS mount their datasets themselves.',
      'Without arguments, lists the file systems of this host. /etc/pve is there while pmxcfs runs: a file system of its own, not a directory of the disk.',
    ],
    seeAlso: ['findmnt(8)', 'umount(8)'],
  },
  umount: {
    section: 8,
    brief: 'unmount a file system',
    synopsis: ['TARGET...'],
    description: [
      'Unmounts a file system, given its directory or device. The root file system cannot be unmounted. To unmount /etc/pve, stop pve-cluster.',
    ],
    seeAlso: ['mount(8)'],
  },
  mountpoint: {
    section: 1,
    brief: 'is a file system mounted there?',
    synopsis: ['[-q] DIRECTORY'],
    description: ['Exit status: 0 if the directory is a mount point, 32 if not.'],
    options: [['-q', 'Print nothing, for scripts.']],
    seeAlso: ['findmnt(8)'],
  },
  findmnt: {
    section: 8,
    brief: 'file systems as a table',
    synopsis: ['[-n] [-t TYPE] [TARGET|SOURCE]'],
    description: ['Exit status 1 when nothing matches. Use it to check whether /etc/pve is mounted.'],
    examples: [['findmnt /etc/pve', 'Is the cluster file system mounted?']],
    seeAlso: ['mount(8)'],
  },
  getent: {
    section: 1,
    brief: 'look up names and accounts',
    synopsis: ['hosts NAME...', 'passwd NAME...'],
    description: [
      'Resolves names as other programs do: /etc/hosts first, then the name server. Exit status 2: at least one was not found.',
    ],
    examples: [['getent hosts PMX2', 'Which address does this node use for the other?']],
  },
  bash: {
    section: 1,
    brief: 'a shell within the shell',
    synopsis: ['[-eux] [-c COMMANDS [NAME [ARGUMENT]...]]', 'FILE [ARGUMENT]...'],
    description: [
      'Runs commands in a new shell, which inherits only exported variables. Exit status: that of the last command; 127 when there is no such file.',
    ],
    seeAlso: ['sh(1)'],
  },
  sh: {
    section: 1,
    brief: 'commands from text or a file',
    synopsis: ['[-eux] [-c COMMANDS [NAME [ARGUMENT]...]]', 'FILE [ARGUMENT]...'],
    description: ['As bash.'],
    seeAlso: ['bash(1)'],
  },
};
