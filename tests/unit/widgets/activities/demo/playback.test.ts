import { expect, it } from 'vitest';
import { loadExercise } from '../../../../../src/site/exercises/index.ts';
import { isLoading, shownIndex } from '../../../../../src/widgets/activities/demo/model.ts';
import { Performer } from '../../../../../src/widgets/activities/demo/performer.ts';
import { Playback } from '../../../../../src/widgets/activities/demo/playback.ts';
import { nextTurn } from '../../../../../src/widgets/workbench/scene/scene-stage.ts';
import { Desk } from '../../../../../src/widgets/workbench/terminal/desk.ts';
import { openScene } from '../../workbench/scene/open-scene.ts';

const steps = (await loadExercise('live-demo', 'de')).steps.slice(0, 6);
const SHORT = ['create', 'alone', 'two-of-two'];
const TICK_MS = 50;

async function setUp(playback = new Playback()) {
  const scene = openScene('demo', { scenario: 'empty-pair', lang: 'de', pace: 'paused' });
  const desk = new Desk(scene, ['PMX1', 'PMX2', 'zeuge']);
  await scene.wake();
  const performer = new Performer(steps, scene, desk, { lang: 'de', isCalm: true, chosen: SHORT });
  void performer.begin();
  playback.attach(performer);
  const status = async (): Promise<string> => {
    do await nextTurn();
    while (isLoading(performer.play.value));
    const play = performer.play.value;
    return `${steps[shownIndex(play)]?.id} ${play.phase} ${play.state.kind}`;
  };
  await status();
  return { desk, performer, playback, status };
}

it('plays only the chosen steps, with time to read each caption, and then starts again', async () => {
  const { performer, playback, status } = await setUp();
  const shownMs: Record<string, number> = {};
  playback.toggle();
  for (let now = await status(); now.endsWith('playing'); now = await status()) {
    shownMs[now] = (shownMs[now] ?? 0) + TICK_MS;
    performer.tick(TICK_MS);
  }
  expect([...new Set(Object.keys(shownMs).map((key) => key.split(' ')[0]))]).toEqual(SHORT);
  for (const [id, phase] of [
    ['create', 'done'],
    ['alone', 'ready'],
    ['alone', 'done'],
    ['two-of-two', 'ready'],
  ]) {
    const caption = steps.find((step) => step.id === id)?.[phase === 'done' ? 'done' : 'task'] ?? '';
    expect(shownMs[`${id} ${phase} playing`]).toBeGreaterThanOrEqual((caption.length / 15) * 1000);
  }
  expect([await status(), playback.isContinuous.value]).toEqual(['two-of-two done finished', false]);
  playback.toggle();
  expect(await status()).toBe('create ready playing');
});

it('keeps playing, or stays paused, across a seek', async () => {
  const { playback, status } = await setUp();
  playback.toggle();
  playback.seek(4);
  expect(await status()).toBe('two-of-two ready playing');
  playback.seek(2);
  playback.toggle();
  expect(await status()).toBe('alone ready paused');
});

it('applies the requests made before the demo had loaded', async () => {
  const early = new Playback();
  early.seek(2);
  early.toggle();
  expect(await (await setUp(early)).status()).toBe('alone ready playing');
});

it('stops when the viewer takes over, and returns to the script', async () => {
  const { desk, performer, playback, status } = await setUp();
  playback.toggle();
  performer.tick(TICK_MS, () => desk.line('PMX1').text !== 'pve');
  desk.type('PMX1', 'qm');
  expect([await status(), desk.line('PMX1').text]).toEqual(['create running taken-over', 'qm']);
  playback.toggle();
  expect(await status()).toBe('create ready playing');
});

it('keeps its position when the version changes', async () => {
  const { playback, status } = await setUp();
  playback.switchSteps(undefined);
  expect(await status()).toBe('look-around ready paused');
  for (const [index, expected] of [
    [3, 'ready paused'],
    [6, 'done finished'],
  ] as const) {
    playback.seek(index);
    await status();
    playback.switchSteps(SHORT);
    expect(await status()).toBe(`two-of-two ${expected}`);
    playback.switchSteps(undefined);
    expect(await status()).toBe('two-of-two ready paused');
  }
});
