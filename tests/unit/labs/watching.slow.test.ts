/** Tests what the learner sees while a lab's fault takes effect. */
import { expect, it } from 'vitest';
import { clusterView } from '#widgets/workbench/picture/model/index.ts';
import { storyView } from '#widgets/workbench/timeline/story-view.ts';
import { type Learner, openLab } from './learner.ts';

const stepOf = ({ controller, view }: Learner) => controller.lab.steps[view().stepIndex];

function typeSolution(learner: Learner): void {
  for (const line of stepOf(learner).solution)
    if (line.kind === 'command') learner.type(line.host, line.text);
}

function pressButtons(learner: Learner): void {
  for (const line of stepOf(learner).solution) if (line.kind === 'fault') learner.press(line.fault);
}

function watchAndAnswer(learner: Learner): void {
  const { controller } = learner;
  expect(controller.isPredicting).toBe(true);
  pressButtons(learner);
  controller.clock.wait();
  learner.untilPaused();
  learner.answer();
}

it('LAB-10 shows the failover, and keeps its downtime after the failback', async () => {
  const learner = await openLab('LAB-10');
  const downtimeMs = () => clusterView(learner.stage.world, 'en').summary?.counters[0]?.ms;
  typeSolution(learner);
  watchAndAnswer(learner);
  watchAndAnswer(learner);
  const measuredMs = downtimeMs();
  expect(measuredMs).toBeGreaterThan(60_000);
  pressButtons(learner);
  expect([stepOf(learner), downtimeMs()]).toEqual([undefined, measuredMs]);
  expect(clusterView(learner.stage.world, 'en').nodes[0]?.guests).toMatchObject([
    { status: 'running', ha: 'HA' },
  ]);
});

it('LAB-12 asks for a prediction and then shows the failover', async () => {
  const learner = await openLab('LAB-12');
  watchAndAnswer(learner);
  watchAndAnswer(learner);
  expect(stepOf(learner)?.id).toBe('two');
});

it.each([1, 2000, 4000, 610_000])('L5.2 loses lines in a power cut after %i ms', async (ms) => {
  const learner = await openLab('L5.2');
  typeSolution(learner);
  typeSolution(learner);
  learner.scene.advance(ms);
  pressButtons(learner);
  expect(learner.view().questions).toHaveLength(1);
});

it('L5.2 loses lines even if the loop was interrupted just before the power cut', async () => {
  const learner = await openLab('L5.2');
  typeSolution(learner);
  typeSolution(learner);
  learner.scene.apply({ kind: 'shell.key', session: 'PMX1', key: 'ctrl-c' });
  learner.untilPaused();
  pressButtons(learner);
  expect(learner.view().questions).toHaveLength(1);
});

it('L1.4 asks for a prediction in a step without goals, then follows the restart of VM 100', async () => {
  const learner = await openLab('L1.4');
  const { controller, stage, scene } = learner;
  const story = () => storyView(stage.world, 'en', scene.startMs.peek());
  expect([controller.isPredicting, story()]).toEqual([true, undefined]);
  controller.predict('both');
  expect(controller.isPredicting).toBe(false);
  expect(clusterView(stage.world, 'en').nodes[1]?.guests).toMatchObject([{ status: 'running' }]);
  typeSolution(learner);
  learner.answer();
  pressButtons(learner);
  typeSolution(learner);
  expect(story()?.phases.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(['powered-on', 'guest-starts']),
  );
  expect(story()?.steps.filter(({ atMs }) => atMs < scene.startMs.peek())).toEqual([]);
  const [downtime] = clusterView(stage.world, 'en').summary?.counters ?? [];
  expect(downtime?.label).toBe('VM 100 downtime');
  expect(downtime?.ms).toBeGreaterThan(90_000);
});

it('LAB-10 keeps the whole failover on the timeline although replication fails too', async () => {
  const learner = await openLab('LAB-10');
  for (let step = 0; step < 3; step++) learner.solve();
  const { phases } = storyView(learner.stage.world, 'en', learner.scene.startMs.peek());
  expect(phases.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(['partition', 'watchdog-reset', 'fence', 'guest-answers']),
  );
});
