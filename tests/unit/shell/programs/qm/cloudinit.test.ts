/** Tests cloud-init: its settings, the contents of its drive, and when the drive is regenerated. */
import { describe, expect, it } from 'vitest';
import { vmLab } from './vm-lab.ts';

function cloudVm() {
  const lab = vmLab();
  lab.run('PMX1', 'qm create 100 --name web --memory 512 --scsi0 local-zfs:1 --net0 virtio,bridge=vmbr0');
  const volumes = () =>
    lab
      .run('PMX1', 'pvesm list local-zfs')
      .text.split('\n')
      .flatMap((line) => /^local-zfs:(\S+)/.exec(line)?.[1] ?? []);
  /** Reads the drive's contents, without the zero padding between its files. */
  const drive = () =>
    lab
      .run('PMX1', 'dd if=/dev/zvol/tank/vm-100-cloudinit bs=1K skip=32 count=16 status=none')
      .text.replaceAll('\0', '');
  return { lab, volumes, drive };
}

describe('a cloud-init drive', () => {
  it('is created on a storage and generated at once while the VM is stopped', () => {
    const { lab, volumes, drive } = cloudVm();
    expect(
      lab.run('PMX1', 'qm set 100 --ide2 local-zfs:cloudinit').text,
    ).toBe(`update VM 100: -ide2 local-zfs:cloudinit
ide2: successfully created disk 'local-zfs:vm-100-cloudinit,media=cdrom'
generating cloud-init ISO
`);
    expect(volumes()).toEqual(['vm-100-cloudinit', 'vm-100-disk-0']);
    expect(drive()).toContain('hostname: web\n');
    expect(lab.run('PMX1', 'qm config 100').text).toContain('ide2: local-zfs:vm-100-cloudinit,media=cdrom\n');
  });

  it('keeps the changes of a running VM pending until it is regenerated', () => {
    const { lab, drive } = cloudVm();
    lab.run(
      'PMX1',
      'qm set 100 --ide2 local-zfs:cloudinit --ciuser eva --ipconfig0 ip=192.0.2.50/24,gw=192.0.2.1',
    );
    expect(lab.run('PMX1', 'qm start 100').text).toBe('generating cloud-init ISO\n');
    expect(drive()).toMatch(/user: eva\n[\s\S]*address: '192\.0\.2\.50'/);
    lab.run('PMX1', 'qm set 100 --ciuser max --nameserver 192.0.2.1; qm set 100 --delete ipconfig0');
    expect(lab.run('PMX1', 'qm cloudinit pending 100').text).toBe(
      'cur ciuser: eva\nnew ciuser: max\nnew nameserver: 192.0.2.1\n',
    );
    expect(lab.run('PMX1', 'tail -n 5 /etc/pve/qemu-server/100.conf').text).toBe(`
[special:cloudinit]
added: nameserver
ciuser: eva
ipconfig0: ip=192.0.2.50/24,gw=192.0.2.1
`);
    expect(drive()).toContain('user: eva\n');
    expect(lab.run('PMX1', 'qm cloudinit update 100').text).toBe('generating cloud-init ISO\n');
    expect(drive()).toContain('user: max\n');
    expect(lab.run('PMX1', 'qm cloudinit pending 100').text).toBe(
      'cur ciuser: max\ncur nameserver: 192.0.2.1\n',
    );
  });

  it('drops a pending change that is reverted', () => {
    const { lab } = cloudVm();
    lab.run('PMX1', 'qm set 100 --ide2 local-zfs:cloudinit --ciuser eva; qm start 100');
    lab.run(
      'PMX1',
      'qm set 100 --ciuser max; qm set 100 --ciuser eva; qm set 100 --searchdomain example.com',
    );
    lab.run('PMX1', 'qm set 100 --delete searchdomain');
    expect(lab.run('PMX1', 'cat /etc/pve/qemu-server/100.conf').text).not.toContain('[special:cloudinit]');
  });

  it('exists once per VM, is cloned and destroyed with it, and is not kept as an unused disk', () => {
    const { lab, volumes } = cloudVm();
    lab.run('PMX1', 'qm set 100 --ide2 local-zfs:cloudinit');
    expect(lab.run('PMX1', 'qm set 100 --ide0 local-zfs:cloudinit').text).toContain(
      "ide0 - cloud-init drive is already attached at 'ide2'\n",
    );
    lab.run('PMX1', 'qm clone 100 101');
    expect(volumes()).toContain('vm-101-cloudinit');
    lab.run('PMX1', 'qm set 101 --delete ide2');
    expect(volumes()).not.toContain('vm-101-cloudinit');
    expect(lab.run('PMX1', 'qm config 101').text).not.toContain('unused');
    lab.run('PMX1', 'qm destroy 100');
    expect(volumes()).toEqual(['vm-101-disk-0']);
  });

  it('is regenerated on the target of a live migration', () => {
    const { lab, volumes } = cloudVm();
    lab.run('PMX2', 'zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B');
    lab.run('PMX1', 'qm set 100 --ide2 local-zfs:cloudinit; qm start 100');
    expect(lab.run('PMX1', 'qm migrate 100 PMX2 --online --with-local-disks').text).toContain(
      'migration finished',
    );
    expect(volumes()).toEqual([]);
    expect(lab.run('PMX2', 'pvesm list local-zfs').text).toContain('vm-100-cloudinit');
  });
});

describe('settings for cloud-init', () => {
  it('store SSH keys in full, but only the hash of a password', () => {
    const { lab } = cloudVm();
    lab.run('PMX1', "echo 'ssh-ed25519 AAAA+/= eva@pc' > keys");
    expect(lab.run('PMX1', 'qm set 100 --cipassword geheim --sshkeys keys').text).toBe(
      'update VM 100: -cipassword <hidden> -sshkeys ssh-ed25519%20AAAA%2B%2F%3D%20eva%40pc%0A\n',
    );
    expect(lab.run('PMX1', 'cat /etc/pve/qemu-server/100.conf').text).toMatch(/^cipassword: \$5\$/m);
    expect(lab.run('PMX1', 'grep -r geheim /etc/pve').text).toBe('');
    expect(lab.run('PMX1', 'qm cloudinit dump 100 user').text).toContain('  - ssh-ed25519 AAAA+/= eva@pc\n');
  });

  it.each([
    ['ip=192.0.2.50', 'ip: invalid format - value does not look like a valid ipv4 network configuration'],
    ['gw=192.0.2.1', "ip: missing property - 'ipconfig0.gw' requires this property"],
    ['ip=dhcp,ip6=fd00::5/64', undefined],
  ])('ipconfig0 %s', (value, problem) => {
    const { lab } = cloudVm();
    const output = lab.run('PMX1', `qm set 100 --ipconfig0 ${value}`).text;
    expect(output).toBe(
      problem === undefined
        ? `update VM 100: -ipconfig0 ${value}\n`
        : `400 Parameter verification failed.\nipconfig0: invalid format - format error\nipconfig0.${problem}\nqm set <vmid> [OPTIONS]\n`,
    );
  });
});
