/** Failures reach the journal and the task list. */
import { describe, expect, it } from 'vitest';
import { simulationOf } from '#course/start/simulation.ts';
import { journalOf } from '#simulator/journal.ts';
import { NAS_START } from '../../simulator/storage/nas-start.ts';
import { openShell } from '../../support/shell.ts';

const NO_POOL = 'PMX1# zpool create fast nvme0n1; pvesm add zfspool guests --pool fast';
const RECENT = "@ advance 2m\nPMX2# journalctl -u pvestatd -p warning --since '-30s'";

describe('pvestatd', () => {
  it.each([
    'PMX2# zpool create fast nvme0n1',
    'PMX1# pvesm set guests --nodes PMX1',
    'PMX1# pvesm set guests --disable 1',
    'PMX2# systemctl stop pvestatd',
  ])('warns of a missing pool until %s', (repair) => {
    const warning = "=> could not activate storage 'guests'";
    openShell('pair').play(
      NO_POOL,
      RECENT,
      warning,
      repair,
      RECENT,
      '=> No entries',
      'PMX2# journalctl',
      warning,
    );
  });

  it('warns of a missing mount', () => {
    openShell('pair').play(
      'PMX1# zpool create fast nvme0n1; pvesm add dir files --path /fast --is_mountpoint 1',
      RECENT,
      "=> unable to activate storage 'files'",
    );
  });

  it('warns while an NFS server is off', () => {
    openShell(simulationOf(NAS_START)).play(
      '@ fault power-off filer',
      RECENT,
      "=> storage 'nas' is not online",
      '@ fault power-on filer\n@ advance 3m',
      RECENT,
      '=> No entries',
    );
  });

  it('warns while Ceph has no quorum', () => {
    openShell('trio-ceph').play(
      '@ fault power-off PMX1\n@ fault power-off PMX3',
      RECENT,
      '=> got timeout',
      '@ fault power-on PMX1\n@ advance 5m',
      RECENT,
      '=> No entries',
    );
  });

  it('is silent about a pool that it can import', () => {
    openShell('pair').play(
      NO_POOL,
      'PMX1# zpool export fast\n@ advance 1m\nPMX1# journalctl -u pvestatd\n!> zfs error',
    );
  });

  it('is silent while its node is off, and warns again after the boot', () => {
    const simulation = openShell('pair').play(NO_POOL, '@ advance 1m\n@ fault power-off PMX2');
    const before = journalOf(simulation.world, 'PMX2');
    expect(journalOf(simulation.play('@ advance 5m').world, 'PMX2')).toEqual(before);
    simulation.play('@ fault power-on PMX2\n@ advance 5m\nPMX2# journalctl -b -n 3\n=> could not activate');
  });

  it('can be followed', () => {
    const simulation = openShell('pair').play(
      NO_POOL,
      'PMX2# journalctl -f -n 0 -g activate > /tmp/log &\n@ advance 65s',
    );
    expect(simulation.world.os.PMX2?.files['/tmp/log']?.content.match(/could not/g)).toHaveLength(6);
  });

  it('logs the same however time is stepped', () => {
    const journal = (steps: string) => journalOf(openShell('pair').play(NO_POOL, steps).world, 'PMX2');
    expect(journal('@ advance 7s\n'.repeat(10))).toEqual(journal('@ advance 70s'));
  });

  it('keeps the journal bounded, with the lines of other units', () => {
    const simulation = openShell('pair').play(NO_POOL, '@ advance 3h');
    const before = journalOf(simulation.world, 'PMX2');
    const after = journalOf(simulation.play('@ advance 20h').world, 'PMX2');
    expect(after.map(({ unit }) => unit)).toEqual(before.map(({ unit }) => unit));
    expect(after.filter(({ text }) => text.includes('not shown'))).toHaveLength(1);
  });
});

it('vzdump fails for each guest without quorum, and says so in the journal', () => {
  openShell('pair').play(`PMX1# qm create 300; qm create 301
    @ fault power-off PMX2
    @ advance 1m
    PMX1# vzdump --all
    => Backup job finished with errors
    PMX1# journalctl -t vzdump -p err
    => ERROR: Backup of VM 300 failed - unable to open file
    => ERROR: Backup of VM 301 failed - unable to open file
    => job errors`);
});
