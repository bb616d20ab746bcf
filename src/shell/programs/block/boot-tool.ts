/** `proxmox-boot-tool`: makes the disks of a boot mirror bootable. */

import { randomGuid, rereadTable, writeTable } from '#simulator/hardware/disks.ts';
import { ESP_LIST, writeEsp } from '#simulator/os/disks/esp.ts';
import { discardFileSystemsIn } from '#simulator/os/disks/partition-tables.ts';
import { putFile } from '#simulator/os/files/put-file.ts';
import { kernelReleaseOf } from '#simulator/os/release.ts';
import { fatIdOf } from '#simulator/os/stable-ids.ts';
import { isBusy } from '../../block-devices/busy.ts';
import { nodeNamed } from '../../block-devices/operand.ts';
import { statFile } from '../../files.ts';
import { rejectIfListed } from '../../not-simulated.ts';
import { fail, PveError } from '../../pve-cli/errors.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { announceNamespace, findEsp, forEachEsp, registeredEsps, syncEsps } from './esp-sync.ts';
import { partitionType } from './partition-type-table.ts';

const PATH = '/usr/sbin/proxmox-boot-tool';
const ESP_TYPE = 'c12a7328-f81f-11d2-ba4b-00a0c93ec93b';
const MIN_BYTES = 256 * 2 ** 20;
const GRUB_INSTALLED = 'Installing for x86_64-efi platform.\nInstallation finished. No error reported.\n';
const SYSTEMD_BOOT = '/usr/lib/systemd/boot/efi/systemd-bootx64.efi';
const USAGE = `USAGE: ${PATH} <commands> [ARGS]

  ${PATH} format <partition> [--force]
  ${PATH} init <partition> [grub]
  ${PATH} clean [--dry-run]
  ${PATH} refresh
  ${PATH} status
`;

function requirePartition(process: Process, typed: string | undefined) {
  const { out } = process;
  if (typed === undefined) fail('<partition> is mandatory.');
  const node =
    nodeNamed(process, typed) ??
    fail(`'${typed}' ${statFile(process, typed).ok ? 'is not a block device' : 'does not exist'}!`);
  const {
    disk,
    device,
    partition,
    contents,
    sizeBytes,
    parent = '',
    mountPoints: [mountPoint = ''],
  } = node;
  const type = partitionType(partition?.type ?? '')?.guid.toLowerCase() ?? '';
  out(
    `UUID="${contents?.uuid ?? ''}" SIZE="${sizeBytes}" FSTYPE="${contents?.type ?? ''}" PARTTYPE="${type}" PKNAME="${parent}" MOUNTPOINT="${mountPoint}"\n`,
  );
  if (node.type === 'disk' && disk?.table?.partitions.length) fail(`block device '${typed}' has children!`);
  if (!disk || !device || !partition)
    fail(`cannot determine parent device of '${typed}' - please provide a partition, not a full disk.`);
  if (sizeBytes < MIN_BYTES) fail(`'${typed}' is too small (<256M).`);
  if (mountPoint) fail(`'${typed}' is mounted on '${mountPoint}' - exiting.`);
  return { disk, device, partition, contents };
}

function format(process: Process, [typed, option]: readonly string[]): void {
  const { ctx, host, out } = process;
  const { disk, device, partition, contents } = requirePartition(process, typed);
  if (contents && option !== '--force')
    fail(`'${typed}' contains a filesystem ('${contents.type}') - exiting (use --force to override)`);
  if (isBusy(ctx.world, host, device.path)) fail(`unable to open ${typed}: Device or resource busy`);
  if (partition.type !== 'EF00' && disk.table) {
    out(`Setting partition type of '${typed}' to '${ESP_TYPE}'..\n`);
    const partitions = disk.table.partitions.map((each) =>
      each.number === partition.number ? { ...each, type: 'EF00' } : each,
    );
    writeTable(ctx, host, disk.device, { ...disk.table, partitions });
    rereadTable(ctx, host, disk.device);
    out("The operation has completed successfully.\nCalling 'udevadm settle'..\n");
  }
  discardFileSystemsIn(disk, device.startBytes, device.startBytes + device.sizeBytes);
  writeEsp(disk, { type: 'vfat', startBytes: device.startBytes, uuid: fatIdOf(randomGuid(ctx)) });
  out(`Formatting '${typed}' as vfat..\nmkfs.fat 4.2 (2021-01-31)\nDone.\n`);
}

function register({ ctx, host }: Process, uuids: readonly string[]): void {
  putFile(
    ctx,
    host,
    ESP_LIST,
    [...new Set(uuids)]
      .sort()
      .map((uuid) => `${uuid}\n`)
      .join(''),
  );
}

