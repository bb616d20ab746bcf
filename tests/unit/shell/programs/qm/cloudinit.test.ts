/** Tests cloud-init: its settings, the contents of its drive, and when the drive is regenerated. */
import { describe, expect, it } from 'vitest';
import { vmLab } from './vm-lab.ts';

function cloudVm() {
  const { lab, run, text } = vmLab();
  text('qm create 100 --name web --memory 512 --scsi0 local-zfs:1 --net0 virtio,bridge=vmbr0');
  const volumes = () =>
    text('pvesm list local-zfs')
      .split('\n')
      .flatMap((line) => /^local-zfs:(\S+)/.exec(line)?.[1] ?? []);
  /** Reads the drive's contents, without the zero padding between its files. */
  const drive = () =>
    text('dd if=/dev/zvol/tank/vm-100-cloudinit bs=1K skip=32 count=16 status=none').replaceAll('\0', '');
  return { lab, run, text, volumes, drive };
}

describe('a cloud-init drive', () => {
  it('is created on a storage and generated at once while the VM is stopped', () => {
    const { text, volumes, drive } = cloudVm();
    expect(text('qm set 100 --ide2 local-zfs:cloudinit')).toBe(`update VM 100: -ide2 local-zfs:cloudinit
ide2: successfully created disk 'local-zfs:vm-100-cloudinit,media=cdrom'
generating cloud-init ISO
`);
    expect(volumes()).toEqual(['vm-100-cloudinit', 'vm-100-disk-0']);
    expect(drive()).toContain('hostname: web\n');
    expect(text('qm config 100')).toContain('ide2: local-zfs:vm-100-cloudinit,media=cdrom\n');
  });

  it('keeps the changes of a running VM pending until it is regenerated', () => {
    const { text, drive } = cloudVm();
    text('qm set 100 --ide2 local-zfs:cloudinit --ciuser eva --ipconfig0 ip=192.0.2.50/24,gw=192.0.2.1');
    expect(text('qm start 100')).toBe('generating cloud-init ISO\n');
    expect(drive()).toMatch(/user: eva\n[\s\S]*address: '192\.0\.2\.50'/);
    text('qm set 100 --ciuser max --nameserver 192.0.2.1; qm set 100 --delete ipconfig0');
    expect(text('qm cloudinit pending 100')).toBe(
      'cur ciuser: eva\nnew ciuser: max\nnew nameserver: 192.0.2.1\n',
    );
    expect(text('tail -n 5 /etc/pve/qemu-server/100.conf')).toBe(`
[special:cloudinit]
added: nameserver
ciuser: eva
ipconfig0: ip=192.0.2.50/24,gw=192.0.2.1
`);
    expect(drive()).toContain('user: eva\n');
    expect(text('qm cloudinit update 100')).toBe('generating cloud-init ISO\n');
    expect(drive()).toContain('user: max\n');
    expect(text('qm cloudinit pending 100')).toBe('cur ciuser: max\ncur nameserver: 192.0.2.1\n');
  });

  it('drops a pending change that is reverted', () => {
    const { text } = cloudVm();
    text('qm set 100 --ide2 local-zfs:cloudinit --ciuser eva; qm start 100');
    text('qm set 100 --ciuser max; qm set 100 --ciuser eva; qm set 100 --searchdomain example.com');
    text('qm set 100 --delete searchdomain');
    expect(text('cat /etc/pve/qemu-server/100.conf')).not.toContain('[special:cloudinit]');
  });

  it('exists once per VM, is cloned and destroyed with it, and is not kept as an unused disk', () => {
    const { text, volumes } = cloudVm();
    text('qm set 100 --ide2 local-zfs:cloudinit');
    expect(text('qm set 100 --ide0 local-zfs:cloudinit')).toContain(
      "ide0 - cloud-init drive is already attached at 'ide2'\n",
    );
    text('qm clone 100 101');
    expect(volumes()).toContain('vm-101-cloudinit');
    text('qm set 101 --delete ide2');
    expect(volumes()).not.toContain('vm-101-cloudinit');
    expect(text('qm config 101')).not.toContain('unused');
    text('qm destroy 100');
    expect(volumes()).toEqual(['vm-101-disk-0']);
  });

  it('is regenerated on the target of a live migration', () => {
    const { text, volumes } = cloudVm();
    text('zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B', 'PMX2');
    text('qm set 100 --ide2 local-zfs:cloudinit; qm start 100');
    expect(text('qm migrate 100 PMX2 --online --with-local-disks')).toContain('migration finished');
    expect(volumes()).toEqual([]);
    expect(text('pvesm list local-zfs', 'PMX2')).toContain('vm-100-cloudinit');
  });
});

describe('settings for cloud-init', () => {
  it('store SSH keys in full, but only the hash of a password', () => {
    const { text } = cloudVm();
    text("echo 'ssh-ed25519 AAAA+/= eva@pc' > keys");
    expect(text('qm set 100 --cipassword geheim --sshkeys keys')).toBe(
      'update VM 100: -cipassword <hidden> -sshkeys ssh-ed25519%20AAAA%2B%2F%3D%20eva%40pc%0A\n',
    );
    expect(text('cat /etc/pve/qemu-server/100.conf')).toMatch(/^cipassword: \$5\$/m);
    expect(text('grep -r geheim /etc/pve')).toBe('');
    expect(text('qm cloudinit dump 100 user')).toContain('  - ssh-ed25519 AAAA+/= eva@pc\n');
  });

  it.each([
    ['ip=192.0.2.50', 'ip: invalid format - value does not look like a valid ipv4 network configuration'],
    ['gw=192.0.2.1', "ip: missing property - 'ipconfig0.gw' requires this property"],
    ['ip=dhcp,ip6=fd00::5/64', undefined],
  ])('ipconfig0 %s', (value, problem) => {
    const { text } = cloudVm();
    const output = text(`qm set 100 --ipconfig0 ${value}`);
    expect(output).toBe(
      problem === undefined
        ? `update VM 100: -ipconfig0 ${value}\n`
        : `400 Parameter verification failed.\nipconfig0: invalid format - format error\nipconfig0.${problem}\nqm set <vmid> [OPTIONS]\n`,
    );
  });
});
