import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { preparedDemo } from '#site/worlds/demo-steps.ts';
import '#widgets/activities/demo/click-mode.tsx';
import { DemoPlayback } from '#widgets/activities/demo/demo-playback.ts';
import { isLoading, shownIndex } from '#widgets/activities/demo/model.ts';
import { planOfVersion } from '#widgets/activities/demo/opening.ts';
import { shownSteps } from '#widgets/activities/demo/outline.ts';
import { PlaybackControls } from '#widgets/activities/demo/playback-controls.ts';
import { withoutPastDowntime } from '#widgets/activities/demo/slide-picture.ts';
import { elapsedMs, lengthMs, targetAt, timelineOf } from '#widgets/activities/demo/timeline.ts';
import '#widgets/workbench/browser-view/index.ts';
import type { InputMode } from '#widgets/workbench/input-mode.ts';
import { clusterView } from '#widgets/workbench/picture/model/index.ts';
import { yieldToPage } from '#widgets/workbench/scene/script-target.ts';
import { TerminalController } from '#widgets/workbench/terminal/terminal-controller.ts';
import { openScene } from '../../workbench/scene/open-scene.ts';

const TICK_MS = 50;
const { steps } = await loadExercise('live-demo', 'en');
const { files, times } = await preparedDemo('en');

async function setUp(form: InputMode, prefersReducedMotion = false, chosen = planOfVersion('short').steps) {
  const scene = openScene('demo', { scenario: 'empty-pair', lang: 'en', pace: 'paused' });
  await scene.wake();
  const playback = new DemoPlayback(steps, scene, new TerminalController(scene, ['PMX1', 'PMX2', 'zeuge']), {
    lang: 'en',
    prefersReducedMotion,
    chosen,
    files: async (name) => gunzipSync(files.get(name)).toString(),
  });
  await playback.begin(undefined, form);
  const controls = new PlaybackControls();
  controls.attach(playback);
  const timeline = timelineOf(shownSteps(steps, playback.selection.chosen), form, times);
  const elapsed = () => elapsedMs(timeline, playback.play.value, playback.offsetMs.value);
  /** Presses Play, and returns the real time until the demo has ended or `stops` returns true. */
  async function play(stops: (realMs: number) => boolean = () => false): Promise<number> {
    controls.toggle();
    let realMs = 0;
    while (playback.play.value.state.kind !== 'finished' && !stops(realMs)) {
      if (isLoading(playback.play.value) || playback.play.value.state.kind === 'paused') await yieldToPage();
      else {
        playback.tick(TICK_MS);
        realMs += TICK_MS;
      }
    }
    controls.pause();
    return realMs;
  }
  return { scene, playback, controls, timeline, elapsed, play, state: () => fingerprintOf(scene.world) };
}

describe.each(['type', 'click'] as const)('the playing time (%s)', (form) => {
  it('is what playing takes, at every speed and with reduced motion, and never changes the result', async () => {
    const results = new Set<string>();
    for (const [speed, prefersReducedMotion] of [
      [1, false],
      [1.5, true],
      [2, false],
    ] as const) {
      const { controls, timeline, elapsed, play, state } = await setUp(form, prefersReducedMotion);
      controls.setSpeed(speed);
      let worstMs = 0;
      const realMs = await play((ms) => {
        worstMs = Math.max(worstMs, Math.abs(elapsed() - ms * speed));
        return false;
      });
      expect(worstMs).toBeLessThan(0.01 * lengthMs(timeline));
      expect(Math.abs(realMs * speed - lengthMs(timeline))).toBeLessThan(0.01 * lengthMs(timeline));
      expect(elapsed()).toBe(lengthMs(timeline));
      results.add(state());
    }
    expect(results.size).toBe(1);
  });

  it('is where a seek lands, with the cluster that playing has at that time', async () => {
    const [played, sought] = [await setUp(form), await setUp(form)];
    const phases = new Set<string>();
    for (let share = 0.03; share < 1; share += 0.04) {
      await played.play(() => played.elapsed() >= share * lengthMs(played.timeline));
      const ms = played.elapsed();
      const step = sought.timeline.find(({ endMs }) => ms < endMs);
      await sought.playback.seek(...targetAt(step, ms));
      const { phase, state } = sought.playback.play.value;
      expect(sought.elapsed()).toBeCloseTo(ms);
      expect([sought.state(), state.kind], `${step.id} ${phase}`).toEqual([played.state(), 'paused']);
      phases.add(phase);
    }
    expect(phases.size).toBe(3);
  });
});

it('a pause keeps the rest of a caption’s time', async () => {
  const { playback, play, elapsed } = await setUp('type');
  await play((ms) => ms >= 1000);
  await play((ms) => ms >= 1000);
  expect([elapsed(), playback.play.value.phase]).toEqual([2000, 'ready']);
});

it('shows no downtime until the power is cut', async () => {
  const { scene, playback, play } = await setUp(
    'type',
    false,
    steps.map(({ id }) => id),
  );
  const withDowntime = new Set<string>();
  await play((ms) => {
    const { id } = steps[shownIndex(playback.play.value)];
    const view = ms % 500 === 0 ? withoutPastDowntime(clusterView(scene.world, 'en'), 0, true) : undefined;
    if (view?.summary?.counters.some((counter) => counter.id === 'downtime')) withDowntime.add(id);
    return id === 'measure';
  });
  expect([...withDowntime].slice(0, 3)).toEqual(['plug', 'recovery', 'boot']);
});
