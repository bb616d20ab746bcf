/** The simulated cluster in the user's own terminal, or a script played to a transcript. */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { decodeScript } from '../../src/course/script/decode.ts';
import { startSimulation } from '../../src/shell/simulation.ts';
import { converse } from './conversation.ts';
import { playScript } from './script.ts';

/** A lab names its scenario in its steps or in the demo script. The bundler needs both paths spelt out. */
async function loadLabModule(lab: string): Promise<unknown> {
  try {
    return await import(`../../labs/${lab}/lab.ts`).catch(() => import(`../../labs/${lab}/screenplay.ts`));
  } catch (cause) {
    throw new RangeError(`There is no lab '${lab}'.`, { cause });
  }
}

function namedScenario(exported: unknown): string | undefined {
  const isNamed = typeof exported === 'object' && exported !== null && 'scenario' in exported;
  return isNamed && typeof exported.scenario === 'string' ? exported.scenario : undefined;
}

async function scenarioOf(lab: string | undefined, scenario: string | undefined): Promise<string> {
  if (lab === undefined) return scenario ?? 'pair';
  const named = Object.values((await loadLabModule(lab)) ?? {})
    .map(namedScenario)
    .find((name) => name !== undefined);
  if (named === undefined) throw new RangeError(`The lab '${lab}' names no scenario.`);
  return named;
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
  const simulation = startSimulation(await scenarioOf(values.lab, values.scenario), Number(values.seed));
  const [firstHost = 'PMX1'] = Object.keys(simulation.world.hardware.hosts);
  if (values.script === undefined) await converse(simulation, firstHost);
  else process.stdout.write(playScript(simulation, decodeScript(readFileSync(values.script)), firstHost));
}
