/** "Show the mistake" and its way back stop where the picture and the terminal show what their texts say. */
import { describe, expect, it } from 'vitest';
import { Attempt } from '#course/exercise/attempt.ts';
import { runAtOnce } from '#course/script/run.ts';
import { parseSolution } from '#course/script/script.ts';
import { simulationTarget } from '#course/script/target.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import type { Start } from '#course/start/start.ts';
import { loadExercise, loadSetup } from '#site/exercises/index.ts';
import { clusterView } from '#widgets/workbench/picture/model/index.ts';
import { clusterLabs } from './all-labs.ts';

type Part = 'mistake' | 'wayBack';

/** Longer than a watchdog's timeout, so that a pending reset or failover would show. */
const REST_MS = 120_000;

/** The learner plays the script `before` ahead of the first step. */
async function show(id: string, part: Part, before = '') {
  const lab = await loadExercise(id, 'en');
  const simulation = await loadSimulation(lab.start as Start, loadSetup);
  const attempt = new Attempt(lab, simulationTarget(simulation));
  runAtOnce(parseSolution(before), simulation);
  attempt.begin();
  while (attempt.step && attempt.step.id !== lab.mistake?.at) {
    attempt.solve();
    for (const question of attempt.evaluate().questions) attempt.markAnswered(question.id);
    expect(attempt.advance()).toBe(true);
  }
  const from = simulation.world.output.length;
  expect(attempt.makeMistake()).toBeUndefined();
  if (part === 'wayBack') expect(attempt.takeWayBack()).toBeUndefined();
  const output = simulation.world.output.slice(from).map(({ text }) => text);
  return {
    lab,
    simulation,
    output: output.join(''),
    summary: () => clusterView(simulation.world, 'en').summary,
  };
}

describe.each(clusterLabs.filter(({ mistake }) => mistake).map(({ id }) => id))('%s', (id) => {
  it.each<Part>(['mistake', 'wayBack'])('plays the %s until the picture has come to rest', async (part) => {
    const { simulation, summary } = await show(id, part);
    const shown = summary();
    simulation.apply({ kind: 'advance', ms: REST_MS });
    expect(summary()?.key, shown?.text).toBe(shown?.key);
  });

  it('quotes only messages that the terminal shows', async () => {
    const { lab, output } = await show(id, 'mistake');
    const { task, done } = lab.mistake?.step ?? {};
    for (const [, quoted] of `${task} ${done}`.matchAll(/“(.*?)”/g))
      expect(output).toContain(quoted.replaceAll('’', "'"));
  });
});

it.each<[string, Part, RegExp]>([
  ['LAB-12', 'mistake', /^VM 100 is now running on PMX3/],
  ['L10.1', 'mistake', /^Ceph is blocking/],
  ['L10.1', 'wayBack', /^All nodes are up/],
  ['L8.4', 'mistake', /too few copies: .* \(\d\.\d+%\)/],
  ['L8.4', 'wayBack', /too few copies: .* \(33\.333%\)/],
  ['LAB-11', 'mistake', /^All nodes are up/],
])('in %s, the picture’s sentence after the %s agrees with the text', async (id, part, sentence) => {
  expect((await show(id, part)).summary()?.text).toMatch(sentence);
});

const DETOUR =
  'PMX1# ha-manager add vm:100\n@ advance 1m\nPMX1# ha-manager migrate vm:100 PMX2\n@ advance 2m';

it.each([
  ['only PMX1', '', ['PMX1']],
  ['both nodes', DETOUR, ['PMX1', 'PMX2']],
])('ends the mistake of LAB-10 after the resets if HA was active on %s', async (_, before, reset) => {
  const { simulation, summary } = await show('LAB-10', 'mistake', before);
  const expired = simulation.world.events.filter(({ type }) => type === 'ha.watchdog-expired');
  expect(expired.map(({ host }) => host).sort()).toEqual(reset);
  expect(summary()?.text).toBe('No node has quorum, so VM 100 cannot start.');
});
