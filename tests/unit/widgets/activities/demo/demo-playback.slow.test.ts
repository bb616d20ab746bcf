import { describe, expect, it } from 'vitest';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { tabOf } from '#course/web-interface/browser.ts';
import { loadExercise } from '#site/exercises/index.ts';
import '#widgets/activities/demo/click-mode.tsx';
import { initialInputMode } from '#widgets/activities/demo/demo-input-mode.ts';
import { DemoPlayback } from '#widgets/activities/demo/demo-playback.ts';
import { shownIndex, showsResult } from '#widgets/activities/demo/model.ts';
import { browserOf, showTab } from '#widgets/workbench/browser.ts';
import '#widgets/workbench/browser-view/index.ts';
import { yieldToPage } from '#widgets/workbench/scene/script-target.ts';
import { TerminalController } from '#widgets/workbench/terminal/terminal-controller.ts';
import { fieldsOf, samplesOf } from '../../../../released/samples.ts';
import { openScene } from '../../workbench/scene/open-scene.ts';

const liveDemo = await loadExercise('live-demo');
const TICK_MS = 50;
/** The first steps of the demo, which are enough to test playback. */
const opening = liveDemo.steps.slice(0, 5);
const POWER_OFF = { kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } } as const;

async function setUp(from = 0, run?: string, script = opening, chosen?: string[]) {
  const scene = openScene('demo', { scenario: 'empty-pair', lang: 'en', pace: 'paused' });
  const terminals = new TerminalController(scene, ['PMX1', 'PMX2', 'zeuge']);
  await scene.wake();
  if (run) await scene.open(run);
  const playback = new DemoPlayback(script, scene, terminals, {
    lang: 'en',
    prefersReducedMotion: false,
    from,
    chosen,
  });
  const status = () => {
    const play = playback.play.value;
    return `${script[shownIndex(play)]?.id} ${play.phase} ${play.state.kind}`;
  };
  const output = () =>
    (scene.world?.output ?? [])
      .slice(playback.play.value.outputFrom)
      .map(({ text }) => text)
      .join('');
  const until = (wanted: string) => {
    for (let tick = 0; tick < 20_000 && status() !== wanted; tick++) playback.tick(TICK_MS);
    expect(status()).toBe(wanted);
  };
  const fingerprint = () => scene.world && fingerprintOf(scene.world);
  return { scene, terminals, playback, status, output, until, fingerprint };
}

describe('playing', () => {
  it('types character by character, and finishes the step on the second press', async () => {
    const { playback, terminals, status } = await setUp();
    playback.next();
    playback.tick(TICK_MS);
    expect(terminals.shown).toEqual({ session: 'PMX1', text: 'p' });
    playback.tick(TICK_MS);
    expect(terminals.shown.text).toMatch(/^pv/);
    playback.next();
    expect(status()).toBe('look-around done paused');
    expect([terminals.active.value, terminals.line('PMX1').text]).toEqual(['PMX2', '']);
  });

  it('keeps a result with its own output until the next step starts', async () => {
    const { playback, scene, output, until, status } = await setUp();
    await playback.jump(2);
    playback.next();
    expect([showsResult(playback.play.value), output()]).toEqual([false, '']);
    until('alone done paused');
    expect([showsResult(playback.play.value), scene.pace.value]).toEqual([true, 'paused']);
    expect(output()).toMatch(/^pvecm status.*Quorum: +1/s);
    await playback.back();
    expect(status()).toBe('create done paused');
    expect(output()).toMatch(/^pvecm create/);
    expect(output()).not.toContain('pvecm status');
  });

  it('reaches the same cluster by playing as by jumping', async () => {
    const [played, jumped] = [await setUp(), await setUp()];
    played.playback.start();
    played.until('two-of-two done finished');
    await jumped.playback.jump(opening.length);
    expect(jumped.fingerprint()).toBe(played.fingerprint());
  });

  it('drops a jump when another one starts', async () => {
    const { playback, status } = await setUp();
    await Promise.all([playback.jump(4), playback.jump(1)]);
    expect(status()).toBe('create ready paused');
  });

  it('returns to the first step of the page after a reset', async () => {
    const { playback, scene, status } = await setUp(2);
    await playback.jump(4);
    await scene.reset();
    await playback.begin();
    expect(status()).toBe('alone ready paused');
  });
});

