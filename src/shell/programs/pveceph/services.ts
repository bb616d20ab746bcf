/** `pveceph start` and `pveceph stop`: the services of Ceph on this node. */
import { isOsdUnit } from '#simulator/ceph/osd-units.ts';
import { startUnit, stopUnit } from '#simulator/os/units.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireCeph } from './preconditions.ts';

const SERVICE = /^(ceph|mon|mds|osd|mgr)(\.[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?)?$/;

/**
 * The systemd units for a service name: one for `osd.0`, all OSDs for `osd`. Other Ceph daemons have no units in the
 * simulator.
 */
function unitsOf({ ctx, host }: Process, verb: string, service: string): readonly string[] {
  const [kind, id] = service.split('.');
  if (kind !== 'osd') return fail(`pveceph ${verb} --service ${service}: not simulated yet`);
  const units = Object.keys(ctx.world.os[host]?.units ?? {}).filter(isOsdUnit);
  if (id === undefined) return units;
  const unit = units.find((name) => name.endsWith(`@${id}`));
  const state = verb === 'stop' ? 'loaded' : 'found';
  return unit === undefined
    ? fail(`Failed to ${verb} ceph-osd@${id}.service: Unit ceph-osd@${id}.service not ${state}.`)
    : [unit];
}

function change(process: Process, verb: 'start' | 'stop', service: string): ProgramRun {
  requireCeph(process);
  const { ctx, host } = process;
  return runAsTask(process, { tool: 'pveceph', type: `srv${verb}`, id: service }, () =>
    syncProgram(() => {
      for (const unit of unitsOf(process, verb, service)) {
        (verb === 'stop' ? stopUnit : startUnit)(ctx, host, unit);
      }
      return 0;
    }),
  );
}

function command(verb: 'start' | 'stop'): CommandDeclaration {
  return {
    words: [verb],
    implementedBy: 'PVE::API2::Ceph',
    arguments: [],
    options: [
      {
        name: 'service',
        type: 'string',
        refuse: (value) => (SERVICE.test(value) ? undefined : 'value does not match the regex pattern'),
        description: 'Ceph service, such as osd.0. The default is all services, but only OSDs are simulated.',
      },
    ],
    description: `${verb === 'stop' ? 'Stop' : 'Start'} Ceph services on this node.`,
    run: (process, { text }) => catchPveError(process, () => change(process, verb, text.service ?? 'ceph')),
  };
}

export const startCommand = command('start');
export const stopCommand = command('stop');
