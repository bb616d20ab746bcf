import { describe, expect, it } from 'vitest';
import { loadExercise } from '#site/exercises/index.ts';
import { DemoPlayback } from '#widgets/activities/demo/demo-playback.ts';
import { shownIndex } from '#widgets/activities/demo/model.ts';
import { yieldToPage } from '#widgets/workbench/scene/script-target.ts';
import { TerminalController } from '#widgets/workbench/terminal/terminal-controller.ts';
import { openScene } from '../../workbench/scene/open-scene.ts';

const steps = (await loadExercise('live-demo')).steps.slice(0, 5);
const TICK_MS = 50;

async function setUp(run?: string) {
  const scene = openScene('demo', { scenario: 'empty-pair', lang: 'en', pace: 'paused' });
  const terminals = new TerminalController(scene, ['PMX1', 'PMX2', 'zeuge']);
  await scene.wake();
  if (run) await scene.open(run);
  const playback = new DemoPlayback(steps, scene, terminals, { lang: 'en', prefersReducedMotion: false });
  const status = () => {
    const play = playback.play.value;
    return `${steps[shownIndex(play)]?.id} ${play.phase} ${play.state.kind}`;
  };
  return { scene, terminals, playback, status };
}

describe.each(['link', 'talk'])(
  'a reload from a saved %s keeps changes that the script has continued with',
  (kind) => {
    it.each([
      [0, 0, 'look-around ready paused'],
      [2, 0, 'alone ready paused'],
      // A talk finishes a running step, because its audience has seen it begin.
      [2, 1, `alone ${kind === 'talk' ? 'done' : 'ready'} paused`],
      [2, 2, 'alone done paused'],
      [2, 3, `join ${kind === 'talk' ? 'done' : 'ready'} paused`],
    ])('made before step %i, %i presses later', async (step, presses, expected) => {
      const saved = await setUp();
      await saved.playback.jump(step);
      saved.terminals.run('PMX1', 'touch note');
      await yieldToPage();
      saved.playback.handBack();
      for (let press = 0; press < presses; press++) saved.playback.next();
      for (let tick = 0; tick < 5; tick++) saved.playback.tick(TICK_MS);
      expect(saved.playback.hasChanges).toBe(true);

      const { playback, scene, status } = await setUp(saved.scene.save());
      if (kind === 'link') await playback.begin(saved.playback.linkFields);
      else {
        playback.follow(JSON.parse(JSON.stringify(saved.playback.shown)));
        await playback.takeLead();
      }
      expect([status(), playback.hasChanges]).toEqual([expected, true]);
      expect(scene.world?.os.PMX1?.files).toHaveProperty(['/root/note']);
      await playback.seek(step);
      expect(playback.hasChanges).toBe(false);
      expect(scene.world?.os.PMX1?.files).not.toHaveProperty(['/root/note']);
    });
  },
);

it('a window that leads before its demo has opened leaves the chosen input mode alone', async () => {
  const [speaker, audience] = [await setUp(), await setUp()];
  for (const { playback } of [speaker, audience]) playback.screen.choose('click');
  speaker.playback.follow(audience.playback.shown);
  await speaker.playback.takeLead();
  expect([speaker.status(), speaker.playback.play.value.form]).toEqual(['look-around ready paused', 'click']);
});
