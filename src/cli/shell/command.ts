/**
 * Implements `quorate shell`: opens an interactive shell on the simulated cluster, or runs a script and prints its
 * transcript.
 */

import { parseArgs } from 'node:util';
import type { Start } from '#course/start/start.ts';
import { startSimulation } from '#shell/simulation.ts';
import { runInteractiveShell } from './interactive.ts';
import { playScript, readScript } from './script.ts';

async function clusterOf(lab: string): Promise<Start['cluster']> {
  const { LAB_CLUSTERS } = await import('./lab-clusters.ts');
  const cluster = Object.hasOwn(LAB_CLUSTERS, lab) ? LAB_CLUSTERS[lab] : undefined;
  if (cluster === undefined) throw new RangeError(`There is no lab '${lab}'.`);
  if (cluster === null) throw new RangeError(`The lab '${lab}' names no scenario.`);
  return cluster;
}

export async function runShell(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      lab: { type: 'string' },
      scenario: { type: 'string' },
      script: { type: 'string' },
      seed: { type: 'string', default: '1' },
    },
  });
  const cluster = values.lab === undefined ? (values.scenario ?? 'pair') : await clusterOf(values.lab);
  const script = values.script === undefined ? undefined : await readScript(values.script);
  const simulation = startSimulation(cluster, Number(values.seed));
  const [firstHost = 'PMX1'] = Object.keys(simulation.world.hardware.hosts);
  if (script === undefined) await runInteractiveShell(simulation, firstHost);
  else process.stdout.write(playScript(simulation, script, firstHost));
}
