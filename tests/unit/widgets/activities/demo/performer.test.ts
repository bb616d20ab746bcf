import { describe, expect, it } from 'vitest';
import { fingerprintOf } from '../../../../../src/course/base/fingerprint.ts';
import { tabOf } from '../../../../../src/course/web-interface/browser.ts';
import { loadExercise } from '../../../../../src/site/exercises/index.ts';
import '../../../../../src/widgets/activities/demo/clicked-form.tsx';
import { initialForm } from '../../../../../src/widgets/activities/demo/demo-form.ts';
import { shownIndex, showsResult } from '../../../../../src/widgets/activities/demo/model.ts';
import { Performer } from '../../../../../src/widgets/activities/demo/performer.ts';
import { browserOf, showTab } from '../../../../../src/widgets/workbench/browser.ts';
import '../../../../../src/widgets/workbench/browser-view/index.ts';
import { nextTurn } from '../../../../../src/widgets/workbench/scene/scene-stage.ts';
import { Desk } from '../../../../../src/widgets/workbench/terminal/desk.ts';
import { fieldsOf, samplesOf } from '../../../../released/samples.ts';
import { openScene } from '../../workbench/scene/open-scene.ts';

const liveDemo = await loadExercise('live-demo');
const TICK_MS = 50;
/** The first steps of the demo, which are enough to test playback. */
const opening = liveDemo.steps.slice(0, 5);
const POWER_OFF = { kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } } as const;

async function setUp(from = 0, run?: string, script = opening, chosen?: string[]) {
  const scene = openScene('demo', { scenario: 'empty-pair', lang: 'en', pace: 'paused' });
  const desk = new Desk(scene, ['PMX1', 'PMX2', 'zeuge']);
  await scene.wake();
  if (run) await scene.open(run);
  const performer = new Performer(script, scene, desk, { lang: 'en', isCalm: false, from, chosen });
  const status = () => {
    const play = performer.play.value;
    return `${script[shownIndex(play)]?.id} ${play.phase} ${play.state.kind}`;
  };
  const output = () =>
    (scene.world?.output ?? [])
      .slice(performer.play.value.outputFrom)
      .map(({ text }) => text)
      .join('');
  const until = (wanted: string) => {
    for (let tick = 0; tick < 20_000 && status() !== wanted; tick++) performer.tick(TICK_MS);
    expect(status()).toBe(wanted);
  };
  const fingerprint = () => scene.world && fingerprintOf(scene.world);
  return { scene, desk, performer, status, output, until, fingerprint };
}

describe('playing', () => {
  it('types character by character, and finishes the step on the second press', async () => {
    const { performer, desk, status } = await setUp();
    performer.next();
    performer.tick(TICK_MS);
    expect(desk.shown).toEqual({ session: 'PMX1', text: 'p' });
    performer.tick(TICK_MS);
    expect(desk.shown.text).toMatch(/^pv/);
    performer.next();
    expect(status()).toBe('look-around done paused');
    expect([desk.active.value, desk.line('PMX1').text]).toEqual(['PMX2', '']);
  });

  it('keeps a result with its own output until the next step starts', async () => {
    const { performer, scene, output, until, status } = await setUp();
    await performer.jump(2);
    performer.next();
    expect([showsResult(performer.play.value), output()]).toEqual([false, '']);
    until('alone done paused');
    expect([showsResult(performer.play.value), scene.pace.value]).toEqual([true, 'paused']);
    expect(output()).toMatch(/^pvecm status.*Quorum: +1/s);
    await performer.back();
    expect(status()).toBe('create done paused');
    expect(output()).toMatch(/^pvecm create/);
    expect(output()).not.toContain('pvecm status');
  });

  it('reaches the same cluster by playing as by jumping', async () => {
    const [played, jumped] = [await setUp(), await setUp()];
    played.performer.start();
    played.until('two-of-two done finished');
    await jumped.performer.jump(opening.length);
    expect(jumped.fingerprint()).toBe(played.fingerprint());
  });

  it('drops a jump when another one starts', async () => {
    const { performer, status } = await setUp();
    await Promise.all([performer.jump(4), performer.jump(1)]);
    expect(status()).toBe('create ready paused');
  });

  it('returns to the first step of the page after a reset', async () => {
    const { performer, scene, status } = await setUp(2);
    await performer.jump(4);
    await scene.reset();
    await performer.begin();
    expect(status()).toBe('alone ready paused');
  });
});

