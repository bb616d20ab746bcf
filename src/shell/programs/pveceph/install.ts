/** `pveceph install`: configures a Ceph repository and installs the packages from it. The nodes have no subscription. */

import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { writeFile } from '../../files.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { type CommandDeclaration, enumValidator } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { aptChange } from '../apt/apt-change.ts';
import type { AptStyle } from '../apt/apt-style.ts';
import { aptUpdate } from '../apt/apt-update.ts';
import { CEPH_RELEASES } from '../apt/package-catalogue.ts';
import type { Values } from './preconditions.ts';

const [, DEFAULT_RELEASE] = CEPH_RELEASES;
const SOURCES = '/etc/apt/sources.list.d/ceph.sources';
const APT_GET: AptStyle = { name: 'apt-get', error: 'E:', isClassic: true };

const NOTICES: Readonly<Record<string, string>> = {
  enterprise: 'WARN: Enterprise repository selected, but no active subscription!\n',
  'no-subscription':
    'HINT: The no-subscription repository is not the best choice for production setups.\n' +
    'Proxmox recommends using the enterprise repository with a valid subscription.',
  test: 'WARN: The test repository should only be used for test setups or after consulting the official Proxmox support!\n',
};

function sourcesOf(repository: string, release: string): string {
  const server =
    repository === 'enterprise' ? 'https://enterprise.proxmox.com' : 'http://download.proxmox.com';
  return `Types: deb
URIs: ${server}/debian/ceph-${release}
Suites: trixie
Components: ${repository}
Signed-By: /usr/share/keyrings/proxmox-archive-keyring.gpg
`;
}

function* install(process: Process, { repository = 'enterprise', version }: Values): ProgramRun {
  const { ctx, host, out, err } = process;
  if (!isPveAtLeast(ctx.world.os[host], '9')) throw new NotSimulated('install before Proxmox VE 9');
  const release = CEPH_RELEASES.find(({ name }) => name === version) ?? DEFAULT_RELEASE;
  const notice = NOTICES[repository];
  if (notice === undefined) throw new NotSimulated(`install --repository ${repository}`);
  err(`\n${notice}\n`);
  if (process.isTty && version === undefined) {
    const answer = yield* process.ask(`This will install Ceph ${release.title} - continue (y/N)? `);
    if (!/^\s*y(?:es)?\s*$/i.test(answer ?? '')) fail('Aborting installation as requested');
  }
  if (!writeFile(process, SOURCES, sourcesOf(repository, release.name)).ok)
    fail(`unable to write '${SOURCES}'`);
  out('update available package list\n');
  yield* aptUpdate({ ...process, out: () => undefined }, APT_GET);
  out('start installation\n');
  const exitCode = yield* aptChange(process, APT_GET, 'install', ['ceph', 'ceph-mds'], {
    isPurge: false,
    isReinstall: false,
    reporter: process,
    isYes: false,
    isSimulated: false,
  });
  // Perl prints the wait status, whose upper byte is the exit code.
  if (exitCode !== 0) fail(`apt failed during ceph installation (${exitCode * 256})`);
  out(`\ninstalled Ceph ${release.title} successfully!\n\nreloading API to load new Ceph RADOS library...\n`);
  return 0;
}

export const installCommand: CommandDeclaration = {
  words: ['install'],
  implementedBy: 'PVE::CLI::pveceph',
  arguments: [],
  options: [
    {
      name: 'allow-experimental',
      type: 'boolean',
      description: 'Allow a Ceph release that is still a preview.',
    },
    {
      name: 'repository',
      since: '8',
      type: 'string',
      refuse: enumValidator(['enterprise', 'no-subscription', 'test', 'manual']),
      description: 'Package repository to install from. The default, enterprise, needs a subscription.',
    },
    { ...unsimulatedOption('test-repository'), until: '8' },
    {
      name: 'version',
      type: 'string',
      refuse: enumValidator(CEPH_RELEASES.map(({ name }) => name)),
      description: `Ceph release to install. The default is ${DEFAULT_RELEASE.name}.`,
    },
  ],
  description: 'Install the Ceph packages on this node.',
  run: (process, { text }) => catchPveError(process, () => install(process, text)),
};
