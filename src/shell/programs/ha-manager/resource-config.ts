/** Options, configuration access and precondition checks shared by the commands for HA resources. */
import { findGuest } from '#simulator/guests/config.ts';
import { RESOURCES, readManagerStatus, readText, writeText } from '#simulator/ha/live/files.ts';
import { formatResources, type Resource, readResources } from '#simulator/ha/live/resources.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { enumValidator, type OptionDeclaration } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process, ShellContext } from '../../types.ts';

const STATES = ['started', 'stopped', 'enabled', 'disabled', 'ignored'];

export const RESOURCE_OPTIONS: readonly OptionDeclaration[] = [
  { name: 'comment', type: 'string', maxLength: 4096, description: 'Free-text comment.' },
  {
    since: '9.1',
    name: 'failback',
    type: 'boolean',
    description:
      'Move the resource back when a node with a higher priority comes online. This is on by default.',
  },
  {
    name: 'group',
    type: 'string',
    description: 'HA group of the resource. From Proxmox VE 9 on, node affinity rules replace groups.',
  },
  {
    name: 'max_relocate',
    type: 'integer',
    minimum: 0,
    description:
      'Maximum number of moves to another node after the resource fails to start. The default is 1.',
  },
  {
    name: 'max_restart',
    type: 'integer',
    minimum: 0,
    description:
      'Maximum number of restarts on the same node after the resource fails to start. The default is 1.',
  },
  {
    name: 'state',
    type: 'string',
    valueText: '<started|stopped|enabled|disabled|ignored>',
    refuse: enumValidator(STATES),
    candidates: () => STATES,
    description: 'State that HA should keep the resource in. Default: started.',
  },
];

/** Lists the ids (such as `vm:100`) of the HA resources in this node's copy of the configuration. */
export function knownSids({ ctx, host }: Pick<Process, 'ctx' | 'host'>): string[] {
  return readResources(readText(ctx.world, host, RESOURCES) ?? '').map(({ sid }) => sid);
}

/**
 * Resolves `vm:100` or a bare VMID such as `100` to a resource id.
 * @throws PveError if the id is malformed or the bare VMID does not exist
 */
export function resolveSid({ ctx, host }: Pick<Process, 'ctx' | 'host'>, typed: string): string {
  if (/^(vm|ct):[1-9]\d{2,8}$/.test(typed)) return typed;
  if (!/^[1-9]\d{2,8}$/.test(typed)) return fail(`unable to parse service id '${typed}'`);
  const guest = findGuest(ctx.world, host, typed);
  if (guest === undefined) {
    const to = isPveAtLeast(ctx.world.os[host], '8') ? 'to' : 'do';
    return fail(`unable ${to} detect SID from VMID - VM/CT ${typed} does not exist`);
  }
  return `${guest.type === 'qemu' ? 'vm' : 'ct'}:${typed}`;
}

/** Reads the HA resources from this node's copy of the configuration. */
export function readHaResources({ world }: Pick<ShellContext, 'world'>, host: string): Resource[] {
  return readResources(readText(world, host, RESOURCES) ?? '');
}

export function writeHaResources(ctx: ShellContext, host: string, resources: readonly Resource[]): void {
  writeText(ctx, host, RESOURCES, formatResources(resources));
}

/**
 * Checks that HA manages the resource.
 * @throws PveError if it is not configured or its state is `ignored`
 */
export function requireManaged({ ctx, host }: Pick<Process, 'ctx' | 'host'>, sid: string): void {
  const resource = readHaResources(ctx, host).find((one) => one.sid === sid);
  if (resource === undefined || resource.properties.state === 'ignored') {
    fail(`resource '${sid}' is not HA managed`);
  }
}

/**
 * Rejects changes to a service in the error state, which can only be disabled.
 * @throws PveError if the service is in that state and the requested `state` is not `disabled`
 */
export function requireNoErrorState(
  { ctx, host }: Pick<Process, 'ctx' | 'host'>,
  sid: string,
  state?: string,
): void {
  const service = readManagerStatus(ctx.world, host).service_status[sid];
  if (service?.state === 'error' && state !== 'disabled') {
    fail(`service '${sid}' in error state, must be disabled and fixed first`);
  }
}
