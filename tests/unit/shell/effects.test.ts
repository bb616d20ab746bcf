/** A command either has its effect, or fails as not simulated and changes nothing. */
import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../support/shell.ts';

function prepared(): Shell {
  const on = openShell('pair');
  on.run('PMX1', [
    'zpool create tank mirror sda sdb; zfs create tank/d; zfs create -V 1G tank/v; zfs snapshot tank/d@s',
    'zpool create spare sdc; zpool export spare; mkfs.ext4 /dev/sdd; qm create 100',
    'mkdir -p one/sub two; echo a > a; echo b > b; head -c 1M /dev/nvme2n1 > table',
    'truncate -s 1G vdev; zpool create file /root/vdev; zpool export file',
  ]);
  return on;
}

describe('a command whose effect the simulator lacks', () => {
  const on = prepared();
  const LOOK =
    'ls -lR /root; lsblk -f; zfs get -H mounted,mountpoint; zpool get cachefile; mount; lvs; dpkg -l; pgrep -l .';

  it.each([
    'dd if=/dev/nvme2n1 of=/dev/sdd bs=1M',
    'dd if=/dev/zvol/tank/v of=/dev/sdd bs=1M',
    'dd if=/dev/nvme2n1 of=/dev/zvol/tank/v bs=1M count=1',
    'dd if=table of=/dev/sdd',
    'dd if=/dev/nvme2n1 bs=1M count=1 | dd of=/dev/sdd',
    'cp /dev/nvme2n1 /dev/sdd',
    'cat table > /dev/sdd',
    'echo other > /proc/sys/kernel/hostname',
    'chmod -R 700 one',
    'cp -u a b',
    'mv -i a b',
    'ln -f a b',
    'ln -sr a one/link',
    'rm -I a b',
    'rmdir -p one/sub',
    'touch -d 2020-01-01 a',
    'truncate -s %4K a',
    'mount -o noexec /dev/sdd /mnt',
    'mount -t xfs /dev/sdd /mnt',
    'systemctl kill -s STOP pvestatd',
    'systemctl kill -s HUP pveproxy',
    'kill -9 $$',
    'kill -USR1 $(pgrep -x cron)',
    'timedatectl set-local-rtc 1',
    'zpool set cachefile=/root/cache tank',
    'zpool import -c /root/cache spare',
    'zpool import -Fn spare',
    'zpool import -t spare other',
    'zpool import -o ro spare',
    'zfs mount -o ro -a',
    'zfs unmount -u tank/d',
    'zfs set -u mountpoint=/mnt tank/d',
    'cp vdev copy',
    'dd if=vdev of=copy bs=1M',
    'lvextend -L +1G pve/root',
    'apt remove -y chrony',
    'pvesh delete /nodes/PMX1/storage/local/content/local:iso/debian.iso',
  ])('fails and changes nothing: %s', (line) => {
    const look = () => on.run('PMX1', LOOK).text.replace(/^\d+ (?:bash|pgrep)\n/gm, '');
    const before = look();
    const { text, exitCode } = on.run('PMX1', line);
    expect(text).toContain('not simulated');
    expect(exitCode).not.toBe(0);
    expect(look()).toBe(before);
  });
});

