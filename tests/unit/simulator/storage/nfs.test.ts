import { describe, expect, it } from 'vitest';
import { answersOn } from '#course/exercise/facts/cluster.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { clusterView } from '#widgets/workbench/picture/model/cluster.ts';
import { openShell } from '../../support/shell.ts';
import { NAS_START } from './nas-start.ts';

const played = (script: string) => openShell(simulationOf(NAS_START)).play(script).simulation;

describe('guests on an NFS storage', () => {
  it.each([
    ['PMX1', '100'],
    ['PMX2', '101'],
  ])('are recovered from %s without data loss', (node, vmid) => {
    const { world } = played(`@ advance 10m\n@ fault power-off ${node}\n@ advance 5m`);
    expect(answersOn(world, 'PMX3', vmid)).toBe(true);
    expect(world.guests.lostData).toEqual({});
  });

  it('stop writing when their node fails', () => {
    const { world } = played('@ fault power-off PMX1');
    expect(Object.values(world.os.filer?.guestImages ?? {})).toMatchObject([{ client: 'PMX2' }]);
  });

  it('migrate without their disks, and keep writing', () => {
    const simulation = played(`PMX1# ha-manager remove vm:100
      @ advance 30s
      PMX1# qm migrate 100 PMX3 --online
      => migration finished successfully
      !> local disk
      @ advance 5m
      PMX3# qm stop 100; qm start 100
      @ advance 1m`);
    expect(answersOn(simulation.world, 'PMX3', '100')).toBe(true);
    expect(simulation.world.guests.lostData).toEqual({});
  });

  it.each([
    ['power-off filer', 'power-on filer'],
    ['unplug filer eno1', 'plug filer eno1'],
    ['switch-off lan', 'switch-on lan'],
  ])('hang after %s, unnoticed by HA, and continue after the repair', (fault, repair) => {
    const simulation = played(`@ fault ${fault}
      @ advance 10m
      PMX1# ha-manager status
      => service vm:100 (PMX1, started)
      PMX1# pvesm status | grep -c 'nas .*nfs .*inactive'
      => storage 'nas' is not online
      => 1`);
    const guest = () => simulation.world.guests.running.PMX1?.[100];
    const pid = guest()?.pid;
    expect(guest()?.isHanging).toBe(true);
    openShell(simulation).play(`@ fault ${repair}\n@ advance 2m`);
    expect(guest()?.pid).toBe(pid);
    expect(answersOn(simulation.world, 'PMX1', '100')).toBe(true);
    expect(simulation.world.guests.lostData).toEqual({});
  });

  it('hang only on the node that is cut off', () => {
    const { running } = played('@ fault unplug PMX1 eno1').world.guests;
    expect([running.PMX1?.[100]?.isHanging, running.PMX2?.[101]?.isHanging]).toEqual([true, undefined]);
  });

  it('neither start on nor migrate to a node that does not reach the server', () => {
    const { world } = played(`PMX3# qm create 102 --scsi0 nas:4
      PMX1# ha-manager remove vm:100
      @ advance 30s
      @ fault cut-path PMX3 filer lan
      PMX3# qm start 102
      => storage 'nas' is not online
      PMX1# qm migrate 100 PMX3 --online
      => [PMX3] storage 'nas' is not online`);
    expect(world.guests.running.PMX3 ?? {}).toEqual({});
  });
});

describe('the storage server', () => {
  it('is scanned, added and listed by pvesm', () => {
    played(`PMX3# pvesm scan nfs 192.0.2.30
      => /export/vms *
      PMX3# pvesm add nfs other --server 192.0.2.30 --export /srv
      => access denied by server
      PMX3# pvesm add nfs other --server 192.0.2.30 --export /export/vms --content images; cat /etc/pve/storage.cfg
      => path /mnt/pve/other
      PMX3# pvesm set other --server 192.0.2.31
      => can't change value of fixed parameter 'server'
      PMX3# pvesm list nas; pvesm path nas:100/vm-100-disk-0.raw
      => nas:101/vm-101-disk-0.raw
      => /mnt/pve/nas/images/100/vm-100-disk-0.raw
      PMX3# ls /mnt/pve/nas
      => not simulated
      PMX1# pvesm set nas --content images,rootdir,backup; vzdump 100 --storage nas
      => not simulated`);
  });

  it('grows and frees disks, but does not show the files of a container', () => {
    played(`PMX2# pct exec 101 -- ls /
      => not simulated
      PMX3# qm create 102 --scsi0 nas:4; qm resize 102 scsi0 +1G; qm config 102
      => size=5G
      PMX3# qm destroy 102
      PMX3# pvesm list nas
      !> vm-102`);
  });

  it('is drawn, and named as the reason why a guest hangs', () => {
    const healthy = clusterView(simulationOf(NAS_START).world, 'en');
    expect(healthy.witnesses).toMatchObject([{ label: 'Storage filer', tone: 'healthy', isStorage: true }]);
    const { witnesses, summary } = clusterView(played('@ fault power-off filer\n@ advance 1m').world, 'en');
    expect(witnesses).toMatchObject([{ tone: 'failed' }]);
    expect(summary?.text).toMatch(/hangs because its storage is not responding/);
  });
});
