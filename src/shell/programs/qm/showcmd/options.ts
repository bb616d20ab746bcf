/** The options that Proxmox VE 9.1 starts QEMU with (`config_to_command` of qemu-server). */
import { guestCores, guestMemoryBytes } from '#simulator/guests/config.ts';
import { type GuestConfig, hasAgent } from '#simulator/guests/config-text.ts';
import { guestOption, optionProperties, VM_OPTIONS } from '#simulator/settings/guest-options.ts';
import { fail } from '../../../pve-cli/errors.ts';
import { bootIndex, driveDevices, driveObjects, type KvmOption, pciAddress } from './drives.ts';

const MIB = 2 ** 20;

const PARAVIRTUAL = '+kvm_pv_eoi,+kvm_pv_unhalt';
/** The Hyper-V enlightenments for Windows guests. */
const HYPERV =
  'hv_ipi,hv_relaxed,hv_reset,hv_runtime,hv_spinlocks=0x1fff,hv_stimer,hv_synic,hv_time,hv_vapic,hv_vpindex';

interface Vm {
  readonly vmid: string;
  readonly config: GuestConfig;
  readonly pathOf: (volume: string) => string;
  /** The host's iSCSI initiator name, if it has one. */
  readonly initiator: string | undefined;
}

/** Throws a `PveError` if the VM has a setting whose QEMU options are not simulated. */
function rejectUnsimulatedSettings(config: GuestConfig): void {
  const unsimulated = Object.keys(config).find((key) => {
    const option = guestOption(key, 'qemu');
    // Further cards would sit on another PCI bus.
    if (option?.device === 'net') return !/^net[0-5]$/.test(key);
    return !option?.inShowcmd && config[key] !== option?.default;
  });
  if (unsimulated !== undefined) fail(`qm showcmd with ${unsimulated}: not simulated yet`);
}

function processorOf({ cpu = VM_OPTIONS.cpu.default }: GuestConfig, isWindows: boolean): string {
  const hyperv = isWindows ? `${HYPERV},` : '';
  switch (cpu) {
    case 'kvm64':
      return `kvm64,enforce,${hyperv}${PARAVIRTUAL},+lahf_lm,+sep`;
    case 'host':
      return `host,${hyperv}${PARAVIRTUAL}`;
    case 'x86-64-v2-AES':
      return `qemu64,+aes,enforce,${hyperv}${PARAVIRTUAL},+pni,+popcnt,+sse4.1,+sse4.2,+ssse3`;
    default:
      return fail(`qm showcmd with cpu ${cpu}: not simulated yet`);
  }
}

function machineOf({ machine = 'pc', ostype = '' }: GuestConfig, isWindows: boolean): string {
  if (!/^pc(?:-i440fx-(?:10\.1|11\.0))?$/.test(machine))
    fail(`qm showcmd with machine ${machine}: not simulated yet`);
  const timer = isWindows || ostype === 'l26' ? 'hpet=off,' : '';
  return `${timer}type=${machine}+pve0`;
}

/** Options for controlling QEMU: the QMP sockets and the PID file. */
function sockets(vmid: string): readonly KvmOption[] {
  return [
    ['-chardev', `socket,id=qmp,path=/var/run/qemu-server/${vmid}.qmp,server=on,wait=off`],
    ['-mon', 'chardev=qmp,mode=control'],
    ['-chardev', 'socket,id=qmp-event,path=/var/run/qmeventd.sock,reconnect-ms=5000'],
    ['-mon', 'chardev=qmp-event,mode=control'],
    ['-pidfile', `/var/run/qemu-server/${vmid}.pid`],
    ['-daemonize'],
  ];
}

function agentDevices({ vmid, config }: Vm): readonly KvmOption[] {
  if (!hasAgent(config)) return [];
  return [
    ['-chardev', `socket,path=/var/run/qemu-server/${vmid}.qga,server=on,wait=off,id=qga0`],
    ['-device', `virtio-serial,id=qga0,${pciAddress(0, 8)}`],
    ['-device', 'virtserialport,chardev=qga0,name=org.qemu.guest_agent.0'],
  ];
}

