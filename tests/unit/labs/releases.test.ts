/** Which labs can be done with an older Proxmox VE: those that do not say that they need the newest. */
import { describe, expect, it } from 'vitest';
import { labIds, loadLab } from '../../../labs/index.ts';
import { LabRun } from '../../../src/course/exercise/attempt.ts';
import type { Lab } from '../../../src/course/lab/lab.ts';
import { simulationStage } from '../../../src/course/script/stage.ts';
import { startSimulation } from '../../../src/shell/simulation.ts';
import type { ClusterSpec } from '../../../src/simulator/scenario.ts';
import { presets } from '../../../src/simulator/scenarios/presets.ts';
import { hasEveryRelease, withRelease } from '../../../src/simulator/scenarios/releases.ts';

const scenarios: Readonly<Record<string, ClusterSpec>> = presets;

function canBeOlder({ scenario }: Lab): boolean {
  const spec = scenarios[scenario];
  return spec !== undefined && hasEveryRelease(spec);
}

/** Does the solution of every step lead on? */
function isSolvable(lab: Lab, scenario: string): boolean {
  const run = new LabRun(lab, simulationStage(startSimulation(scenario)));
  if (run.prepare()) return false;
  for (const _ of lab.steps) {
    if (run.solve()) return false;
    for (const { id } of run.questions()) run.settle(id);
    run.advance();
  }
  return run.step === undefined;
}

const labs = (await Promise.all(labIds.map(loadLab))).filter((lab) => 'scenario' in lab);

describe.each(['8.4', '7.3'] as const)('with Proxmox VE %s', (release) => {
  it.each(labs.filter(canBeOlder).map((lab) => [lab.id, lab] as const))('%s', (_, lab) => {
    expect(isSolvable(lab, withRelease(lab.scenario, release))).toBe(!lab.needsNewest);
  });
});
