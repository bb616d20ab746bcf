/** Labs with their guide, in a whole workbench. */
import { fireEvent } from '@testing-library/preact/pure';
import { afterEach, expect, it } from 'vitest';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { named, stubProperty } from '../../../support/dom.ts';
import {
  click,
  closePage,
  copyLink,
  enter,
  fill,
  find,
  findAll,
  newName,
  PROMPT,
  textsOf,
  until,
  untilText,
  useControl,
  waitAndPress,
} from '../../workbench/page.tsx';
import { openLab } from './lab-page.tsx';

afterEach(closePage);

const DIALOG = '[role=dialog]';

/** Help then does a step at once, without showing each click. */
const reduceMotion = () => stubProperty(window.happyDOM.settings.device, 'prefersReducedMotion', 'reduce');

async function takeHints(count: number): Promise<void> {
  for (let number = 1; number <= count; number++) await waitAndPress(`Help: hint ${number} of ${count}`);
}

const goToNextStep = () => click('.lab-next');

async function choose(answer: string | RegExp): Promise<void> {
  await waitAndPress(answer, '.guide form .answer-text');
  fireEvent.submit(find('.guide form'));
}

it('help shows its clicks in the web interface, and can be stopped', async () => {
  await openLab('LAB-01', 'click');
  await takeHints(2);
  await waitAndPress('Help: show me where');
  await waitAndPress('Help: do it for me');
  await untilText(DIALOG, 'Create Cluster');
  expect(document.activeElement).toBe(named('Help: stop'));
  await waitAndPress('Help: stop');
  await untilText('.guide-help', /where|for me/);
  expect(find('.lab-next')).toBeNull();
});

it('a lab that was finished with help says how much it took', async () => {
  reduceMotion();
  await openLab('LAB-01', 'click');
  for (const address of ['10.10.20.11', '10.10.20.12']) {
    await takeHints(2);
    await untilText('.guide .click-path', `Link 1: ${address}`);
    await waitAndPress('Help: show me where');
    await waitAndPress('Help: do it for me');
    await goToNextStep();
  }
  await untilText('.lab-where', /PMX1 ?echo hello .*PMX2 ?cat /);
  await useControl('tab:PMX1');
  await waitAndPress('Open the terminal of PMX1');
  await until(() => expect(document.activeElement).toBe(find(PROMPT)));
  await enter('touch /etc/pve/probe.txt');
  await choose('Yes');
  await goToNextStep();
  await untilText('.guide', 'Finished with help (hints: 6, solutions shown: 2)');
});

it('a node is isolated under HA without a terminal, and time runs only on request', async () => {
  const resource = '.pve-page [role=row], .pve-page tr';
  await openLab('LAB-10', 'click');
  for (const name of ['tree:qemu/100', 'menu:more', 'button:ha.manage', 'submit']) await useControl(name);
  for (const name of ['tree:datacenter', 'page:ha-rules', 'button:node-affinity.add', 'field:resources'])
    await useControl(name);
  await waitAndPress(/^100/, `${DIALOG} label`);
  await fill(named('Priority: PMX1', 'input'), '2');
  await fill(named('Priority: PMX2', 'input'), '1');
  await useControl('submit');
  await goToNextStep();

  await choose('PMX1 shuts it down cleanly.');
  await waitAndPress('Disconnect PMX1');
  await useControl('tab:PMX2');
  await useControl('page:ha');
  await waitAndPress('Let time run');
  await until(() => expect(find('[data-pane=cluster]')).not.toBeNull());
  await untilText('.guide', /What happened: ?It stops because PMX1 resets itself\./);
  await goToNextStep();
  await choose('One to six minutes');
  await waitAndPress('Let time run');
  await choose('The agent lock of PMX1');
  await goToNextStep();
  await useControl('tab:PMX2');
  await untilText(resource, /vm:100.*PMX2/);
  await waitAndPress('Reconnect the networks');
  await goToNextStep();
  await untilText('.guide h2', 'Lab complete');
});

it('a step with a fault gives the picture the room, and its sentence is the only caption', async () => {
  await openLab('LAB-02', 'click');
  await waitAndPress('Skip');
  await waitAndPress('Power off PMX2');
  await untilText('.tl-strip', 'PMX2');
  expect(textsOf('.tl-head p')).toEqual(['']);
  expect(find('.wb-panes').dataset.terminalSize).toBe('collapsed');
});

it("the shortcut leads to the terminal's prompt and back", async () => {
  const pressShortcut = () => fireEvent.keyDown(document.activeElement, { key: ',', ctrlKey: true });
  await openLab('LAB-02', 'type');
  const answer = find('.lab-predict input');
  answer.focus();
  pressShortcut();
  await until(() => expect(document.activeElement).toBe(find(PROMPT)));
  await untilText('.wb-keys', 'Esc, then Tab');
  pressShortcut();
  expect(document.activeElement).toBe(answer);
});

it('the menu of steps shows an earlier result, and leads back to the open step', async () => {
  const { steps } = await openLab('first-hour', 'type');
  await untilText('.guide-task', 'pvecm create demo --link0 10.10.10.11');
  await enter('pvecm create demo --link0 10.10.10.11');
  await goToNextStep();
  await click('.guide-steps > button');
  await waitAndPress(new RegExp(steps[0].title), '.guide-steps button');
  await untilText('.guide-result', steps[0].done.replaceAll('`', ''));
  await click('.guide-actions button');
  expect(textsOf('.guide h2')).toEqual([steps[1].title]);
  expect(findAll('.guide-goals > li')).toHaveLength(steps[1].goals.length);
});

it('help reveals the answer to a question, which must still be entered', async () => {
  reduceMotion();
  const { steps } = await openLab('unlock-guest', 'type');
  await takeHints(steps[0].hints.length);
  await waitAndPress('Help: do it for me');
  await waitAndPress('Help: show the answer');
  const [answer] = textsOf('.lab-answered .answer-text');
  expect(find('.lab-next')).toBeNull();
  await choose(answer);
  await goToNextStep();
});

it('a lab that repeats "Build a cluster" says what it adds', async () => {
  await openLab('LAB-01', 'type');
  expect(find('.lab-repeat')).toBeNull();
  progressStore.set('labs', 'first-hour', { finishedAt: 1, hints: 0, solutions: 0 });
  await untilText('.lab-repeat', 'This lab adds a second Corosync link');
});

it('a link that claims a later step than its run has reached opens at the first unfinished step', async () => {
  const name = newName();
  const { steps } = await openLab('first-hour', 'type');
  await enter('echo nothing built');
  const run = /run:([^,]+)/.exec(await copyLink())[1];
  await openLab('first-hour', 'type', { name, hash: `#?${name}=run:${run},step:_end` });
  await untilText('.guide-warning', 'The saved attempt does not meet the goals of this step');
  expect(textsOf('.guide h2')).toEqual([steps[0].title]);
  expect(progressStore.get('labs', 'first-hour')?.finishedAt).toBeUndefined();
});