describe('the effect of a command', () => {
  const on = prepared();

  it.each([
    ['cachefile', 'none', '/etc/zfs/zpool.cache', '-\tdefault'],
    ['cachefile', 'none', '', '-\tdefault'],
    ['autotrim', 'on', 'off', 'off\tdefault'],
    ['failmode', 'continue', 'wait', 'wait\tdefault'],
    ['ashift', '12', '0', '0\tdefault'],
    ['bootfs', 'tank/d', '', '-\tdefault'],
    ['version', '5000', '5000', '-\tdefault'],
    ['dedup_table_quota', 'none', '1G', '1G\tlocal'],
    ['dedup_table_quota', '1G', 'auto', 'auto\tdefault'],
    ['compatibility', 'legacy', 'off', 'off\tlocal'],
  ])('shows in the pool property %s after "%s" and then "%s"', (name, first, second, shown) => {
    on.run('PMX1', `zpool set ${name}=${first} tank; zpool set ${name}=${second} tank`);
    expect(on.run('PMX1', `zpool get -Ho value,source ${name} tank`).text).toBe(`${shown}\n`);
  });

  it.each([
    ['zpool set cachefile=/etc/zfs/zpool.cache tank', 'cat /etc/zfs/zpool.cache', /^tank /],
    ['zpool set a:b=c tank; zpool set a:b= tank', 'zpool get all tank | grep -c a:b', /^0/],
    ['zfs set snapshot_limit=none tank/d', 'zfs get -H snapshot_limit tank/d', /\tnone\tlocal/],
    ['zfs set a:b=c tank/d@s; zfs inherit a:b tank/d@s', 'zfs get -H a:b tank/d@s', /\t-\t-/],
    ['zfs set atime=off setuid=off tank/d', 'findmnt /tank/d', / rw,nosuid,noatime,xattr/],
    ['zfs set readonly=on tank/v', 'dd if=/dev/zero of=/dev/zvol/tank/v count=1', /Read-only file system/],
    ['cd /tank', 'zfs unmount -a; echo $?; zfs mount; cd', /'\/tank': .* busy\n1\ntank +\/tank\n$/],
    ['chmod 600 a; cp -p a c', 'stat -c %a c', /^600/],
    ['chmod 700 one; cp -a one three', 'stat -c %a three', /^700/],
    ['mkdir -p -m 700 x/y', 'stat -c %a x/y', /^700/],
    ['ln -sfn one link; ln -sfn two link', 'readlink link', /^two/],
    ['timedatectl set-ntp false', 'systemctl is-enabled chrony', /^disabled/],
    ['qm set 100 --vmgenid 1', 'qm config 100', /^vmgenid: [\da-f-]{36}$/m],
    ['mv vdev two/moved', 'zpool import -d /root/two file; zpool status file', /two\/moved +ONLINE/],
    ['zpool create -t brief lasting sde; zpool export brief', 'zpool import', /pool: lasting/],
    ['zpool import lasting', 'zfs list -Ho mountpoint lasting', /^\/lasting/],
    [
      'zfs create lasting/a; zpool set bootfs=lasting/a lasting; zfs rename lasting/a lasting/b',
      'zpool get -H bootfs lasting',
      /\tlasting\/b\t/,
    ],
    ['zpool export lasting; zpool import lasting other', 'zpool get -H bootfs other', /\tother\/b\t/],
    ['zfs destroy other/b', 'zpool get -H bootfs other', /\t-\tdefault/],
    [
      'vgcreate vg /dev/sdf; lvcreate -n lv -L 10G vg; mkfs.ext4 /dev/vg/lv; lvextend -L +5G vg/lv',
      'mount /dev/vg/lv /mnt; df -h /mnt',
      /vg-lv +9\.8G/,
    ],
    [
      'pvesm add zfspool tank --pool tank; pct create 200 $(pveam list local | grep -o "local:[^ ]*") --rootfs tank:2',
      'pct set 200 --hostname web; pct start 200; pct exec 200 -- cat /etc/hostname /etc/hosts',
      /^web\n.*127\.0\.1\.1 web\n/s,
    ],
    [
      'pct set 200 --net0 name=eth0,bridge=vmbr0,ip=10.0.0.6/24; pct reboot 200',
      'pct exec 200 -- cat /etc/network/interfaces',
      /address 10\.0\.0\.6/,
    ],
    [
      'pct stop 200; pct clone 200 201 --hostname twin; pct start 201',
      'pct exec 201 -- cat /etc/hostname /etc/hosts',
      /^twin\n.*127\.0\.1\.1 twin\n/s,
    ],
  ])('shows after %s', (line, look, shown) => {
    expect(on.run('PMX1', line).exitCode).toBe(0);
    expect(on.run('PMX1', look).text).toMatch(shown);
  });
});

it.each(['qm stop 100', 'pvenode stopall --timeout 5'])(
  '`%s` acts itself after `disarm-ha ignore`',
  (line) => {
    const on = openShell('pair');
    on.run(
      'PMX1',
      'qm create 100; ha-manager add vm:100; sleep 60; ha-manager crm-command disarm-ha ignore; sleep 60',
    );
    expect(on.run('PMX1', 'qm status 100').text).toBe('status: running\n');
    expect(on.run('PMX1', `${line}; qm status 100`).text).toMatch(/status: stopped\n$/);
  },
);

it.each([
  ['disable pve-ha-lrm pve-ha-crm', 'pve-ha-crm watchdog-mux', 'inactive inactive'],
  ['disable pve-ha-crm', 'pve-ha-crm watchdog-mux', 'active active'],
  ['disable corosync pveproxy cron', 'corosync pveproxy cron', 'active active inactive'],
  ['mask pveproxy', 'pveproxy spiceproxy', 'inactive active'],
])('a boot after `systemctl %s` starts what enabled units want', (change, units, states) => {
  const on = openShell('pair');
  on.run('PMX1', `systemctl ${change}; reboot`);
  on.advance(300_000);
  on.open('PMX1');
  expect(on.run('PMX1', `systemctl is-active ${units} | xargs`).text).toBe(`${states}\n`);
});
