/** `pveceph osd destroy`. */
import { removeOsd } from '#simulator/ceph/osd-changes.ts';
import { osdUnit } from '#simulator/ceph/osd-units.ts';
import { stopUnit } from '#simulator/os/units.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireCeph, requireMonitors, WORKER_TIMEOUT_MS } from './preconditions.ts';

function* destroy(process: Process, id: number, isWiped: boolean): ProgramRun {
  const cluster = requireCeph(process);
  const { ctx, host } = process;
  yield* requireMonitors(process);
  const osd = cluster.osds.find((other) => other.id === id && other.host === host);
  if (osd === undefined) return fail(`OSD osd.${id} does not belong to node ${host}!`);
  if (osd.isIn) fail('osd is in use (in == 1)');
  if (osd.isUp) fail('osd is still running (up == 1)');
  const name = `osd.${id}`;
  return yield* runAsTask(process, { tool: 'pveceph', type: 'cephdestroyosd', id: name }, function* (worker) {
    yield* requireMonitors(worker, WORKER_TIMEOUT_MS);
    worker.out(`destroy OSD ${name}\n`);
    stopUnit(ctx, host, osdUnit(id));
    worker.out(`Remove ${name} from the CRUSH map\nRemove the ${name} authentication key.\n`);
    worker.out(`Remove OSD ${name}\n`);
    if (isPveAtLeast(ctx.world.os[host], '9')) {
      worker.out(`Remove ${name} mclock max capacity iops settings from config\n`);
    }
    removeOsd(ctx, cluster, osd, isWiped);
    worker.out(`--> Zapping successful for OSD: ${id}\n`);
    return 0;
  });
}

export const destroyOsdCommand: CommandDeclaration = {
  words: ['osd', 'destroy'],
  implementedBy: 'PVE::API2::Ceph::OSD',
  arguments: [{ name: 'osdid', type: 'integer', description: 'ID of the OSD, such as 0 for osd.0.' }],
  options: [
    { name: 'cleanup', type: 'boolean', description: "Also wipe the OSD's disk, so that it can be reused." },
  ],
  description: 'Remove an OSD. It must be marked out and stopped first.',
  run: (process, { text }) =>
    catchPveError(process, () => destroy(process, Number(text.osdid), text.cleanup === '1')),
};
