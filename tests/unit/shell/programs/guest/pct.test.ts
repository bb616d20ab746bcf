import { describe, expect, it } from 'vitest';
import { containerLab } from './container-lab.ts';

/** Recorded output of `pct help`. In the recording, lines without options end with a space. */
const USAGE = `USAGE: pct <COMMAND> [ARGS] [OPTIONS]

       pct clone <vmid> <newid> [OPTIONS]
       pct create <vmid> <ostemplate> [OPTIONS]
       pct destroy <vmid> [OPTIONS]
       pct list
       pct migrate <vmid> <target> [OPTIONS]
       pct move-volume <vmid> <volume> [<storage>] [<target-vmid>] [<target-volume>] [OPTIONS]
       pct pending <vmid>
       pct resize <vmid> <disk> <size> [OPTIONS]
       pct restore <vmid> <ostemplate> [OPTIONS]
       pct template <vmid>

       pct config <vmid> [OPTIONS]
       pct set <vmid> [OPTIONS]

       pct delsnapshot <vmid> <snapname> [OPTIONS]
       pct listsnapshot <vmid>
       pct rollback <vmid> <snapname> [OPTIONS]
       pct snapshot <vmid> <snapname> [OPTIONS]

       pct reboot <vmid> [OPTIONS]
       pct resume <vmid>
       pct shutdown <vmid> [OPTIONS]
       pct start <vmid> [OPTIONS]
       pct stop <vmid> [OPTIONS]
       pct suspend <vmid>

       pct console <vmid> [OPTIONS]
       pct cpusets
       pct df <vmid>
       pct enter <vmid> [OPTIONS]
       pct exec <vmid> [<extra-args>] [OPTIONS]
       pct fsck <vmid> [OPTIONS]
       pct fstrim <vmid> [OPTIONS]
       pct mount <vmid>
       pct pull <vmid> <path> <destination> [OPTIONS]
       pct push <vmid> <file> <destination> [OPTIONS]
       pct remote-migrate <vmid> [<target-vmid>] <target-endpoint> --target-bridge <string> --target-storage <string> [OPTIONS]
       pct rescan [OPTIONS]
       pct status <vmid> [OPTIONS]
       pct unlock <vmid>
       pct unmount <vmid>

       pct help [<extra-args>] [OPTIONS]
`;

