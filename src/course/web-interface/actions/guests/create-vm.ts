/** The Create VM wizard. Converts its values to `qm create` and back. */

import { VM_CARD } from '#simulator/settings/guest-devices.ts';
import type { Action } from '../../action.ts';
import { commandLine } from '../../command-line.ts';
import type { Values } from '../../form.ts';
import { DATACENTER } from '../../menus.ts';
import { cdromText, readCdrom } from './cdrom.ts';
import { flagOption, readGuestCommand } from './guest.ts';
import {
  BUSES,
  CARD_MODELS,
  CPU_TYPES,
  CPU_TYPES_SINCE_8,
  cpuTab,
  disksTab,
  generalTab,
  memoryTab,
  networkTab,
  OS_TYPES,
  osTab,
  systemTab,
} from './vm-tabs.ts';
import { mergeValues, propertyText, readKnownProperties, readNewDisk, wizardForm } from './wizard.ts';

/** Options that have a field of the same name. */
const PLAIN = ['name', 'pool', 'scsihw', 'sockets', 'cores', 'memory'];
const SWITCHES = ['ha-managed', 'onboot', 'agent', 'start'];
/** The values that the wizard's drop-downs offer, for options where the command accepts more. */
const OFFERED: Readonly<Record<string, readonly string[]>> = {
  machine: ['pc', 'q35'],
  bios: ['seabios', 'ovmf'],
  cpu: [...CPU_TYPES, ...CPU_TYPES_SINCE_8],
};
const DISK_KEYS = Object.keys(BUSES).map((bus) => `${bus}0`);
const EFI_DISK = '1,efitype=4m,pre-enrolled-keys=1';
const TPM_DISK = '1,version=v2.0';

function pick(values: Values, names: readonly string[]): Values {
  return Object.fromEntries(Object.entries(values).filter(([name]) => names.includes(name)));
}

/**
 * Builds the disk's option value for `qm create`. A switch that is on by default is also written when it is off, so
 * that the command shows the choice.
 */
function diskText({ bus, storage, disksize, discard, iothread, ssd, backup, noreplicate }: Values): string {
  return propertyText(`${storage}:${disksize}`, {
    discard: discard === '1' ? 'on' : '',
    iothread: bus === 'scsi' || bus === 'virtio' ? iothread : '',
    ssd: flagOption(ssd),
    backup: backup === '0' ? '0' : '',
    replicate: noreplicate === '1' ? '0' : '',
  });
}

function settingsOf(values: Values): Values {
  const {
    ostype = '',
    cpu = '',
    machine,
    bios,
    efiStorage,
    tpmStorage,
    model = '',
    bridge,
    firewall,
  } = values;
  return {
    ...pick(values, PLAIN),
    ostype,
    cpu,
    machine: machine === 'q35' ? machine : '',
    bios: bios === 'ovmf' ? bios : '',
    efidisk0: efiStorage ? `${efiStorage}:${EFI_DISK}` : '',
    tpmstate0: tpmStorage ? `${tpmStorage}:${TPM_DISK}` : '',
    ide2: cdromText(values),
    ...(values.hasDisk === '1' ? { [`${values.bus}0`]: diskText(values) } : {}),
    net0: values.nonetwork === '1' ? '' : propertyText(model, { bridge, firewall }),
    ...Object.fromEntries(SWITCHES.map((name) => [name, flagOption(values[name])])),
  };
}

function readOs({ ostype, ide2, cdrom }: Values): Values | undefined {
  const medium = readCdrom(ide2 ?? `${cdrom ?? 'none'},media=cdrom`);
  if (ostype === undefined) return medium;
  const osbase = Object.keys(OS_TYPES).find((family) => OS_TYPES[family]?.[ostype] !== undefined);
  return osbase === undefined ? undefined : mergeValues(medium, { osbase, ostype });
}

function readExtraDisk(name: string, text: string | undefined, rest: string, isPreset: boolean) {
  if (text === undefined) return isPreset ? { [name]: '0' } : {};
  const [storage = '', given] = text.split(':');
  return given === rest ? { [name]: '1', [`${name}Storage`]: storage } : undefined;
}

/**
 * Converts the command's machine, firmware, CPU and TPM options to field values. For Windows 11 it overrides the
 * wizard's presets (q35, UEFI and a TPM), which the command does not have.
 */
function readSystem(options: Values): Values | undefined {
  const isWindows11 = options.ostype === 'win11';
  const chosen = pick(options, Object.keys(OFFERED));
  if (Object.entries(chosen).some(([name, value]) => !OFFERED[name]?.includes(value))) return undefined;
  if (options.efidisk0 !== undefined && options.bios !== 'ovmf') return undefined;
  return mergeValues(
    isWindows11 ? { machine: 'pc', bios: 'seabios' } : {},
    chosen,
    readExtraDisk('efi', options.efidisk0, EFI_DISK, options.bios === 'ovmf'),
    readExtraDisk('tpm', options.tpmstate0, TPM_DISK, isWindows11),
  );
}

function readDisks(options: Values): Values | undefined {
  const [first, ...others] = Object.entries(pick(options, DISK_KEYS));
  if (!first) return { hasDisk: '0' };
  const disk = readNewDisk(first[1], ['discard', 'iothread', 'ssd', 'backup', 'replicate']);
  if (!disk || others.length > 0) return undefined;
  const { replicate, discard, ...rest } = disk;
  return {
    bus: first[0].slice(0, -1),
    ...rest,
    ...(discard === 'on' ? { discard: '1' } : {}),
    ...(replicate === '0' ? { noreplicate: '1' } : {}),
  };
}

function readNetwork({ net0 }: Values): Values | undefined {
  if (net0 === undefined) return { nonetwork: '1' };
  const card = readKnownProperties(VM_CARD, net0, ['model', 'bridge', 'firewall']);
  return CARD_MODELS.includes(card?.model ?? '') ? card : undefined;
}

export const createVm: Action = {
  id: 'guest.create-vm',
  label: 'createVm',
  form(context, values) {
    const { text } = context;
    const { nodename = context.node, vmid = '' } = values;
    const nodeContext = { ...context, node: nodename };
    return wizardForm(
      context,
      text('virtualMachine'),
      [
        [text('general'), generalTab(context)],
        [text('os'), osTab(nodeContext, values)],
        [text('page.system'), systemTab(nodeContext, values)],
        [text('page.disks'), disksTab(nodeContext, values)],
        ['CPU', cpuTab(nodeContext, values)],
        [text('memory'), memoryTab(nodeContext, values)],
        [text('page.network'), networkTab(nodeContext, values)],
      ],
      { ...settingsOf(values), nodename, vmid },
    );
  },
  request: (context, values) => ({
    host: values.nodename ?? context.node,
    line: commandLine(['qm', 'create', values.vmid ?? ''], settingsOf(values)),
  }),
  recognize(command) {
    const devices = ['ide2', 'cdrom', 'efidisk0', 'tpmstate0', 'net0', ...DISK_KEYS];
    const given = readGuestCommand(command, 'create', {
      options: [...PLAIN, ...Object.keys(OFFERED), 'ostype', ...devices],
      switches: SWITCHES,
    });
    if (given?.kind.type !== 'qemu') return undefined;
    const { vmid, options } = given;
    const parts = [readOs, readSystem, readDisks, readNetwork].map((read) => read(options));
    const values = mergeValues({ vmid }, pick(options, [...PLAIN, ...SWITCHES]), ...parts);
    return values && [{ host: command.host, resource: DATACENTER, action: 'guest.create-vm', values }];
  },
};
