import { describe, expect, it } from 'vitest';
import { terminalOf } from '../pvecm-terminal.ts';

const INSTALL = 'pveceph install --repository no-subscription';

describe('pveceph install', () => {
  it('takes three plain nodes to a working Ceph', () => {
    const { type, wait } = terminalOf('trio');
    const nodes = ['PMX1', 'PMX2', 'PMX3'];
    for (const node of nodes) {
      const { text, exit } = type(node, INSTALL, 'y', '');
      expect(text).toMatch(
        /HINT: The no-subscription[\s\S]*This will install Ceph 20\.2 Tentacle - continue \(y\/N\)\? /,
      );
      expect(text).toMatch(
        /Do you want to continue[\s\S]*ceph-tentacle[\s\S]*installed Ceph 20\.2 Tentacle successfully!/,
      );
      expect(exit).toBe(0);
    }
    type('PMX1', 'pveceph init --network 10.10.20.0/24');
    for (const node of nodes) {
      type(node, 'pveceph mon create');
      wait(10_000);
      type(node, 'pveceph osd create /dev/nvme0n1');
    }
    type('PMX1', 'pveceph pool create vms --add_storages');
    wait(10_000);
    expect(type('PMX2', 'ceph health').stdout).toBe('HEALTH_OK\n');
    expect(type('PMX2', 'qm create 100 --scsi0 vms:8').exit).toBe(0);
  });

  it('fails on the enterprise repository, and succeeds on a second try', () => {
    const { type } = terminalOf('trio');
    const { stderr, exit } = type('PMX1', 'pveceph install', 'y');
    expect(stderr).toMatch(/no active subscription[\s\S]*401 {2}Unauthorized[\s\S]*installation \(25600\)/);
    expect(exit).toBe(255);
    expect(type('PMX1', 'apt update').exit).toBe(100);
    expect(type('PMX1', 'pveceph init').stderr).toContain('binary not installed');
    expect(type('PMX1', `${INSTALL} --version squid`, 'y').exit).toBe(0);
    expect(type('PMX1', 'apt update').exit).toBe(0);
  });

  it.each([
    ['squid', '19.2.3-pve2'],
    ['tentacle', '20.2.2-pve1'],
  ])('installs %s on request', (name, version) => {
    const { type } = terminalOf('trio');
    expect(type('PMX1', `${INSTALL} --version ${name}`, 'y').text).toContain(`/ceph-${name} `);
    expect(type('PMX1', 'apt policy ceph-mon').stdout).toContain(
      `Installed: ${version}\n  Candidate: ${version}`,
    );
  });

  it('installs nothing when either question is declined', () => {
    const { type, world } = terminalOf('trio');
    expect(type('PMX1', INSTALL, '').stderr).toContain('Aborting installation as requested');
    expect(type('PMX1', INSTALL, 'y', 'n').stderr).toContain('apt failed during ceph installation (256)');
    expect(world.os.PMX1?.packages['ceph-mon']).toBeUndefined();
  });

  it('distinguishes an invalid option from one that is not simulated', () => {
    const { type } = terminalOf('trio');
    expect(type('PMX1', 'pveceph install --repository free').stderr).toContain('enumeration');
    expect(type('PMX1', 'pveceph install --repository manual').stderr).toContain('not simulated');
  });
});