describe('leaving the script', () => {
  it('stops typing at a key press, and says what is missing to resume', async () => {
    const { performer, desk, status } = await setUp();
    await performer.jump(1);
    performer.next();
    desk.press('PMX1', { name: 'c', ctrl: true, alt: false });
    performer.tick(TICK_MS);
    expect(status()).toBe('create running taken-over');
    performer.next();
    expect(performer.play.value.astray?.reasons[0]).toContain('pve-cluster');
    await performer.returnToStep();
    expect([status(), performer.play.value.astray]).toEqual(['create ready paused', undefined]);
  });

  it.each([4, 5])('runs the clock for a fault after step %i, and discards it', async (step) => {
    const { performer, scene, status, fingerprint } = await setUp();
    await performer.jump(step, true);
    const before = [status(), fingerprint(), 'paused'];
    scene.apply(POWER_OFF);
    await nextTurn();
    expect([showsResult(performer.play.value), scene.pace.value]).toEqual([false, '10']);
    scene.advance(20_000);
    await performer.returnToStep();
    expect([status(), fingerprint(), scene.pace.value]).toEqual(before);
  });

  it.each([
    [2, 'alone'],
    [3, 'join'],
  ])('keeps a harmless command after step %i and skips nothing', async (step, next) => {
    const { performer, scene, desk, status, output } = await setUp();
    await performer.jump(step, true);
    desk.run('PMX1', 'touch note');
    await nextTurn();
    performer.next();
    expect([status(), output()]).toEqual([`${next} ready paused`, '']);
    expect(scene.world?.os.PMX1?.files).toHaveProperty(['/root/note']);
  });

  it('restores the steps that a rewind and a fault have cut off', async () => {
    const { performer, scene, fingerprint } = await setUp();
    await performer.jump(4);
    const before = fingerprint();
    scene.rewindTo(1000);
    await nextTurn();
    scene.apply(POWER_OFF);
    await performer.returnToStep();
    expect(fingerprint()).toBe(before);
  });
});

describe('saved runs', () => {
  it.each([false, true])('open at the same point and can go back (own command: %s)', async (hasTyped) => {
    const saved = await setUp();
    await saved.performer.jump(4, true);
    if (hasTyped) saved.desk.run('PMX1', 'hostname');
    await nextTurn();
    const { performer, status, output, fingerprint } = await setUp(0, saved.scene.save());
    await performer.begin(saved.performer.linkFields);
    expect([status(), output(), fingerprint()]).toEqual([
      saved.status(),
      saved.output(),
      saved.fingerprint(),
    ]);
    await performer.back();
    expect(status()).toBe('alone done paused');
    expect(output()).toMatch(/^pvecm status/);
  });

  it.each<Record<string, string>>([{}, { step: 'unknown', phase: 'done' }])(
    'open unchanged without a position: %o',
    async (fields) => {
      const saved = await setUp();
      await saved.performer.jump(2);
      const { performer, status, fingerprint } = await setUp(0, saved.scene.save());
      await performer.begin(fields);
      expect([status(), fingerprint()]).toEqual(['create done taken-over', saved.fingerprint()]);
      performer.next();
      expect(status()).toBe('alone ready paused');
      await performer.jump(1);
      await saved.performer.jump(1);
      expect(fingerprint()).toBe(saved.fingerprint());
    },
  );

  it('continue after the failover from a released link, which has no position', {
    timeout: 30_000,
  }, async () => {
    const indexOf = (step: string) => liveDemo.steps.findIndex(({ id }) => id === step);
    const [link] = samplesOf('run')
      .filter(({ name }) => name === 'live demo before the failure')
      .map(fieldsOf);
    const { performer, scene, status } = await setUp(indexOf('arm'), link?.run, liveDemo.steps);
    await performer.begin({});
    performer.next();
    for (const step of ['recovery', 'measure', 'power-on', 'rescue', 'tidy']) {
      await performer.jump(indexOf(step));
      await scene.open(scene.save() ?? '');
      await performer.begin({});
      performer.next();
      expect(status()).toBe(`${step} ready paused`);
    }
  });

  it('continue from a talk that was stored without phase and output marks', async () => {
    const saved = await setUp();
    await saved.performer.jump(3);
    const { memory } = saved.performer.shown;
    const marks = memory.marks.map((mark) => mark && { position: mark.position, atMs: mark.atMs });
    const { performer, status, until } = await setUp(0, saved.scene.save());
    performer.follow({ play: { state: { kind: 'paused' }, stepIndex: 3 }, memory: { ...memory, marks } });
    await performer.takeUp();
    expect(status()).toBe('join ready paused');
    performer.next();
    until('join done paused');
  });
});

