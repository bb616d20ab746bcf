/** Manual pages: package management, `watch`, `man` and `help`. */
import type { ManualPage } from './page.ts';

const YES = ['-y', 'Answer yes to every prompt.'] as const;

export const packagePages: Readonly<Record<string, ManualPage>> = {
  apt: {
    section: 8,
    brief: 'install and remove packages',
    synopsis: [
      'update',
      'install NAME...',
      'reinstall NAME...',
      'remove NAME...',
      'list [--installed] [NAME]',
      'policy NAME',
    ],
    description: [
      '"apt update" downloads the package lists from the repositories that are configured in /etc/apt. "apt install" installs packages with their dependencies, and "apt remove" removes packages. apt asks for confirmation before it removes a package or installs one that you did not name.',
      '"apt list" lists packages. "apt policy" shows the installed and the available versions of a package.',
      'The exit status is 0 on success, 1 if you answered no, and 100 after an error such as an unknown package.',
    ],
    options: [
      YES,
      ['-s', 'Show what would be done, and change nothing.'],
      ['--purge', 'Also delete the configuration of removed packages.'],
    ],
    examples: [
      [
        'apt install corosync-qdevice',
        'Install the QDevice client. Do this on every node before you set up a QDevice.',
      ],
    ],
    seeAlso: ['apt-get(8)', 'dpkg(1)'],
  },
  'apt-get': {
    section: 8,
    brief: 'install and remove packages, for scripts',
    synopsis: ['update', 'install NAME...', 'remove NAME...'],
    description: [
      'Installs and removes packages like apt. Prefer apt-get in scripts, because its options and output stay the same between versions.',
    ],
    options: [YES],
    seeAlso: ['apt(8)'],
  },
  dpkg: {
    section: 1,
    brief: 'show installed packages',
    synopsis: ['-l [PATTERN]...', '-s NAME...'],
    description: ['Queries the database of installed packages. To install or remove a package, use apt.'],
    options: [
      [
        '-l [PATTERN]...',
        'List packages with their versions. A line that starts with "ii" is an installed package.',
      ],
      ['-s NAME...', 'Show the status and version of the named packages.'],
    ],
    examples: [["dpkg -l 'corosync*'", 'List the Corosync packages on this host.']],
    seeAlso: ['apt(8)'],
  },
  watch: {
    section: 1,
    brief: 'run a command repeatedly',
    synopsis: ['[OPTION]... COMMAND'],
    description: ['Runs COMMAND every two seconds and shows its latest output, until you press Ctrl-C.'],
    options: [
      ['-n SECONDS', 'Run the command at this interval.'],
      ['-t', 'Omit the heading.'],
      ['-g', 'Exit when the output changes.'],
      ['-e', 'Stop when the command fails.'],
    ],
    examples: [['watch -n1 pvecm status', 'Show the votes and the quorum state, updated every second.']],
  },
  man: {
    section: 1,
    brief: 'show a manual page',
    synopsis: ['[-P PAGER] [SECTION] NAME', '-k WORD', '-f NAME...'],
    description: [
      'Shows the manual page of a command. In a long page, press Space for the next screen, / to search and q to quit.',
      'The pages in the simulator were written for this course and cover only the most important options. The pages on a real host are more detailed.',
    ],
    options: [
      ['-k WORD', 'List the pages whose name or summary contains WORD.'],
      ['-f NAME...', 'Print the one-line summary of each page.'],
      [
        '-P PAGER',
        'Show the page with this program instead of less. "-P cat" prints the whole page at once.',
      ],
    ],
    seeAlso: ['help(1)'],
  },
  help: {
    section: 1,
    brief: 'list the available commands',
    synopsis: ['[--all | NAME]'],
    description: [
      'Lists the commands that the course uses, by topic. The list is in the language in which you read the course. On a real host, help describes the built-in commands of the shell instead.',
    ],
    options: [
      ['--all', 'List every program on this host with a one-line summary.'],
      ['NAME', 'Show the summary of one program.'],
    ],
    seeAlso: ['man(1)'],
  },
};
