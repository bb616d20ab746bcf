/** The figures that only the recordings of Proxmox VE's tools have. */
import type { PveFigures } from '#site/conformance/schema.ts';
import type { ScenarioResult } from '../result.ts';
import { followsOldGuides } from './read.ts';

export const PVE_FAMILY = 'pve';
export const PVE_MANAGER_VERSION = '9.2.11';

export function pveFigures(results: readonly ScenarioResult[]): PveFigures {
  const steps = results
    .filter(({ scenario }) => !followsOldGuides(scenario))
    .flatMap((result) => result.steps);
  const deciding = steps.flatMap((step) => (step.deciding?.length ? [step.deciding] : []));
  return {
    steps: steps.length,
    stepsPassed: steps.filter(({ isEqual }) => isEqual).length,
    deciding: deciding.length,
    decidingPassed: deciding.filter((all) => all.every(({ isEqual }) => isEqual)).length,
  };
}

/** Formats these figures, and the recordings that are not replayed, by reason. */
export function renderPve(
  results: readonly ScenarioResult[] | undefined,
  unreplayed: readonly { readonly name: string; readonly reason: string }[],
): string {
  const { steps, stepsPassed, deciding, decidingPassed } = pveFigures(results ?? []);
  const figures = `${PVE_FAMILY} without the earlier run: ${stepsPassed}/${steps} steps, ${decidingPassed}/${deciding} outputs with deciding lines\n`;
  const reasons = [...new Set(unreplayed.map(({ reason }) => reason))].map((reason) => {
    const names = unreplayed.filter((one) => one.reason === reason).map(({ name }) => name);
    return `  Not replayed, because ${reason}:\n    ${names.join(', ')}\n`;
  });
  return [results ? figures : '', ...reasons].join('');
}
