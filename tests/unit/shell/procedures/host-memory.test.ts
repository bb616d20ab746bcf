import { describe, it } from 'vitest';
import { startSimulation } from '#shell/simulation.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { openShell } from '../../support/shell.ts';
import { MIGRATE, START } from './setup.ts';

const REFUSAL = "=> cannot set up guest memory 'pc.ram': Cannot allocate memory";

describe('host memory', () => {
  it('must hold a starting VM, counting swap', () => {
    openShell('pair').play(`PMX1# qm create 100 --memory 131072; qm start 100; qm status 100
      ${REFUSAL}
      => status: stopped
      PMX1# qm set 100 --memory 20480; qm start 100; qm status 100
      => status: running`);
    openShell('pair-zfs-root').play('PMX1# qm create 100 --memory 20480; qm start 100', REFUSAL);
  });

  it('keeps a VM from migrating or failing over to a smaller node', () => {
    const spec = presets['pair-qdevice'];
    const hosts = spec.hosts.map((host) => (host.name === 'PMX1' ? { ...host, memoryBytes: 2 ** 36 } : host));
    openShell(startSimulation({ ...spec, hosts })).play(
      'PMX1# qm create 100 --memory 32768',
      START,
      MIGRATE,
      REFUSAL,
      `PMX1# qm status 100; ha-manager add vm:100
      => status: running
      @ advance 1m
      @ fault power-off PMX1
      @ advance 6m
      PMX2# ha-manager status; journalctl -u pve-ha-lrm | cat
      => vm:100 (PMX2, error)
      => start failed: QEMU exited with code 1
      PMX2# cat /var/log/pve/tasks/*/*qmstart*`,
      REFUSAL,
    );
  });

  it('overflows into swap, and then the largest VM is killed', () => {
    openShell('pair').play(`PMX1# qm create 100 --memory 23000 --start; qm create 101 --memory 20000 --start
      @ advance 1m
      PMX1# free -g | tr -s ' '
      => Swap: 7 2 5
      PMX1# qm create 102 --memory 20000 --start
      @ advance 1m
      PMX1# dmesg; echo $(qm status 100; qm status 101; qm status 102)
      => Out of memory: Killed process
      => status: stopped status: running status: running`);
  });
});
