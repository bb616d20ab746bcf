/** What the guides on a failed disk and a full pool rely on, as OpenZFS 2.4 behaves. */
import { describe, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const POOL = 'PMX1# zpool create depot mirror sda sdb; zfs create depot/mail';

it('a faulted disk returns with zpool clear, but not with zpool online or a scrub', () => {
  openShell('pair').play(
    POOL,
    `PMX1# dd if=/dev/urandom of=/depot/mail/box bs=1M count=700; zpool sync
    @ fault disk-errors PMX1 sda 100 100
    PMX1# zpool scrub -w depot
    @ advance 1m
    @ fault disk-errors PMX1 sda 0 0
    PMX1# zpool online depot sda; echo "exit $?"
    => warning: device 'sda' onlined, but remains in faulted state
    => use 'zpool clear' to restore a faulted device
    => exit 0
    PMX1# zpool scrub -w depot; zpool status depot
    => state: DEGRADED
    => too many errors
    PMX1# zpool clear depot sda; zpool wait -t resilver depot; zpool status depot
    => state: ONLINE
    !> FAULTED`,
  );
});

it('du -x stays on the file system of each operand, and lists a file once', () => {
  openShell('pair').play(
    POOL,
    `PMX1# touch /depot/own /depot/mail/box; du -ax /depot
    => /depot/own
    !> /depot/mail
    !> not simulated
    PMX1# cd /depot; du -ax . mail
    => mail/box
    !> ./mail
    PMX1# echo "lines $(du -a /depot /depot/mail | grep -c box)"
    => lines 1`,
  );
});

it('data in two snapshots counts for neither, but for their range and for the last one left', () => {
  openShell('pair').play(
    POOL,
    `PMX1# dd if=/dev/urandom of=/depot/mail/box bs=1M count=300
    PMX1# zfs snapshot depot/mail@may; zfs snapshot depot/mail@june
    PMX1# rm /depot/mail/box; zfs snapshot depot/mail@july; zpool sync
    PMX1# zfs list -H -o usedsnap depot/mail
    => 300M
    PMX1# zfs list -H -t snapshot -o used depot/mail
    !> M
    PMX1# zfs destroy -nv depot/mail@may; zfs destroy -nv depot/mail@june%july
    !> 300M
    PMX1# zfs destroy -nv depot/mail@may%june
    => would reclaim 300M
    !> july
    PMX1# zfs destroy depot/mail@may; zfs list -H -o used depot/mail@june
    => 300M`,
  );
});

describe('on a full pool', () => {
  const FULL = `PMX1# dd if=/dev/urandom of=/depot/mail/log bs=1G count=3
    PMX1# zfs create -o reservation=850G depot/spare
    @ fill-pool PMX1 depot`;

  it('a reservation is not in USEDREFRESERV, and only its own property releases it', () => {
    openShell('pair').play(
      POOL,
      FULL,
      `PMX1# zfs list -H -o usedrefreserv,reservation depot/spare
      => 0B\t850G
      PMX1# zfs set refreservation=none depot/spare; zfs list -H -o avail depot
      => 0B
      PMX1# zfs set reservation=none depot/spare; zfs list -H -o avail depot
      => 850G`,
    );
  });

  it('truncate reports a failure although it empties the file', () => {
    openShell('pair').play(
      POOL,
      FULL,
      `PMX1# truncate -c -s 0 /depot/mail/log; echo "exit $?"
      => truncate: failed to truncate '/depot/mail/log' at 0 bytes: No space left on device
      => exit 1
      PMX1# stat -c 'size %s' /depot/mail/log
      => size 0
      PMX1# zpool sync; df -h /depot/mail
      => 3.0G
      PMX1# truncate -c -s 0 /depot/runaway.log; echo "exit $?"
      => exit 0`,
    );
  });

  it('dd can still replace a file with a smaller one', () => {
    openShell('pair').play(
      POOL,
      FULL,
      `PMX1# dd if=/dev/urandom of=/depot/mail/log bs=1M count=4; echo "exit $?"
      => exit 0`,
    );
  });
});