describe('leaving the script', () => {
  it('stops typing at a key press, and says what is missing to resume', async () => {
    const { playback, terminals, status } = await setUp();
    await playback.jump(1);
    playback.next();
    terminals.press('PMX1', { name: 'c', ctrl: true, alt: false });
    playback.tick(TICK_MS);
    expect(status()).toBe('create running taken-over');
    playback.next();
    expect(playback.play.value.astray?.reasons[0]).toContain('pve-cluster');
    await playback.returnToStep();
    expect([status(), playback.play.value.astray]).toEqual(['create ready paused', undefined]);
  });

  it.each([4, 5])('runs the clock for a fault after step %i, and discards it', async (step) => {
    const { playback, scene, status, fingerprint } = await setUp();
    await playback.jump(step, true);
    const before = [status(), fingerprint(), 'paused'];
    scene.apply(POWER_OFF);
    await yieldToPage();
    expect([showsResult(playback.play.value), scene.pace.value]).toEqual([false, '10']);
    scene.advance(20_000);
    await playback.returnToStep();
    expect([status(), fingerprint(), scene.pace.value]).toEqual(before);
  });

  it.each([
    [2, 'alone'],
    [3, 'join'],
  ])('keeps a harmless command after step %i and skips nothing', async (step, next) => {
    const { playback, scene, terminals, status, output } = await setUp();
    await playback.jump(step, true);
    terminals.run('PMX1', 'touch note');
    await yieldToPage();
    playback.next();
    expect([status(), output()]).toEqual([`${next} ready paused`, '']);
    expect(scene.world?.os.PMX1?.files).toHaveProperty(['/root/note']);
  });

  it('restores the steps that a rewind and a fault have cut off', async () => {
    const { playback, scene, fingerprint } = await setUp();
    await playback.jump(4);
    const before = fingerprint();
    scene.rewindTo(1000);
    await yieldToPage();
    scene.apply(POWER_OFF);
    await playback.returnToStep();
    expect(fingerprint()).toBe(before);
  });
});

describe('saved runs', () => {
  it.each([false, true])('open at the same point and can go back (own command: %s)', async (hasTyped) => {
    const saved = await setUp();
    await saved.playback.jump(4, true);
    if (hasTyped) saved.terminals.run('PMX1', 'hostname');
    await yieldToPage();
    const { playback, status, output, fingerprint } = await setUp(0, saved.scene.save());
    await playback.begin(saved.playback.linkFields);
    expect([status(), output(), fingerprint()]).toEqual([
      saved.status(),
      saved.output(),
      saved.fingerprint(),
    ]);
    await playback.back();
    expect(status()).toBe('alone done paused');
    expect(output()).toMatch(/^pvecm status/);
  });

  it.each<Record<string, string>>([{}, { step: 'unknown', phase: 'done' }])(
    'open unchanged without a position: %o',
    async (fields) => {
      const saved = await setUp();
      await saved.playback.jump(2);
      const { playback, status, fingerprint } = await setUp(0, saved.scene.save());
      await playback.begin(fields);
      expect([status(), fingerprint()]).toEqual(['create done taken-over', saved.fingerprint()]);
      playback.next();
      expect(status()).toBe('alone ready paused');
      await playback.jump(1);
      await saved.playback.jump(1);
      expect(fingerprint()).toBe(saved.fingerprint());
    },
  );

  it('continue after the failover from a released link, which has no position', async () => {
    const indexOf = (step: string) => liveDemo.steps.findIndex(({ id }) => id === step);
    const [link] = samplesOf('run')
      .filter(({ name }) => name === 'live demo before the failure')
      .map(fieldsOf);
    const { playback, scene, status } = await setUp(indexOf('arm'), link?.run, liveDemo.steps);
    await playback.begin({});
    playback.next();
    for (const step of ['recovery', 'measure', 'power-on', 'rescue', 'tidy']) {
      await playback.jump(indexOf(step));
      await scene.open(scene.save() ?? '');
      await playback.begin({});
      playback.next();
      expect(status()).toBe(`${step} ready paused`);
    }
  });

  it('continue from a talk that was stored without phase and output marks', async () => {
    const saved = await setUp();
    await saved.playback.jump(3);
    const { memory } = saved.playback.shown;
    const marks = memory.marks.map((mark) => mark && { position: mark.position, atMs: mark.atMs });
    const { playback, status, until } = await setUp(0, saved.scene.save());
    playback.follow({ play: { state: { kind: 'paused' }, stepIndex: 3 }, memory: { ...memory, marks } });
    await playback.takeLead();
    expect(status()).toBe('join ready paused');
    playback.next();
    until('join done paused');
  });
});

