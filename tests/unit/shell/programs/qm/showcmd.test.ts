import { describe, expect, it } from 'vitest';
import { vmLab } from './vm-lab.ts';

/** Fixed values for the ids that are normally random. */
const IDS =
  '--smbios1 uuid=7b10d7af-b932-4c66-b2c3-3996152ec465 --vmgenid c773c261-d800-4348-9f5d-167fadd53cf8 ' +
  '--net0 virtio=A2:C0:43:77:08:A0,bridge=vmbr0';

const START = `/usr/bin/kvm \\
  -id 8006 \\
  -name 'simple,debug-threads=on' \\
  -no-shutdown \\
  -chardev 'socket,id=qmp,path=/var/run/qemu-server/8006.qmp,server=on,wait=off' \\
  -mon 'chardev=qmp,mode=control' \\
  -chardev 'socket,id=qmp-event,path=/var/run/qmeventd.sock,reconnect-ms=5000' \\
  -mon 'chardev=qmp-event,mode=control' \\
  -pidfile /var/run/qemu-server/8006.pid \\
  -daemonize \\
  -smbios 'type=1,uuid=7b10d7af-b932-4c66-b2c3-3996152ec465' \\
  -smp '3,sockets=1,cores=3,maxcpus=3' \\
  -nodefaults \\
  -boot 'menu=on,strict=on,reboot-timeout=1000,splash=/usr/share/qemu-server/bootsplash.jpg' \\
  -vnc 'unix:/var/run/qemu-server/8006.vnc,password=on' \\
`;

const BRIDGES = `  -device 'pci-bridge,id=pci.1,chassis_nr=1,bus=pci.0,addr=0x1e' \\
  -device 'pci-bridge,id=pci.2,chassis_nr=2,bus=pci.0,addr=0x1f' \\
`;

const DEVICES = `  -device 'vmgenid,guid=c773c261-d800-4348-9f5d-167fadd53cf8' \\
  -device 'piix3-usb-uhci,id=uhci,bus=pci.0,addr=0x1.0x2' \\
  -device 'usb-tablet,id=tablet,bus=uhci.0,port=1' \\
  -device 'VGA,id=vga,bus=pci.0,addr=0x2' \\
`;

const BALLOON = `  -device 'virtio-balloon-pci,id=balloon0,bus=pci.0,addr=0x3,free-page-reporting=on' \\
`;

const POWER = `  -global 'PIIX4_PM.disable_s3=1' \\
  -global 'PIIX4_PM.disable_s4=1' \\
`;

/** The block nodes of the first disk, with limits, format and device; their names are a hash of drive and volume. */
function blockdev(zeroes: string, discard: string): string {
  const writes = `"detect-zeroes":"${zeroes}","discard":"${discard}"`;
  const cache = '"cache":{"direct":true,"no-flush":false}';
  const hash = '83f5f30e31396caf65a16c5526a1b3';
  return (
    `  -blockdev '{${writes},"driver":"throttle","file":{${cache},${writes},"driver":"raw","file":{"aio":"io_uring",${cache},` +
    `${writes},"driver":"host_device","filename":"/dev/zvol/tank/vm-8006-disk-0","node-name":"e${hash}","read-only":false},` +
    `"node-name":"f${hash}","read-only":false},"node-name":"drive-scsi0","read-only":false,"throttle-group":"throttle-drive-scsi0"}' \\\n`
  );
}

function card(bootIndex: number): string {
  const script = '/usr/libexec/qemu-server/pve-bridge';
  return `  -netdev 'type=tap,id=net0,ifname=tap8006i0,script=${script},downscript=${script}down,vhost=on' \\
  -device 'virtio-net-pci,mac=A2:C0:43:77:08:A0,netdev=net0,bus=pci.0,addr=0x12,id=net0,rx_queue_size=1024,tx_queue_size=256,bootindex=${bootIndex},host_mtu=1500' \\
`;
}

