/** A lab is solvable with an older Proxmox VE unless it sets `needsNewest`. */
import { describe, expect, it } from 'vitest';
import { playStep } from '#course/exercise/play.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import { specOf } from '#shell/simulation.ts';
import { supportsEveryRelease } from '#simulator/scenarios/releases.ts';
import { loadSetup } from '#site/exercises/index.ts';
import { clusterLabs } from './all-labs.ts';

async function isSolvable({ start, steps }, release) {
  const simulation = await loadSimulation({ ...start, release }, loadSetup).catch(() => undefined);
  return simulation !== undefined && steps.every((step) => !playStep(step, simulation));
}

const offered = clusterLabs.filter(({ start }) => supportsEveryRelease(specOf(start.cluster)));

describe.each(['8.4', '7.3'])('with Proxmox VE %s', (release) => {
  it.each(offered)('$id', async (lab) => {
    expect(await isSolvable(lab, release)).toBe(!lab.needsNewest);
  });
});
