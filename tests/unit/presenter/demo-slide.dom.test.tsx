/** The live demo on a slide. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { DemoRestart } from '#presenter/demo/restart.ts';
import { LeaderElection } from '#presenter/sync/leader.ts';
import { mirrorBrowser } from '#presenter/sync/mirror-browser.ts';
import { SlideShow } from '#presenter/talk/state.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { demoQuestion } from '#site/presenter/audience-questions.ts';
import Demo from '#widgets/activities/demo/Demo.tsx';
import { outlineOf } from '#widgets/activities/demo/outline.ts';
import { pageDemoPlaybacks } from '#widgets/activities/demo/page-playbacks.ts';
import { browserOf, showTab } from '#widgets/workbench/browser.ts';
import { openScene } from '#widgets/workbench/scene/page-scenes.ts';
import { stubChannels } from '../support/channels.ts';
import { untilStep } from '../widgets/activities/demo/until-step.ts';
import { closePage, find, newName, openPage, textsOf, until } from '../widgets/workbench/page.tsx';

beforeEach(stubChannels);
afterEach(closePage);

const { steps } = await loadExercise('live-demo', 'en');
const indexOf = (id: string) => steps.findIndex((step) => step.id === id);
const question = demoQuestion('en');

/** Shows the slide in the window that leads the talk. The clicker calls `playback.next`. */
async function openSlide(form: 'type' | 'click', deck = 'talk') {
  const name = newName();
  history.replaceState(null, '', `/en/presenter/deck/?deck=${deck}`);
  localStorage.setItem('quorate-demo-form', form);
  openPage(
    <Demo
      lang="en"
      scene={name}
      scenario="empty-pair"
      hosts={['PMX1', 'PMX2', 'zeuge']}
      outline={outlineOf(steps)}
      from={0}
      layout="slide"
      question={question}
    />,
  );
  const demo = await until(() => {
    const found = [];
    pageDemoPlaybacks.each((one) => one.name === name && found.push(one))();
    expect(found).toHaveLength(1);
    return found[0];
  });
  void demo.playback.takeLead();
  await untilStep(steps[demo.playback.selection.from].id, 'ready');
  return demo;
}

it('shows every step in turn with its result, and ends with the measured outage', async () => {
  const { playback } = await openSlide('type');
  for (const { id, showsOutage, done } of steps) {
    playback.next();
    await untilStep(id, 'running');
    playback.next();
    await untilStep(id, 'done');
    expect(textsOf('.demo-result')).toEqual([
      id === 'measure' ? expect.stringMatching(/\d.min.+\d+.s/) : done.replace(/\s+/g, ' '),
    ]);
    expect(textsOf('.demo-measured')).toHaveLength(showsOutage ? 2 : 0);
    expect(textsOf('.demo-text, .demo-picture').join()).not.toMatch(/zeuge|W2016|VM.100/);
  }
});

it('asks the webinar’s audience before the power cut, and marks the answer with the next press', async () => {
  const { playback } = await openSlide('type', 'webinar');
  void playback.jump(indexOf('plug'), true);
  await untilStep('arm', 'done');
  playback.next();
  await untilStep('plug', 'ready');
  expect(textsOf('.demo-caption')).toEqual([question.prompt]);
  expect([textsOf('.lettered-answers li').length, find('[data-right]')]).toEqual([4, null]);
  playback.next();
  playback.next();
  await untilStep('plug', 'done');
  expect(textsOf('[data-right] b, .demo-result')).toEqual([question.explanation, question.right]);
});

it('leaves PMX1 off when a window takes the lead during the power cut', async () => {
  const { playback, scene } = await openSlide('type');
  void playback.jump(indexOf('plug'));
  await untilStep('plug', 'ready');
  playback.next();
  await until(() => expect(scene.world.hardware.hosts.PMX1.power).toBe('off'));
  playback.follow(JSON.parse(JSON.stringify(playback.shown)));
  await playback.takeLead();
  expect([scene.world.hardware.hosts.PMX1.power, playback.play.value.phase]).toEqual(['off', 'done']);
});

it.each([
  ['starts a finished demo again after the slide before it', 'measure', [1, 2], 'two-of-two'],
  ['starts a half-rehearsed demo again after the first slide', 'qdevice', [0, 1, 2], 'two-of-two'],
  ['continues a demo after a look at the slide before it', 'qdevice', [1, 2], 'replicate'],
  ['keeps the end of a demo after a later slide', 'measure', [3, 2], 'hold'],
])('%s', async (_, lastStep, visits, nextStep) => {
  const { playback, name } = await openSlide('type', 'webinar');
  find('.wb').parentElement.id = 'c';
  const slides = ['a', 'b', 'c', 'd'].map((id) => ({ id }));
  const show = new SlideShow(slides, '16:9', Date.now, slides[2]);
  const leader = new LeaderElection(name);
  leader.claim();
  new DemoRestart(show, leader).add(name, playback);
  void playback.jump(indexOf(lastStep) + 1, true);
  await untilStep(lastStep, 'done');
  for (const index of visits) show.goTo(index);
  await Promise.resolve();
  await until(() => expect(playback.play.value.state.kind).not.toBe('seeking'));
  expect(playback.selection.firstShownFrom(playback.play.value.stepIndex)).toBe(indexOf(nextStep));
});

it('masks the password of the clicked demo, sends only dots to the audience, and never submits them', async () => {
  const { playback, scene } = await openSlide('click');
  const audienceScene = openScene(newName(), { scenario: 'empty-pair', lang: 'en' });
  const [speaker, audience] = [new LeaderElection('talk'), new LeaderElection('talk')];
  speaker.claim();
  mirrorBrowser('talk/browser', speaker, scene);
  mirrorBrowser('talk/browser', audience, audienceScene);
  const received = () => browserOf(audienceScene).state.value.tabs.PMX2?.dialog?.entered.password;

  void playback.jump(steps.findIndex(({ id }) => id === 'join'));
  await untilStep('join', 'ready');
  playback.next();
  await until(() => expect(find('.pve [type=password]')?.value).toBe('proxmox'));
  playback.pause();
  await until(() => expect(received()).toBe('•••••••'));
  audience.claim();
  expect(received()).toBe('');
});

it('keeps the speaker’s web interface in a window that led for a moment and finishes a jump of its own', async () => {
  const { playback, scene } = await openSlide('click');
  const speakerScene = openScene(newName(), { scenario: 'empty-pair', lang: 'en' });
  const [speaker, audience] = [new LeaderElection('talk'), new LeaderElection('talk')];
  speaker.claim();
  showTab(speakerScene, 'PMX2');
  mirrorBrowser('talk/browser', speaker, speakerScene);
  mirrorBrowser('talk/browser', audience, scene);
  await until(() => expect(browserOf(scene).state.value.front).toBe('PMX2'));
  void playback.jump(indexOf('qdevice'));
  await untilStep('qdevice', 'ready');
  expect(browserOf(scene).state.value).toEqual(browserOf(speakerScene).state.value);
  await until(() => expect(find('.wb-body[data-browser]')).not.toBeNull());
});