describe('qm showcmd', () => {
  it('prints the QEMU command for Linux with an empty CD-ROM drive', () => {
    const lab = vmLab();
    lab.run(
      'PMX1',
      `qm create 8006 --name simple --cores 3 --memory 768 --ostype l26 --numa 0 --scsihw virtio-scsi-pci ${IDS} ` +
        '--scsi0 local-zfs:1,discard=on --ide2 none,media=cdrom',
    ).text;
    expect(lab.run('PMX1', 'qm showcmd 8006 --pretty').text).toBe(
      `${START}  -cpu kvm64,enforce,+kvm_pv_eoi,+kvm_pv_unhalt,+lahf_lm,+sep \\
  -m 768 \\
  -object '{"id":"throttle-drive-scsi0","limits":{},"qom-type":"throttle-group"}' \\
${POWER}${BRIDGES}${DEVICES}${BALLOON}  -device 'ide-cd,bus=ide.1,unit=0,id=ide2,bootindex=101' \\
  -device 'virtio-scsi-pci,id=scsihw0,bus=pci.0,addr=0x5' \\
${blockdev('unmap', 'unmap')}  -device 'scsi-hd,bus=scsihw0.0,channel=0,scsi-id=0,lun=0,drive=drive-scsi0,id=scsi0,device_id=drive-scsi0,bootindex=100,write-cache=on' \\
${card(102)}  -machine 'hpet=off,type=pc+pve0'
`,
    );
  });

  it('prints the QEMU command for Windows with an I/O thread and the guest agent', () => {
    const lab = vmLab();
    lab.run(
      'PMX1',
      `qm create 8006 --name simple --cores 3 --memory 4096 --ostype win10 --agent 1 --scsihw virtio-scsi-single ${IDS} ` +
        '--scsi0 local-zfs:1,iothread=1',
    ).text;
    expect(lab.run('PMX1', 'qm showcmd 8006 --pretty').text).toBe(
      `${START}  -global 'kvm-pit.lost_tick_policy=discard' \\
  -cpu 'kvm64,enforce,hv_ipi,hv_relaxed,hv_reset,hv_runtime,hv_spinlocks=0x1fff,hv_stimer,hv_synic,hv_time,hv_vapic,hv_vpindex,+kvm_pv_eoi,+kvm_pv_unhalt,+lahf_lm,+sep' \\
  -m 4096 \\
  -object 'iothread,id=iothread-virtioscsi0' \\
  -object '{"id":"throttle-drive-scsi0","limits":{},"qom-type":"throttle-group"}' \\
${POWER}${BRIDGES}  -device 'pci-bridge,id=pci.3,chassis_nr=3,bus=pci.0,addr=0x5' \\
${DEVICES}  -chardev 'socket,path=/var/run/qemu-server/8006.qga,server=on,wait=off,id=qga0' \\
  -device 'virtio-serial,id=qga0,bus=pci.0,addr=0x8' \\
  -device 'virtserialport,chardev=qga0,name=org.qemu.guest_agent.0' \\
${BALLOON}  -device 'virtio-scsi-pci,id=virtioscsi0,bus=pci.3,addr=0x1,iothread=iothread-virtioscsi0' \\
${blockdev('on', 'ignore')}  -device 'scsi-hd,bus=virtioscsi0.0,channel=0,scsi-id=0,lun=0,drive=drive-scsi0,id=scsi0,device_id=drive-scsi0,bootindex=100,write-cache=on' \\
${card(101)}  -rtc 'driftfix=slew,base=localtime' \\
  -machine 'hpet=off,type=pc-i440fx-11.0+pve0'
`,
    );
  });

  it('prints one line without --pretty, and reports settings that are not simulated', () => {
    const lab = vmLab();
    lab.run('PMX1', 'qm create 100 --ide2 none,media=cdrom; qm snapshot 100 before; qm set 100 --memory 64')
      .text;
    expect(lab.run('PMX1', 'qm showcmd 100').text).toMatch(
      /^\/usr\/bin\/kvm -id 100 -name 'vm100,debug-threads=on' .*\n$/,
    );
    expect(lab.run('PMX1', 'qm showcmd 100 --snapshot before').text).toContain(' -m 512 ');
    lab.run('PMX1', 'qm set 100 --vga qxl').text;
    expect(lab.run('PMX1', 'qm showcmd 100').text).toBe('qm showcmd with vga: not simulated yet\n');
  });
});