function bridges({ scsihw, ...config }: GuestConfig): readonly KvmOption[] {
  const hasThird = scsihw === 'virtio-scsi-single' && Object.keys(config).some((key) => /^scsi\d/.test(key));
  const slots = [0x1e, 0x1f, ...(hasThird ? [5] : [])];
  return slots.map((slot, at) => [
    '-device',
    `pci-bridge,id=pci.${at + 1},chassis_nr=${at + 1},${pciAddress(0, slot)}`,
  ]);
}

function cards({ vmid, config }: Vm): readonly KvmOption[] {
  return [0, 1, 2, 3, 4, 5].flatMap((number): KvmOption[] => {
    const key = `net${number}`;
    const card = config[key];
    if (card === undefined) return [];
    const { model, macaddr: address, ...others } = optionProperties(key, card);
    if (model !== 'virtio' || !address || others.queues !== undefined || others.mtu !== undefined)
      fail(`qm showcmd with ${key}: ${card}: not simulated yet`);
    const scripts = '/usr/libexec/qemu-server/pve-bridge';
    const queues = 'rx_queue_size=1024,tx_queue_size=256';
    return [
      [
        '-netdev',
        `type=tap,id=${key},ifname=tap${vmid}i${number},script=${scripts},downscript=${scripts}down,vhost=on`,
      ],
      [
        '-device',
        `virtio-net-pci,mac=${address},netdev=${key},${pciAddress(0, 0x12 + number)},id=${key},${queues}${bootIndex(config, key)},host_mtu=1500`,
      ],
    ];
  });
}

function when(isTrue: boolean, ...option: KvmOption): readonly KvmOption[] {
  return isTrue ? [option] : [];
}

/**
 * Builds all QEMU options for a VM, in command-line order.
 * @throws PveError for settings whose options are not simulated
 */
export function kvmOptions(vm: Vm): readonly KvmOption[] {
  const { vmid, config, initiator } = vm;
  rejectUnsimulatedSettings(config);
  const isWindows = /^w/.test(config.ostype ?? '');
  const cores = guestCores(config);
  const { smbios1 = '', vmgenid = '', sockets: processors = '1' } = config;
  return [
    ['-id', vmid],
    ['-name', `${config.name ?? `vm${vmid}`},debug-threads=on`],
    ['-no-shutdown'],
    ...sockets(vmid),
    ...when(smbios1 !== '', '-smbios', `type=1,${smbios1}`),
    ['-smp', `${cores},sockets=${processors},cores=${config.cores ?? 1},maxcpus=${cores}`],
    ['-nodefaults'],
    ['-boot', 'menu=on,strict=on,reboot-timeout=1000,splash=/usr/share/qemu-server/bootsplash.jpg'],
    ['-vnc', `unix:/var/run/qemu-server/${vmid}.vnc,password=on`],
    ...when(isWindows, '-global', 'kvm-pit.lost_tick_policy=discard'),
    ['-cpu', processorOf(config, isWindows)],
    ['-m', String(guestMemoryBytes(config) / MIB)],
    ...driveObjects(config),
    ['-global', 'PIIX4_PM.disable_s3=1'],
    ['-global', 'PIIX4_PM.disable_s4=1'],
    ...bridges(config),
    ...when(vmgenid !== '', '-device', `vmgenid,guid=${vmgenid}`),
    ['-device', 'piix3-usb-uhci,id=uhci,bus=pci.0,addr=0x1.0x2'],
    ['-device', 'usb-tablet,id=tablet,bus=uhci.0,port=1'],
    ['-device', `VGA,id=vga,${pciAddress(0, 2)}`],
    ...agentDevices(vm),
    ['-device', `virtio-balloon-pci,id=balloon0,${pciAddress(0, 3)},free-page-reporting=on`],
    ...when(initiator !== undefined, '-iscsi', `initiator-name=${initiator}`),
    ...driveDevices(vm),
    ...cards(vm),
    ...when(isWindows, '-rtc', 'driftfix=slew,base=localtime'),
    ['-machine', machineOf(config, isWindows)],
  ];
}