function refresh(process: Process, hasNamespace: boolean): void {
  process.out("Running hook script 'proxmox-auto-removal'..\n");
  syncEsps(process, hasNamespace);
}

/** What `bootctl install` prints for an empty ESP. */
function bootctlOutput(mountPoint: string): string {
  const directories = ['EFI/systemd', 'EFI/BOOT', 'loader', 'loader/keys', 'loader/entries', 'EFI/Linux'];
  const copies = ['EFI/systemd/systemd-bootx64.efi', 'EFI/BOOT/BOOTX64.EFI'];
  return [
    ...directories.map((path) => `Created "${mountPoint}/${path}".\n`),
    ...copies.map((path) => `Copied "${SYSTEMD_BOOT}" to "${mountPoint}/${path}".\n`),
    `Random seed file ${mountPoint}/loader/random-seed successfully written (32 bytes).\n`,
  ].join('');
}

function init(process: Process, [typed, mode]: readonly string[]): void {
  const { out } = process;
  announceNamespace(process, PATH);
  const { disk, device, partition, contents } = requirePartition(process, typed);
  if (partition.type !== 'EF00') fail(`'${typed}' has wrong partition type (!= ${ESP_TYPE}).`);
  if (contents?.type !== 'vfat') fail(`'${typed}' has wrong filesystem (!= vfat).`);
  const { uuid } = contents;
  const before = findEsp(process, uuid)?.loader;
  const loader = (mode ?? before) === 'grub' ? 'grub' : 'uefi';
  const mountPoint = `/var/tmp/espmounts/${uuid}`;
  writeEsp(disk, { type: 'vfat', startBytes: device.startBytes, uuid, loader });
  register(process, [...(registeredEsps(process) ?? []), uuid]);
  out(`Mounting '${typed}' on '${mountPoint}'.\n`);
  out(
    loader === 'grub'
      ? `Installing grub x86_64 target..\n${GRUB_INSTALLED}Installing grub x86_64 target (removable)..\n${GRUB_INSTALLED}`
      : `Installing systemd-boot..\n${before === 'uefi' ? '' : bootctlOutput(mountPoint)}Configuring systemd-boot..\n`,
  );
  out(
    `Unmounting '${typed}'.\nAdding '${typed}' to list of synced ESPs..\nRefreshing kernels and initrds..\n`,
  );
  refresh(process, true);
}

function clean(process: Process, [option]: readonly string[]): void {
  const uuids = registeredEsps(process) ?? fail(`${ESP_LIST} does not exist.`);
  const found = uuids.filter((uuid) => findEsp(process, uuid));
  for (const uuid of uuids)
    process.out(`Checking whether ESP '${uuid}' exists.. ${found.includes(uuid) ? 'Found' : 'Not found'}!\n`);
  process.out('Sorting and removing duplicate ESPs..\n');
  register(process, option === '--dry-run' ? uuids : found);
}

function status(process: Process): void {
  announceNamespace(process, PATH);
  if (!registeredEsps(process)) fail(`${ESP_LIST} does not exist.`);
  const kernel = kernelReleaseOf(process.ctx.world.os[process.host]).release;
  process.out('System currently booted with uefi\n');
  forEachEsp(process, ({ uuid, loader }) =>
    process.out(`${uuid} is configured with: ${loader ? `${loader} (versions: ${kernel})` : ''}\n`),
  );
}

const COMMANDS = new Map<string, (process: Process, args: readonly string[]) => void>([
  ['clean', clean],
  ['format', format],
  ['help', ({ out }) => out(USAGE)],
  ['init', init],
  ['refresh', (process) => refresh(process, false)],
  ['status', status],
]);

function run(process: Process): number {
  const [name = '', ...args] = process.args;
  for (const word of process.args) rejectIfListed('kernel reinit --hook --quiet', word);
  const command = COMMANDS.get(name);
  if (!command) {
    process.err(`${name === '' ? '' : `E: invalid command '${name}'.\n\n`}${USAGE}`);
    return name === '' ? 0 : 1;
  }
  try {
    command(process, args);
    return 0;
  } catch (error) {
    if (!(error instanceof PveError)) throw error;
    process.err(`E: ${error.message}\n`);
    return name === 'status' ? 2 : 1;
  }
}

export const bootTool: Program = {
  name: 'proxmox-boot-tool',
  directory: '/usr/sbin',
  availability: { role: 'pve' },
  summary: {
    de: 'Bootloader auf den System-Disks einrichten',
    en: 'set up the boot loader on the system disks',
  },
  run: (process) => syncProgram(() => run(process)),
};
