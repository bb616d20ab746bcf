/** The connection to a VM's guest agent, including its view of the VM's file system. */
import { hasAgent } from '#simulator/guests/config-text.ts';
import { runningGuest } from '#simulator/guests/lifecycle.ts';
import type { RunningGuest } from '#simulator/guests/types.ts';
import { vmTree } from '#simulator/guests/vm-files.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { ContainerView, Process } from '../../types.ts';
import { requireVm } from './vm-helpers.ts';

export interface AgentLink {
  readonly guest: RunningGuest;
  readonly config: Readonly<Record<string, string>>;
  readonly view: ContainerView;
}

/**
 * Connects to a VM's guest agent.
 * @throws PveError if the agent is not configured or not running
 */
export function requireAgent(process: Process, vmid: string): AgentLink {
  const config = requireVm(process, vmid);
  const { world } = process.ctx;
  const guest = runningGuest(world, process.host, vmid);
  if (!hasAgent(config)) fail('No QEMU guest agent configured');
  if (!guest) return fail(`VM ${vmid} is not running`);
  if (guest.phase !== 'up' || guest.isHanging) fail('QEMU guest agent is not running');
  const hostname = config.name ?? `vm${vmid}`;
  return { guest, config, view: { vmid, isVm: true, root: `vm:${vmid}`, hostname, mounts: [] } };
}

/**
 * Checks that the VM runs Linux, the only guest system that is simulated.
 * @throws PveError otherwise, reporting the command `what` as not simulated
 */
export function requireLinux(process: Process, { config, guest: { vmid } }: AgentLink, what: string): void {
  const isOther = /^(?:w|solaris|other)/.test(config.ostype ?? 'l26');
  if (isOther || !vmTree(process.ctx.world, process.host, vmid)) fail(`${what}: not simulated yet`);
}
