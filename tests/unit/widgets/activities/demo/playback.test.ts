import { expect, it } from 'vitest';
import { loadExercise } from '#site/exercises/index.ts';
import { DemoPlayback } from '#widgets/activities/demo/demo-playback.ts';
import { isLoading, shownIndex } from '#widgets/activities/demo/model.ts';
import { PlaybackControls } from '#widgets/activities/demo/playback-controls.ts';
import { yieldToPage } from '#widgets/workbench/scene/script-target.ts';
import { TerminalController } from '#widgets/workbench/terminal/terminal-controller.ts';
import { openScene } from '../../workbench/scene/open-scene.ts';

const { steps: script } = await loadExercise('live-demo', 'de');
const steps = script.slice(0, 6);
const SHORT = ['create', 'alone', 'two-of-two'];
const TICK_MS = 50;

async function setUp(controls = new PlaybackControls(), options = {}) {
  const scene = openScene('demo', { scenario: 'empty-pair', lang: 'de', pace: 'paused' });
  const terminals = new TerminalController(scene, ['PMX1', 'PMX2', 'zeuge']);
  await scene.wake();
  const playback = new DemoPlayback('wraps' in options ? script : steps, scene, terminals, {
    lang: 'de',
    prefersReducedMotion: true,
    chosen: SHORT,
    ...options,
  });
  void playback.begin();
  controls.attach(playback);
  const status = async (): Promise<string> => {
    do await yieldToPage();
    while (isLoading(playback.play.value));
    const play = playback.play.value;
    return `${steps[shownIndex(play)]?.id} ${play.phase} ${play.state.kind}`;
  };
  await status();
  return { terminals, playback, controls, status };
}

it('plays only the chosen steps, with time to read each caption, and then starts again', async () => {
  const { playback, controls, status } = await setUp();
  const shownMs: Record<string, number> = {};
  controls.toggle();
  for (let now = await status(); now.endsWith('playing'); now = await status()) {
    shownMs[now] = (shownMs[now] ?? 0) + TICK_MS;
    playback.tick(TICK_MS);
  }
  expect([...new Set(Object.keys(shownMs).map((key) => key.split(' ')[0]))]).toEqual(SHORT);
  for (const [id, phase] of [
    ['create', 'ready'],
    ['create', 'done'],
    ['alone', 'ready'],
    ['alone', 'done'],
    ['two-of-two', 'ready'],
  ]) {
    const caption = steps.find((step) => step.id === id)?.[phase === 'done' ? 'done' : 'task'] ?? '';
    expect(shownMs[`${id} ${phase} playing`]).toBeGreaterThanOrEqual((caption.length / 15) * 1000);
  }
  expect([await status(), controls.isContinuous.value]).toEqual(['two-of-two done finished', false]);
  controls.toggle();
  expect(await status()).toBe('create ready playing');
});

it('keeps playing, or stays paused, across a seek', async () => {
  const { controls, status } = await setUp();
  controls.toggle();
  controls.seek(4);
  expect(await status()).toBe('two-of-two ready playing');
  controls.seek(2);
  controls.toggle();
  expect(await status()).toBe('alone ready paused');
});

it('applies the requests made before the demo had loaded', async () => {
  const early = new PlaybackControls();
  early.seek(2);
  early.toggle();
  expect(await (await setUp(early)).status()).toBe('alone ready playing');
});

it('stops when the viewer takes over, and returns to the script', async () => {
  const { terminals, playback, controls, status } = await setUp();
  controls.toggle();
  for (let tick = 0; tick < 1000 && playback.play.value.phase === 'ready'; tick++)
    playback.tick(TICK_MS, () => terminals.line('PMX1').text !== 'pve');
  terminals.type('PMX1', 'qm');
  expect([await status(), terminals.line('PMX1').text]).toEqual(['create running taken-over', 'qm']);
  controls.toggle();
  expect(await status()).toBe('create ready playing');
});

it('keeps its position when the version changes', async () => {
  const { controls, status } = await setUp();
  controls.switchSteps({});
  expect(await status()).toBe('look-around ready paused');
  for (const [index, expected] of [
    [3, 'ready paused'],
    [6, 'done finished'],
  ] as const) {
    controls.seek(index);
    await status();
    controls.switchSteps({ steps: SHORT });
    expect(await status()).toBe(`two-of-two ${expected}`);
    controls.switchSteps({});
    expect(await status()).toBe('two-of-two ready paused');
  }
});

it('wraps from the latest chosen step to the earliest, and ends before the step that it began with', async () => {
  const chosen = ['two-of-two', 'witness', 'create', 'join'];
  const { playback, controls, status } = await setUp(undefined, { chosen, wraps: true });
  const seen = new Set<string>();
  controls.toggle();
  for (let now = await status(); now.endsWith('playing'); now = await status()) {
    seen.add(now.split(' ')[0]);
    playback.tick(4 * TICK_MS);
  }
  expect([...seen, await status()]).toEqual([...chosen, 'join done finished']);
  for (const id of ['create', 'witness', 'two-of-two']) {
    await playback.back();
    expect(await status()).toBe(`${id} done paused`);
  }
  controls.seek(4, true);
  expect(await status()).toBe('join done finished');
  controls.toggle();
  expect(await status()).toBe('two-of-two ready playing');
});

it('shows a step with a question first, and starts it with the next press', async () => {
  const { playback, status } = await setUp(undefined, { pausesBefore: 'alone' });
  const seen = [];
  for (let press = 0; press < 4; press++) {
    playback.next();
    seen.push(await status());
  }
  expect(seen.slice(1)).toEqual(['create done paused', 'alone ready paused', 'alone running playing']);
});
