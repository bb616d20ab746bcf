import { describe, it } from 'vitest';
import { openShell } from '../../support/shell.ts';

describe('a file that is not simulated', () => {
  it.each([
    ['cd /var/lib/pve-cluster; rm -f *.db', 'config.db'],
    ['rm -r /var/lib/pve-cluster/', 'config.db'],
    ['mv /var/lib/pve-cluster /root/old', 'config.db'],
    ['find /var/lib/pve-cluster -type f -delete', 'config.db'],
    ["find /var -name '*.db' -path '*pve*' -exec rm {} +", 'config.db'],
    ['for f in /etc/vz*; do :; done', '/etc/vzdump.conf'],
  ])('is noted by %s', (line, name) => {
    openShell('pair').play(`PMX1# ${line}\n=> ${name}: \n=> not simulated`);
  });

  it.each([
    'rm -f /var/lib/pve-cluster/*.old /root/*',
    "rm -f '/var/lib/pve-cluster/*'",
    "find /var/lib -name '*.old' -delete",
    'find /var/lib -maxdepth 1 -name config.db -delete',
    'mkdir /tmp/a; mv /tmp/a /tmp/b; rm -r /tmp/b',
  ])('is out of reach of %s', (line) => {
    openShell('pair').play(`PMX1# ${line}\n!> not simulated`);
  });
});