describe('the demo in Click mode', () => {
  async function setUpClicked(index = 0) {
    const demo = await setUp();
    await demo.performer.chooseForm('click');
    await demo.performer.jump(index);
    const browser = browserOf(demo.scene);
    const dialog = (host = 'PMX1') => tabOf(browser.state.value, host).dialog;
    const untilTyping = () => {
      demo.performer.next();
      for (let tick = 0; tick < 500 && !Object.values(dialog()?.entered ?? {}).includes('pve'); tick++)
        demo.performer.tick(TICK_MS);
      expect(Object.values(dialog().entered)).toEqual(['pve']);
    };
    return { ...demo, browser, dialog, untilTyping };
  }

  it('points at a field while it fills it, and leaves no dialog after a jump', async () => {
    const { performer, browser, dialog, untilTyping } = await setUpClicked(1);
    untilTyping();
    expect(browser.marker.value).toEqual({ control: expect.stringMatching(/^field:/), style: 'pointer' });
    expect(browser.isScripted.value).toBe(true);
    await performer.jump(3);
    expect([dialog(), browser.marker.value]).toEqual([undefined, undefined]);
  });

  it('gives the same cluster and page by playing, skipping, jumping and going back', async () => {
    const [played, skipped, jumped] = [await setUpClicked(), await setUpClicked(1), await setUpClicked(5)];
    played.performer.start();
    played.until('join done playing');
    skipped.untilTyping();
    showTab(skipped.scene, 'PMX2');
    for (let press = 0; press < 5; press++) skipped.performer.next();
    await jumped.performer.back();
    for (const other of [skipped, jumped]) {
      expect(other.status()).toBe('join done paused');
      expect(other.fingerprint()).toBe(played.fingerprint());
      expect(other.browser.state.value).toEqual(played.browser.state.value);
    }
  });

  it('gives the reason for using the Shell until the next click', async () => {
    const { performer, browser, until } = await setUpClicked(2);
    performer.next();
    until('alone done paused');
    expect([performer.play.value.shellReason, browser.state.value.front]).toEqual(['votes', undefined]);
    performer.next();
    performer.tick(TICK_MS);
    expect(performer.play.value.shellReason).toBeUndefined();
  });

  it('leaves a half-filled dialog open when the user takes over', async () => {
    const { performer, desk, browser, dialog, status, untilTyping } = await setUpClicked(1);
    untilTyping();
    desk.onHands();
    performer.tick(1000);
    expect([status(), Object.values(dialog().entered)]).toEqual(['create running taken-over', ['pve']]);
    expect([browser.marker.value, browser.isScripted.value]).toEqual([undefined, false]);
    await performer.returnToStep();
    expect([status(), dialog()]).toEqual(['create ready paused', undefined]);
  });

  it('restarts a running step, or repeats a finished one, when the input mode changes', async () => {
    const clicked = await setUpClicked(2);
    const { performer, browser, output, until, status, fingerprint, untilTyping } = await setUpClicked(1);
    untilTyping();
    await performer.chooseForm('type');
    until('create done paused');
    expect([browser.state.value.front, output()]).toEqual([
      undefined,
      expect.stringMatching(/^pvecm create/),
    ]);
    await performer.chooseForm('click');
    expect([status(), fingerprint()]).toEqual(['create done paused', clicked.fingerprint()]);
    await performer.jump(3, true);
    await performer.chooseForm('type');
    await performer.back();
    expect([status(), output()]).toEqual(['create done paused', expect.stringMatching(/^pvecm create/)]);
  });

  it('is restored from a link, with the page that shows the result', async () => {
    const saved = await setUpClicked();
    await saved.performer.jump(2, true);
    const { performer, scene, fingerprint } = await setUp(0, saved.scene.save());
    const fields = saved.performer.linkFields;
    await performer.begin(fields, initialForm(fields));
    expect([performer.play.value, fingerprint()]).toEqual([saved.performer.play.value, saved.fingerprint()]);
    expect(browserOf(scene).state.value).toEqual(saved.browser.state.value);
  });

  it('restarts the step that another window was in the middle of', async () => {
    const [first, whole] = [await setUpClicked(1), await setUpClicked(2)];
    first.performer.next();
    const shown = first.performer.shown;
    for (let tick = 0; tick < 1000 && !first.scene.world.shell.requests?.at(-1)?.upid; tick++)
      first.performer.tick(TICK_MS);
    const { performer, status, until, fingerprint } = await setUp(0, first.scene.save());
    performer.follow(shown);
    await performer.takeUp();
    expect([status(), performer.play.value.form]).toEqual(['create ready paused', 'click']);
    performer.next();
    until('create done paused');
    expect(fingerprint()).toBe(whole.fingerprint());
  });
});

