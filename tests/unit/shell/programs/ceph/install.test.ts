import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const INSTALL = 'pveceph install --repository no-subscription';

describe('pveceph install', () => {
  it('takes three plain nodes to a working Ceph', () => {
    const { run, advance } = openShell('trio');
    const nodes = ['PMX1', 'PMX2', 'PMX3'];
    for (const node of nodes) {
      const { textWithPrompts: text, exitCode } = run(node, [INSTALL, 'y', '']);
      expect(text).toMatch(
        /HINT: The no-subscription[\s\S]*This will install Ceph 20\.2 Tentacle - continue \(y\/N\)\? /,
      );
      expect(text).toMatch(
        /Do you want to continue[\s\S]*ceph-tentacle[\s\S]*installed Ceph 20\.2 Tentacle successfully!/,
      );
      expect(exitCode).toBe(0);
    }
    run('PMX1', 'pveceph init --network 10.10.20.0/24');
    for (const node of nodes) {
      run(node, 'pveceph mon create');
      advance(10_000);
      run(node, 'pveceph osd create /dev/nvme0n1');
    }
    run('PMX1', 'pveceph pool create vms --add_storages');
    advance(10_000);
    expect(run('PMX2', 'ceph health').stdout).toBe('HEALTH_OK\n');
    expect(run('PMX2', 'qm create 100 --scsi0 vms:8').exitCode).toBe(0);
  });

  it('fails on the enterprise repository, and succeeds on a second try', () => {
    const { run } = openShell('trio');
    const { stderr, exitCode } = run('PMX1', ['pveceph install', 'y']);
    expect(stderr).toMatch(/no active subscription[\s\S]*401 {2}Unauthorized[\s\S]*installation \(25600\)/);
    expect(exitCode).toBe(255);
    expect(run('PMX1', 'apt update').exitCode).toBe(100);
    expect(run('PMX1', 'pveceph init').stderr).toContain('binary not installed');
    expect(run('PMX1', [`${INSTALL} --version squid`, 'y']).exitCode).toBe(0);
    expect(run('PMX1', 'apt update').exitCode).toBe(0);
  });

  it.each([
    ['squid', '19.2.3-pve2'],
    ['tentacle', '20.2.2-pve1'],
  ])('installs %s on request', (name, version) => {
    const { run } = openShell('trio');
    expect(run('PMX1', [`${INSTALL} --version ${name}`, 'y']).text).toContain(`/ceph-${name} `);
    expect(run('PMX1', 'apt policy ceph-mon').stdout).toContain(
      `Installed: ${version}\n  Candidate: ${version}`,
    );
  });

  it('installs nothing when either question is declined', () => {
    const { run, world } = openShell('trio');
    expect(run('PMX1', [INSTALL, '']).stderr).toContain('Aborting installation as requested');
    expect(run('PMX1', [INSTALL, 'y', 'n']).stderr).toContain('apt failed during ceph installation (256)');
    expect(world.os.PMX1?.packages['ceph-mon']).toBeUndefined();
  });

  it('distinguishes an invalid option from one that is not simulated', () => {
    const { run } = openShell('trio');
    expect(run('PMX1', 'pveceph install --repository free').stderr).toContain('enumeration');
    expect(run('PMX1', 'pveceph install --repository manual').stderr).toContain('not simulated');
  });
});
