/** The live demo on a slide of the full talk. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { LeaderElection } from '../../../src/presenter/sync/leader.ts';
import { mirrorBrowser } from '../../../src/presenter/sync/mirror-browser.ts';
import { loadExercise } from '../../../src/site/exercises/index.ts';
import Demo from '../../../src/widgets/activities/demo/Demo.tsx';
import { outlineOf } from '../../../src/widgets/activities/demo/outline.ts';
import { pageDemoPlaybacks } from '../../../src/widgets/activities/demo/page-playbacks.ts';
import { browserOf } from '../../../src/widgets/workbench/browser.ts';
import { openScene } from '../../../src/widgets/workbench/scene/page-scenes.ts';
import { stubChannels } from '../support/channels.ts';
import { untilStep } from '../widgets/activities/demo/until-step.ts';
import { closePage, find, newName, openPage, textsOf, until } from '../widgets/workbench/page.tsx';

beforeEach(stubChannels);
afterEach(closePage);

const { steps } = await loadExercise('live-demo', 'en');

/** Shows the slide in the window that leads the talk. The clicker calls `playback.next`. */
async function openSlide(form: 'type' | 'click') {
  const name = newName();
  history.replaceState(null, '', '/en/presenter/deck/?deck=talk');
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
    />,
  );
  const demo = await until(() => {
    const found = [];
    pageDemoPlaybacks.each((one) => one.name === name && found.push(one))();
    expect(found).toHaveLength(1);
    return found[0];
  });
  void demo.playback.takeLead();
  await untilStep(steps[0].id, 'ready');
  return demo;
}

it('shows every step in turn with its result, and ends with the measured outage', async () => {
  const { playback } = await openSlide('type');
  for (const [index, { id, title, showsOutage, done }] of steps.entries()) {
    playback.next();
    await untilStep(id, 'running');
    playback.next();
    await untilStep(id, 'done');
    expect(textsOf('.demo-head')).toEqual([`Step ${index + 1} of ${steps.length}: ${title}`]);
    expect(textsOf('.demo-result')).toEqual([
      showsOutage ? expect.stringMatching(/\d.min.+\d+.s/) : done.replace(/\s+/g, ' '),
    ]);
  }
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