describe('a choice of steps', () => {
  const chosen = ['join', 'create', 'removed-since'];

  it('runs the other steps without showing them, and ends with the last chosen one', async () => {
    const [all, some] = [await setUp(), await setUp(0, undefined, opening, chosen)];
    const { performer, status, output, until } = some;
    await performer.takeUp();
    expect(status()).toBe('create ready paused');
    performer.next();
    until('create done paused');
    performer.next();
    await expect.poll(status).toBe('join ready paused');
    expect(output()).not.toContain('pvecm status');
    performer.next();
    until('join done finished');
    await all.performer.jump(4);
    expect(some.fingerprint()).toBe(all.fingerprint());
  });

  it('goes back to the result of the previous chosen step, then to its start', async () => {
    const { performer, status, output } = await setUp(0, undefined, opening, chosen);
    await performer.jump(3);
    await performer.back();
    expect(status()).toBe('create done paused');
    expect(output()).toMatch(/^pvecm create/);
    await performer.back();
    expect(status()).toBe('create ready paused');
  });

  it('resumes at a chosen step after the presenter took over', async () => {
    const { performer, status } = await setUp(0, undefined, opening, chosen);
    await performer.jump(2, true);
    performer.takeOver();
    performer.next();
    await expect.poll(status).toBe('join ready paused');
  });

  it.each([2, 5])('starts again if a reload restores step %i, which is no longer chosen', async (step) => {
    const { performer: before, scene, desk } = await setUp();
    await before.jump(step);
    const performer = new Performer(opening, scene, desk, { lang: 'en', isCalm: false, chosen });
    performer.follow(before.shown);
    await performer.takeUp();
    expect(performer.play.value).toMatchObject({ stepIndex: 1, phase: 'ready', state: { kind: 'paused' } });
  });
});
