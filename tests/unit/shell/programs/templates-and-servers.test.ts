/** Tests container templates, missing bridges, unreachable storage servers and invalid options. */
import { describe, expect, it } from 'vitest';
import { openShell } from '../../support/shell.ts';

const DEBIAN_12_TEMPLATE = 'debian-12-standard_12.12-1_amd64.tar.zst';

describe('pveam', () => {
  it('downloads a template from which a container can be created', () => {
    const lab = openShell('pair');
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    expect(outputOf('pveam update; pveam available --section system')).toContain(
      `system          ${DEBIAN_12_TEMPLATE}\n`,
    );
    expect(outputOf(`pveam download local ${DEBIAN_12_TEMPLATE}`)).toMatch(
      /\n 98304K \.{8} \.{8} \.{8} \. {7}100% {2}90M=1\.3s\n[\s\S]*OK, checksum verified\n/,
    );
    expect(outputOf(`pveam download local ${DEBIAN_12_TEMPLATE}`)).toContain('no need to download\n');
    outputOf(`pct create 101 local:vztmpl/${DEBIAN_12_TEMPLATE} --start 1; sleep 4`);
    expect(outputOf('pct exec 101 -- cat /etc/debian_version')).toMatch(/^12\./);
    outputOf(`pveam remove local:vztmpl/${DEBIAN_12_TEMPLATE}`);
    expect(outputOf('pveam list local')).not.toContain('debian-12');
  });

  it('needs internet access', () => {
    const lab = openShell('pair');
    lab.fault({ kind: 'unplug', host: 'PMX1', nic: 'eno1' });
    expect(lab.run('PMX1', 'pveam update')).toMatchObject({
      text: 'update failed - see /var/log/pveam.log for details\n',
      exitCode: 255,
    });
    expect(lab.run('PMX1', `pveam download local ${DEBIAN_12_TEMPLATE}`).exitCode).toBe(255);
    expect(lab.run('PMX1', 'ls /var/lib/vz/template/cache').text).not.toContain('debian-12');
  });
});

describe('a NIC on a missing bridge', () => {
  it('prevents a VM from starting, and cannot be hot-plugged', () => {
    const lab = openShell('trio-ceph');
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    expect(outputOf('qm set 100 --net0 virtio,bridge=vmbr9')).toContain(
      "net0: hotplug problem - bridge 'vmbr9' does not exist\n",
    );
    expect(outputOf('qm create 105 --net0 virtio,bridge=vmbr9; qm start 105')).toBe(
      "bridge 'vmbr9' does not exist\nstart failed: QEMU exited with code 1\n",
    );
    outputOf("printf 'auto vmbr9\\niface vmbr9 inet manual\\n' >> /etc/network/interfaces");
    expect(outputOf('qm start 105; sleep 3; qm status 105')).toBe('status: running\n');
  });
});

describe('disk property strings', () => {
  it('accept only the properties of their bus', () => {
    const lab = openShell('trio-ceph');
    const { text } = lab.run('PMX1', 'qm set 100 --ide0 vm_nvme:1,iothread=1');
    expect(text).toContain('ide0: invalid format - format error\nide0.iothread: property is not defined');
    expect(lab.run('PMX1', 'qm set 100 --scsi1 vm_nvme:1,iothread=1').exitCode).toBe(0);
  });
});

describe('pvesm add', () => {
  it('adds no entry if the server or volume is unavailable', () => {
    const lab = openShell('pair');
    expect(lab.run('PMX1', 'pvesm add nfs nas --server 192.0.2.99 --export /srv')).toMatchObject({
      text: "create storage failed: storage 'nas' is not online\n",
      exitCode: 255,
    });
    expect(lab.run('PMX1', 'pvesm add lvmthin local-lvm --vgname pve --thinpool data').text).toBe(
      'create storage failed: no such logical volume pve/data\n',
    );
    expect(lab.run('PMX1', 'cat /etc/pve/storage.cfg').text).not.toMatch(/nas|lvm/);
  });
});

describe('options', () => {
  it('depend on the release', () => {
    const [old, now] = [openShell('pair-7.3'), openShell('pair')];
    for (const line of ['qm create 100 --allow-ksm 1', 'pvesm add dir usb --path /a --create-base-path 1']) {
      expect(old.run('PMX1', line).text).toMatch(/^Unknown option: /);
      expect(now.run('PMX1', line).exitCode).toBe(0);
    }
    expect(old.run('PMX1', 'qm help').text).not.toMatch(/enroll-efi-keys|qm import /);
  });

  it("override the backup on restore, and install root's SSH keys in a new container", () => {
    const lab = openShell('pair');
    const keys = '/root/.ssh/id_rsa.pub';
    lab.run(
      'PMX1',
      `pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --ssh-public-keys ${keys}`,
    );
    lab.run(
      'PMX1',
      'vzdump 101 --mode stop; pct restore 102 /var/lib/vz/dump/*.tar --hostname two --start 1',
    );
    expect(lab.run('PMX1', 'pct config 102').text).toContain('hostname: two\n');
    const shown = lab
      .run('PMX1', `pct exec 102 -- cat /root/.ssh/authorized_keys; cat ${keys}`)
      .text.split('\n');
    expect(shown[0]).toBe(shown[1]);
  });
});
