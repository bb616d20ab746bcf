/** `qm cloudinit`: shows and regenerates a VM's cloud-init data. */
import { cloudInitData, cloudInitDrive, cloudInitFormat } from '#simulator/guests/cloud-init.ts';
import { GENERATING_ISO_MESSAGE, regenerateCloudInit } from '#simulator/guests/cloud-init-drive.ts';
import { VM } from '#simulator/guests/kinds.ts';
import { guestOption } from '#simulator/settings/guest-options.ts';
import { splitList } from '#simulator/settings/values.ts';
import { type CommandDeclaration, enumValidator } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { requireConfigFile } from '../guest/guest-helpers.ts';
import { requireVm, vmidArgument } from './vm-helpers.ts';

const TYPES = ['meta', 'network', 'user'];

function dump({ ctx, host, out }: Process, vmid: string, type: string): number {
  const config = requireVm({ ctx, host }, vmid);
  const format = cloudInitFormat(config);
  if (format !== 'nocloud' && type !== 'user')
    fail(`qm cloudinit dump ${vmid} ${type} for ${format}: not simulated yet`);
  const texts: Readonly<Record<string, string>> = { ...cloudInitData(ctx.world.os[host], config, vmid) };
  out(`${texts[type]}\n`);
  return 0;
}

/** Prints the current and pending cloud-init settings. Deleted settings are not listed. */
function showPending(process: Process, vmid: string): number {
  const { config, cloudInit = {} } = requireConfigFile(process, VM, vmid);
  const { added, ...applied } = cloudInit;
  const isAdded = (key: string) => splitList(added).includes(key);
  const keys = Object.keys(config).filter((key) => guestOption(key)?.isCloudInit || isAdded(key));
  const shown = (key: string, value = '') => (key === 'cipassword' ? '**********' : value);
  for (const key of keys.sort()) {
    const now = shown(key, config[key]);
    if (isAdded(key)) process.out(`new ${key}: ${now}\n`);
    else if (applied[key] === undefined) process.out(`cur ${key}: ${now}\n`);
    else process.out(`cur ${key}: ${shown(key, applied[key])}\nnew ${key}: ${now}\n`);
  }
  return 0;
}

/** Regenerates the cloud-init drive. Does nothing if the VM has none. */
function update(process: Process, vmid: string): number {
  const drive = cloudInitDrive(requireVm(process, vmid));
  if (drive === undefined) return 0;
  process.out(GENERATING_ISO_MESSAGE);
  regenerateCloudInit(process.ctx, process.host, vmid);
  return 0;
}

function command(
  word: string,
  description: string,
  run: (process: Process, vmid: string, type: string) => number,
): CommandDeclaration {
  const type = {
    name: 'type',
    type: 'string',
    refuse: enumValidator(TYPES),
    candidates: () => TYPES,
    description: 'Part of the cloud-init configuration to show: user, network or meta.',
  } as const;
  return {
    words: ['cloudinit', word],
    implementedBy: 'PVE::API2::Qemu',
    arguments: word === 'dump' ? [vmidArgument, type] : [vmidArgument],
    options: [],
    description,
    run: (process, { text: { vmid = '', type: asked = '' } }) =>
      catchPveError(process, () => syncProgram(() => run(process, vmid, asked))),
  };
}

export const cloudinitCommands: readonly CommandDeclaration[] = [
  command('dump', 'Show the cloud-init configuration that is generated for a VM.', dump),
  command(
    'pending',
    'Show the cloud-init settings of a VM with their current and pending values.',
    showPending,
  ),
  command('update', 'Regenerate the cloud-init drive of a VM from its current settings.', update),
];
