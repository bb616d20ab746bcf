import { gunzipSync } from 'node:zlib';
import { describe, expect, it, vi } from 'vitest';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { preparedDemo } from '#site/worlds/demo-steps.ts';
import '#widgets/activities/demo/click-mode.tsx';
import { DemoPlayback } from '#widgets/activities/demo/demo-playback.ts';
import { planOfVersion, VERSIONS, type Version } from '#widgets/activities/demo/opening.ts';
import { START_FILE, type StepFiles } from '#widgets/activities/demo/step-files.ts';
import '#widgets/workbench/browser-view/index.ts';
import type { InputMode } from '#widgets/workbench/input-mode.ts';
import { onLearnerInput } from '#widgets/workbench/scene/inputs.ts';
import { yieldToPage } from '#widgets/workbench/scene/script-target.ts';
import { TerminalController } from '#widgets/workbench/terminal/terminal-controller.ts';
import { openScene } from '../../workbench/scene/open-scene.ts';

const { steps } = await loadExercise('live-demo', 'en');
const prepared = await preparedDemo('en');
const fromBuild: StepFiles = async (name) => {
  const file = prepared.files.get(name);
  return file && gunzipSync(file).toString();
};
const indexOf = (step: string): number => steps.findIndex(({ id }) => id === step);

async function setUp(form: InputMode, files?: StepFiles, version: Version = 'whole') {
  const loadWorld = files === fromBuild ? () => fromBuild(START_FILE) : undefined;
  const scene = openScene('demo', { scenario: 'empty-pair', lang: 'en', pace: 'paused', loadWorld });
  const terminals = new TerminalController(scene, ['PMX1', 'PMX2', 'zeuge']);
  await scene.wake();
  const chosen = planOfVersion(version).steps;
  const playback = new DemoPlayback(steps, scene, terminals, {
    lang: 'en',
    prefersReducedMotion: false,
    files,
    chosen,
  });
  await playback.begin(undefined, form);
  return {
    scene,
    playback,
    state: (): string => fingerprintOf([scene.world, scene.run]),
    playStep(): void {
      playback.next();
      while (playback.play.value.state.kind === 'playing') playback.tick(250);
    },
    async takeOver(): Promise<void> {
      terminals.run('PMX2', 'touch note');
      await yieldToPage();
    },
  };
}

/** World and journal before each step and at the end, played by the clock without prepared steps. */
async function playAll(form: InputMode): Promise<readonly string[]> {
  const { state, playStep } = await setUp(form);
  const states = [state()];
  for (const _step of steps) {
    playStep();
    states.push(state());
  }
  return states;
}

const played = { type: await playAll('type'), click: await playAll('click') };

describe.each(['type', 'click'] as const)('seeking gives the same World as playing (%s)', (form) => {
  const states = played[form];

  // Both modes choose the steps of a version in the same way.
  it.each(form === 'type' ? VERSIONS : (['whole'] as const))(
    'forwards and backwards in the %s version, and continues identically',
    async (version) => {
      const { playback, scene, state, playStep, takeOver } = await setUp(form, fromBuild, version);
      const apply = vi.spyOn(scene, 'apply');
      for (const index of playback.selection.chosen) {
        await playback.seek(index);
        expect(state(), steps[index].id).toBe(states[index]);
      }
      expect(apply).not.toHaveBeenCalled();
      await playback.seek(steps.length);
      expect([state(), playback.play.value.state.kind]).toEqual([
        states[playback.selection.steps.length],
        'finished',
      ]);
      for (const index of playback.selection.chosen.toReversed()) {
        await takeOver();
        await playback.seek(index);
        expect(state(), steps[index].id).toBe(states[index]);
        playStep();
        expect(state(), `after ${steps[index].id}`).toBe(states[index + 1]);
      }
    },
  );

  it('in a link, after an undo and in the audience’s window', async () => {
    const [sought, linked, audience] = [await setUp(form, fromBuild), await setUp(form), await setUp(form)];
    for (const index of [indexOf('boot'), indexOf('recovery')]) {
      await sought.playback.seek(index);
      audience.scene.follow(sought.scene.shown);
      expect(audience.state()).toBe(states[index]);
    }
    await linked.scene.open(sought.scene.save());
    expect([linked.state(), linked.scene.notice.value]).toEqual([sought.state(), undefined]);
    for (const { scene } of [sought, linked]) scene.undo();
    expect(sought.state()).toBe(linked.state());
    await yieldToPage();
    await sought.playback.returnToStep();
    expect(sought.state()).toBe(states[indexOf('recovery')]);
  });
});

describe.each<[string, StepFiles | undefined]>([
  ['with prepared steps', fromBuild],
  ['when their download fails', async () => undefined],
  ['without them', undefined],
])('%s', (_name, files) => {
  it("the user's changes survive skipped steps, but not a seek", async () => {
    const { playback, scene, state, playStep, takeOver } = await setUp('type', files, 'short');
    await takeOver();
    playback.handBack();
    playStep();
    await playback.jump(indexOf('qdevice'));
    expect(scene.world.os.PMX2.files).toHaveProperty(['/root/note']);
    await playback.seek(indexOf('qdevice'));
    expect(state()).toBe(played.type[indexOf('qdevice')]);
  });

  it('a seek after a change of input mode gives the World of the new mode', async () => {
    const { playback, state } = await setUp('type', files);
    await playback.seek(3);
    await playback.chooseInputMode('click');
    await Promise.all([playback.seek(9), playback.seek(4)]);
    expect(state()).toBe(played.click[4]);
  });
});

it('replays when a download stalls', async () => {
  const { playback, state } = await setUp('type', () => new Promise(() => undefined));
  await playback.seek(2);
  expect(state()).toBe(played.type[2]);
});

it('does not report the inputs of a prepared step as the learner’s', async () => {
  const { playback, scene } = await setUp('click', fromBuild);
  const listener = vi.fn();
  onLearnerInput(scene, listener);
  await playback.seek(4);
  expect(listener).not.toHaveBeenCalled();
});