describe('pct', () => {
  it('lists its commands as recorded', () => {
    expect(containerLab().run('PMX1', 'pct help').text.replace(/ +$/gm, '')).toBe(USAGE);
  });

  it("leaves nothing behind when creating one of a container's volumes fails", () => {
    const lab = containerLab();
    const left = 'ls /etc/pve/lxc; zfs list -Ho name -r tank';
    expect(lab.create('--mp0 vmdata:2,mp=/srv --mp1 other:2,mp=/data --unused0 vmdata:x')).toBe(
      "ignoring 'unused0', cannot create/restore with unused volume\n" +
        "unable to create CT 101 - storage 'other' does not exist\n",
    );
    expect(lab.run('PMX1', left).text).toBe('tank\n');
    expect(
      lab.run(
        'PMX1',
        'pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --rootfs vmdata:0.1',
      ).text,
    ).toContain('unable to create CT 101 - ');
    expect(lab.run('PMX1', left).text).toBe('tank\n');
    lab.run(
      'PMX1',
      'timeout 1 pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --rootfs vmdata:8',
    ).text;
    expect(lab.run('PMX1', left).text).toBe('tank\n');
    lab.create();
    lab.run('PMX1', 'pct set 101 --mp0 vmdata:2,mp=/srv --mp1 other:2,mp=/data').text;
    expect(lab.run('PMX1', left).text).toBe('101.conf\ntank\ntank/subvol-101-disk-0\n');
  });

  it('creates a container from a template, in a dataset of the storage', () => {
    const lab = containerLab();
    const net = '--net0 name=eth0,bridge=vmbr0,firewall=1,ip=192.168.1.50/24,gw=192.168.1.1';
    const made = lab.create(`--hostname dns1 --cores 1 --features nesting=1 --unprivileged 1 ${net}`);
    expect(made.replace(/SHA256:\S{43}/g, 'SHA256:…')).toBe(
      `extracting archive '/var/lib/vz/template/cache/debian-13-standard_13.1-2_amd64.tar.zst'
Total bytes read: 552642560 (528MiB, 200MiB/s)
Detected container architecture: amd64
${['ecdsa', 'ed25519', 'rsa']
  .map(
    (type) =>
      `Creating SSH host key 'ssh_host_${type}_key' - this may take some time ...\ndone: SHA256:… root@dns1\n`,
  )
  .join('')}`,
    );
    expect(lab.run('PMX1', 'pct config 101').text.replace(/BC(:[0-9A-F]{2}){5}/, 'MAC')).toBe(`arch: amd64
cores: 1
features: nesting=1
hostname: dns1
memory: 512
net0: name=eth0,bridge=vmbr0,firewall=1,gw=192.168.1.1,hwaddr=MAC,ip=192.168.1.50/24,type=veth
ostype: debian
rootfs: vmdata:subvol-101-disk-0,size=8G
swap: 512
unprivileged: 1
`);
    expect(lab.run('PMX1', 'cat /tank/subvol-101-disk-0/etc/hostname').text).toBe('dns1\n');
    expect(lab.run('PMX1', 'zfs get -Ho value refquota tank/subvol-101-disk-0').text).toBe('8G\n');
  });

  it('lists the containers of its node as recorded', () => {
    const lab = containerLab();
    expect(lab.run('PMX1', 'pct list').text).toBe('');
    lab.create('--hostname dns1 --start 1', 200);
    lab.create('--hostname log1', 201);
    expect(lab.run('PMX1', 'pct list').text).toBe(
      `VMID       Status     Lock         Name${' '.repeat(16)}
200        running                 dns1${' '.repeat(16)}
201        stopped                 log1${' '.repeat(16)}
`,
    );
    expect(lab.run('PMX2', 'pct list').text).toBe('');
  });

  it('prints the error messages of the real pct', () => {
    const lab = containerLab();
    lab.create('--start 1');
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    expect(outputOf('pct start 101')).toBe('CT 101 already running\n');
    expect(lab.create()).toBe("unable to create CT 101 - CT 101 already exists on node 'PMX1'\n");
    expect(outputOf('pct destroy 101')).toBe('unable to destroy CT 101 - container is running\n');
    expect(outputOf('pct status 999')).toBe("Configuration file 'nodes/PMX1/lxc/999.conf' does not exist\n");
    outputOf('pct stop 101; sed -i "1i lock: migrate" /etc/pve/lxc/101.conf');
    expect(outputOf('pct stop 101')).toBe('CT 101 not running\n');
    expect(outputOf('pct start 101')).toBe('CT is locked (migrate)\n');
    expect(outputOf('pct unlock 101; pct start 101; pct status 101')).toBe('status: running\n');
    expect(outputOf('pct cpusets')).toBe('pct cpusets: not simulated yet\n');
    expect(outputOf('pct set 101 --dev0 /dev/ttyS0')).toBe(
      '400 Parameter verification failed.\ndev0: not simulated yet\npct set <vmid> [OPTIONS]\n',
    );
  });

  it('leaves nothing behind when it cannot make a container', () => {
    const lab = containerLab();
    const create = 'pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --rootfs';
    expect(lab.run('PMX1', `${create} vmdata:0.25`).text).toBe(
      'unable to create CT 101 - No space left on device\n',
    );
    expect(lab.run('PMX1', `${create} nowhere:8`).text).toContain("storage 'nowhere' does not exist");
    expect(lab.run('PMX1', 'pct create 101 local:vztmpl/none.tar.zst --rootfs vmdata:8').text).toBe(
      "unable to create CT 101 - volume 'local:vztmpl/none.tar.zst' does not exist\n",
    );
    expect(lab.run('PMX1', 'pct list; zfs list -Ho name -r tank').text).toBe('tank\n');
  });

  it('changes settings, resizes the disk, and destroys the container', () => {
    const lab = containerLab();
    lab.create('--hostname dns1 --tags old');
    lab.run('PMX1', 'pct set 101 --memory 1024 --delete tags; pct resize 101 rootfs +4G').text;
    const config = lab.run('PMX1', 'pct config 101').text;
    expect(config).toContain('memory: 1024\n');
    expect(config).not.toContain('tags');
    expect(config).toContain('size=12G\n');
    expect(lab.run('PMX1', 'pct df 101').text).toMatch(
      /^rootfs vmdata:subvol-101-disk-0 12\.0G 52\d\.\dM 11\.5G {2}0\.0 \/$/m,
    );
    expect(lab.run('PMX1', 'pct resize 101 rootfs 8G').text).toBe('unable to shrink disk size\n');
    expect(lab.run('PMX1', 'pct destroy 101; pct list; zfs list -Ho name -r tank').text).toBe('tank\n');
  });

  it('clones a running container only from a snapshot', () => {
    const lab = containerLab();
    lab.create('--hostname dns1 --start 1 --net0 name=eth0,bridge=vmbr0');
    expect(lab.run('PMX1', 'pct clone 101 102').text).toBe(
      'Cannot do full clones on a running container without snapshots\n',
    );
    lab.run(
      'PMX1',
      'pct exec 101 -- touch /root/before; pct snapshot 101 now; pct exec 101 -- touch /root/after',
    ).text;
    expect(lab.run('PMX1', 'pct clone 101 102 --hostname dns2 --snapname now').text).toBe(
      'create full clone of mountpoint rootfs (vmdata:subvol-101-disk-0)\n',
    );
    lab.run('PMX1', 'pct start 102').text;
    expect(lab.run('PMX1', 'pct exec 102 -- ls /root').text).toMatch(/^before\n/);
    expect(lab.run('PMX1', 'pct exec 102 -- hostname').text).toBe('dns2\n');
    const macs = lab.run('PMX1', 'grep -ho "hwaddr=[^,]*" /etc/pve/lxc/*.conf').text.trim().split('\n');
    expect(new Set(macs).size).toBe(2);
  });

  it('makes a template, whose clones share its blocks and keep it from being destroyed', () => {
    const lab = containerLab();
    lab.create('--hostname golden');
    expect(lab.run('PMX1', 'pct template 101; pct config 101 | grep -e rootfs -e template').text).toBe(
      'rootfs: vmdata:basevol-101-disk-0,size=8G\ntemplate: 1\n',
    );
    expect(lab.run('PMX1', 'pct start 101').text).toBe("you can't start a CT if it's a template\n");
    expect(lab.run('PMX1', 'pct clone 101 102 --hostname web; pct start 102').text).toBe(
      'create linked clone of mount point rootfs (vmdata:basevol-101-disk-0)\n',
    );
    expect(lab.run('PMX1', 'pct config 102').text).toContain(
      'rootfs: vmdata:basevol-101-disk-0/subvol-102-disk-0,size=8G\n',
    );
    expect(lab.run('PMX1', 'pct exec 102 -- cat /etc/hostname').text).toBe('web\n');
    expect(lab.run('PMX1', 'zfs get -Ho value origin tank/subvol-102-disk-0').text).toBe(
      'tank/basevol-101-disk-0@__base__\n',
    );
    expect(Number(lab.run('PMX1', 'zfs list -Hpo used tank/subvol-102-disk-0').text)).toBeLessThan(2 ** 20);
    expect(lab.run('PMX1', 'pct destroy 101').text).toBe(
      "base volume 'basevol-101-disk-0' is still in use by linked clones\n",
    );
    lab.run('PMX1', 'pct destroy 102 --force; pct destroy 101').text;
    expect(lab.run('PMX1', 'pct list; zfs list -Ho name -r tank').text).toBe('tank\n');
  });

  it('moves a volume to another storage', () => {
    const lab = containerLab();
    lab.create('--hostname dns1');
    lab.run('PMX1', 'zfs create tank/archive; pvesm add zfspool archive --pool tank/archive').text;
    expect(lab.run('PMX1', 'pct fsck 101').text).toBe(
      "unable to run fsck for 'vmdata:subvol-101-disk-0' (format == subvol)\n",
    );
    expect(lab.run('PMX1', 'pct move-volume 101 rootfs archive; pct config 101 | grep subvol').text).toBe(
      'rootfs: archive:subvol-101-disk-0,size=8G\nunused0: vmdata:subvol-101-disk-0\n',
    );
    expect(lab.run('PMX1', 'pct start 101; pct exec 101 -- cat /etc/hostname').text).toBe('dns1\n');
    expect(lab.run('PMX1', 'pct move-volume 101 rootfs vmdata').text).toBe(
      'cannot move volumes of a running container\n',
    );
    lab.run('PMX1', 'pct stop 101; pct move-volume 101 rootfs vmdata --delete').text;
    expect(lab.run('PMX1', 'zfs list -Ho name -r tank/archive').text).toBe('tank/archive\n');
  });
});
