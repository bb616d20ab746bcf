/** Blind strategies: generic fixes that a candidate could try on an incident without diagnosing it. */
import type { Incident } from '#course/drill/incident.ts';
import { doJob, type HardwarePart, JOB_MS, type Job } from '#course/drill/remote-hands.ts';
import { beginIncident } from '../../labs/drills/play.ts';

type Run = ReturnType<typeof beginIncident>;

function reseat(incident: Incident, { simulation }: Run): void {
  for (const [host, { nics, disks }] of Object.entries(simulation.world.hardware.hosts)) {
    const jobs: (readonly [HardwarePart, Job])[] = [
      [{ kind: 'power', host, name: '' }, 'power-on'],
      ...nics.map(({ name }) => [{ kind: 'cable', host, name }, 'plug'] as const),
      ...disks.map(({ device }) => [{ kind: 'disk', host, name: device }, 'plug-disk'] as const),
    ];
    for (const [part, job] of jobs) {
      const { fault } = doJob(incident, simulation.world, part, job);
      if (!fault) continue;
      simulation.apply({ kind: 'hardware.fault', fault });
      simulation.apply({ kind: 'advance', ms: JOB_MS });
    }
  }
}

function reboot(_: Incident, { simulation, play }: Run): void {
  for (const [host, { power }] of Object.entries(simulation.world.hardware.hosts))
    if (power === 'on') play(`${host}# reboot\n@ advance 3m`);
}

export const BLIND_STRATEGIES = {
  'doing nothing': [],
  'rebooting everything': [reboot],
  'reseating everything': [reseat],
  'reseating and rebooting everything': [reseat, reboot],
};

/** The debrief after the strategy and ten minutes of waiting. */
export function playBlindly(incident: Incident, moves: readonly (typeof reseat)[]) {
  const run = beginIncident(incident);
  for (const move of moves) move(incident, run);
  run.play('@ advance 10m');
  return run.debrief();
}
