/** The complete samples of the command reference for `qm`. `../samples-left-out.md` lists the omitted ones. */
import { describe, expect, it } from 'vitest';
import { vmLab } from './vm-lab.ts';

const USAGE = `USAGE: qm <COMMAND> [ARGS] [OPTIONS]

       qm cloudinit dump <vmid> <type>
       qm cloudinit pending <vmid>
       qm cloudinit update <vmid>

       qm disk move <vmid> <disk> [<storage>] [OPTIONS]
       qm disk resize <vmid> <disk> <size> [OPTIONS]
       qm disk unlink <vmid> --idlist <string> [OPTIONS]
       qm disk import <vmid> <source> <storage> [OPTIONS]
       qm disk rescan [OPTIONS]

       qm guest cmd <vmid> <command>
       qm guest exec-status <vmid> <pid>
       qm guest passwd <vmid> <username> [OPTIONS]
       qm guest exec <vmid> [<extra-args>] [OPTIONS]

       qm clone <vmid> <newid> [OPTIONS]
       qm config <vmid> [OPTIONS]
       qm create <vmid> [OPTIONS]
       qm delsnapshot <vmid> <snapname> [OPTIONS]
       qm destroy <vmid> [OPTIONS]
       qm list [OPTIONS]
       qm listsnapshot <vmid>
       qm migrate <vmid> <target> [OPTIONS]
       qm pending <vmid>
       qm reboot <vmid> [OPTIONS]
       qm reset <vmid> [OPTIONS]
       qm resume <vmid> [OPTIONS]
       qm rollback <vmid> <snapname> [OPTIONS]
       qm sendkey <vmid> <key> [OPTIONS]
       qm set <vmid> [OPTIONS]
       qm shutdown <vmid> [OPTIONS]
       qm snapshot <vmid> <snapname> [OPTIONS]
       qm start <vmid> [OPTIONS]
       qm stop <vmid> [OPTIONS]
       qm suspend <vmid> [OPTIONS]
       qm template <vmid> [OPTIONS]

       qm cleanup <vmid> <clean-shutdown> <guest-requested>
       qm enroll-efi-keys <vmid>
       qm import <vmid> <source> --storage <string> [OPTIONS]
       qm importovf <vmid> <manifest> <storage> [OPTIONS]
       qm monitor <vmid>
       qm mtunnel${' '}
       qm nbdstop <vmid>
       qm remote-migrate <vmid> [<target-vmid>] <target-endpoint> --target-bridge <string> --target-storage <string> [OPTIONS]
       qm showcmd <vmid> [OPTIONS]
       qm status <vmid> [OPTIONS]
       qm terminal <vmid> [OPTIONS]
       qm unlock <vmid>
       qm vncproxy <vmid>
       qm wait <vmid> [OPTIONS]

       qm help [<extra-args>] [OPTIONS]
`;

const WEB = `qm create 100 --name web1 --agent 1 --cores 2 --sockets 1 --numa 0 --memory 2048 --ostype l26 \
--net0 virtio=BC:24:11:3A:7F:02,bridge=vmbr0,firewall=1 --scsihw virtio-scsi-single --scsi0 local-zfs:32,iothread=1`;

describe('samples of qm', () => {
  it('lists its commands', () => {
    expect(vmLab().run('PMX1', 'qm help').text).toBe(USAGE);
  });

  it('creates and lists VMs', () => {
    const lab = vmLab();
    expect(lab.run('PMX1', 'qm create 101 --name db1 --memory 4096 --scsi0 local-zfs:32').text).toBe(
      "scsi0: successfully created disk 'local-zfs:vm-101-disk-0,size=32G'\n",
    );
    lab.run('PMX1', `${WEB} --start`);
    const pid = String(lab.world.guests.running.PMX1?.['100']?.pid);
    expect(lab.run('PMX1', 'qm list').text.replace(pid.padEnd(10), '12345     ')).toBe(
      `      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID       
       100 web1                 running    2048              32.00 12345     
       101 db1                  stopped    4096              32.00 0         
`,
    );
  });

  it('shows the config as in the sample, apart from random values', () => {
    const lab = vmLab();
    lab.run('PMX1', WEB);
    const volatileLines = /^(?:meta|smbios1|vmgenid): .*\n/gm;
    const shown = lab.run('PMX1', 'qm config 100').text;
    expect(shown.replace(volatileLines, '')).toBe(`agent: 1
boot: order=scsi0;net0
cores: 2
memory: 2048
name: web1
net0: virtio=BC:24:11:3A:7F:02,bridge=vmbr0,firewall=1
numa: 0
ostype: l26
scsi0: local-zfs:vm-100-disk-0,iothread=1,size=32G
scsihw: virtio-scsi-single
sockets: 1
`);
    const uuid = '[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}';
    expect(shown).toMatch(new RegExp(`^smbios1: uuid=${uuid}$`, 'm'));
    expect(shown).toMatch(new RegExp(`^vmgenid: ${uuid}$`, 'm'));
  });

  it('shows the verbose status, with the HA state indented', () => {
    const lab = vmLab();
    lab.run('PMX1', WEB);
    expect(lab.run('PMX1', 'qm status 100').text).toBe('status: stopped\n');
    expect(lab.run('PMX1', 'qm status 100 --verbose').text).toBe(
      'cpus: 2\nha:\n\tmanaged: 0\nmaxdisk: 34359738368\nmaxmem: 2147483648\nmem: 0\nname: web1\nqmpstatus: stopped\nstatus: stopped\nuptime: 0\nvmid: 100\n',
    );
    lab.run('PMX1', 'ha-manager add vm:100 --state stopped');
    expect(lab.run('PMX1', 'qm status 100 --verbose | grep -A 2 ha').text).toBe(
      'ha:\n\tmanaged: 1\n\tstate: stopped\n',
    );
  });
});