describe('the demo in Click mode', () => {
  async function setUpClicked(index = 0) {
    const demo = await setUp();
    await demo.playback.chooseInputMode('click');
    await demo.playback.jump(index);
    const browser = browserOf(demo.scene);
    const dialog = (host = 'PMX1') => tabOf(browser.state.value, host).dialog;
    const untilTyping = () => {
      demo.playback.next();
      for (let tick = 0; tick < 500 && !Object.values(dialog()?.entered ?? {}).includes('pve'); tick++)
        demo.playback.tick(TICK_MS);
      expect(Object.values(dialog().entered)).toEqual(['pve']);
    };
    return { ...demo, browser, dialog, untilTyping };
  }

  it('points at a field while it fills it, and leaves no dialog after a jump', async () => {
    const { playback, browser, dialog, untilTyping } = await setUpClicked(1);
    untilTyping();
    expect(browser.marker.value).toEqual({ control: expect.stringMatching(/^field:/), style: 'pointer' });
    expect(browser.isScripted.value).toBe(true);
    await playback.jump(3);
    expect([dialog(), browser.marker.value]).toEqual([undefined, undefined]);
  });

  it('gives the same cluster and page by playing, skipping, jumping and going back', async () => {
    const [played, skipped, jumped] = [await setUpClicked(), await setUpClicked(1), await setUpClicked(5)];
    played.playback.start();
    played.until('join done playing');
    skipped.untilTyping();
    showTab(skipped.scene, 'PMX2');
    for (let press = 0; press < 5; press++) skipped.playback.next();
    await jumped.playback.back();
    for (const other of [skipped, jumped]) {
      expect(other.status()).toBe('join done paused');
      expect(other.fingerprint()).toBe(played.fingerprint());
      expect(other.browser.state.value).toEqual(played.browser.state.value);
    }
  });

  it('gives the reason for using the Shell until the next click', async () => {
    const { playback, browser, until } = await setUpClicked(2);
    playback.next();
    until('alone done paused');
    expect([playback.play.value.shellReason, browser.state.value.front]).toEqual(['votes', undefined]);
    playback.next();
    playback.tick(TICK_MS);
    expect(playback.play.value.shellReason).toBeUndefined();
  });

  it('leaves a half-filled dialog open when the user takes over', async () => {
    const { playback, terminals, browser, dialog, status, untilTyping } = await setUpClicked(1);
    untilTyping();
    terminals.onUserInput();
    playback.tick(1000);
    expect([status(), Object.values(dialog().entered)]).toEqual(['create running taken-over', ['pve']]);
    expect([browser.marker.value, browser.isScripted.value]).toEqual([undefined, false]);
    await playback.returnToStep();
    expect([status(), dialog()]).toEqual(['create ready paused', undefined]);
  });

  it('restarts a running step, or repeats a finished one, when the input mode changes', async () => {
    const clicked = await setUpClicked(2);
    const { playback, browser, output, until, status, fingerprint, untilTyping } = await setUpClicked(1);
    untilTyping();
    await playback.chooseInputMode('type');
    until('create done paused');
    expect([browser.state.value.front, output()]).toEqual([
      undefined,
      expect.stringMatching(/^pvecm create/),
    ]);
    await playback.chooseInputMode('click');
    expect([status(), fingerprint()]).toEqual(['create done paused', clicked.fingerprint()]);
    await playback.jump(3, true);
    await playback.chooseInputMode('type');
    await playback.back();
    expect([status(), output()]).toEqual(['create done paused', expect.stringMatching(/^pvecm create/)]);
  });

  it('is restored from a link, with the page that shows the result', async () => {
    const saved = await setUpClicked();
    await saved.playback.jump(2, true);
    const { playback, scene, fingerprint } = await setUp(0, saved.scene.save());
    const fields = saved.playback.linkFields;
    await playback.begin(fields, initialInputMode(fields));
    expect([playback.play.value, fingerprint()]).toEqual([saved.playback.play.value, saved.fingerprint()]);
    expect(browserOf(scene).state.value).toEqual(saved.browser.state.value);
  });

  it('finishes the step that another window was in the middle of', async () => {
    const [first, whole] = [await setUpClicked(1), await setUpClicked(2)];
    first.playback.next();
    const shown = first.playback.shown;
    for (let tick = 0; tick < 1000 && !first.scene.world.shell.requests?.at(-1)?.upid; tick++)
      first.playback.tick(TICK_MS);
    const { playback, status, fingerprint } = await setUp(0, first.scene.save());
    playback.follow(shown);
    await playback.takeLead();
    expect([status(), playback.play.value.form]).toEqual(['create done paused', 'click']);
    expect(fingerprint()).toBe(whole.fingerprint());
  });
});

describe('a choice of steps', () => {
  const chosen = ['join', 'create', 'removed-since'];

  it('runs the other steps without showing them, and ends with the last chosen one', async () => {
    const [all, some] = [await setUp(), await setUp(0, undefined, opening, chosen)];
    const { playback, status, output, until } = some;
    await playback.takeLead();
    expect(status()).toBe('create ready paused');
    playback.next();
    until('create done paused');
    playback.next();
    await expect.poll(status).toBe('join ready paused');
    expect(output()).not.toContain('pvecm status');
    playback.next();
    until('join done finished');
    await all.playback.jump(4);
    expect(some.fingerprint()).toBe(all.fingerprint());
  });

  it('goes back to the result of the previous chosen step, then to its start', async () => {
    const { playback, status, output } = await setUp(0, undefined, opening, chosen);
    await playback.jump(3);
    await playback.back();
    expect(status()).toBe('create done paused');
    expect(output()).toMatch(/^pvecm create/);
    await playback.back();
    expect(status()).toBe('create ready paused');
  });

  it('resumes at a chosen step after the presenter took over', async () => {
    const { playback, status } = await setUp(0, undefined, opening, chosen);
    await playback.jump(2, true);
    playback.takeOver();
    playback.next();
    await expect.poll(status).toBe('join ready paused');
  });

  it.each([2, 5])('starts again if a reload restores step %i, which is no longer chosen', async (step) => {
    const { playback: before, scene, terminals } = await setUp();
    await before.jump(step);
    const playback = new DemoPlayback(opening, scene, terminals, {
      lang: 'en',
      prefersReducedMotion: false,
      chosen,
    });
    playback.follow(before.shown);
    await playback.takeLead();
    expect(playback.play.value).toMatchObject({ stepIndex: 1, phase: 'ready', state: { kind: 'paused' } });
  });
});
