/** The live demo in a talk, in the speaker's and the audience's window. */
import { expect } from '@playwright/test';
import { loadExercise } from '#site/exercises/index.ts';
import { expectNoViolations } from '../support/accessibility.ts';
import { button } from '../support/buttons.ts';
import { resumePageClock, stopPageClock } from '../support/clock.ts';
import { currentSlide, openBothViews } from '../support/deck.ts';
import {
  enterInDemo,
  expectResultOnScreen,
  expectStep,
  finishStep,
  jumpToStep,
  shopPicture,
  takeOver,
} from '../support/demo.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { test } from '../support/test.ts';
import { agreeToDiscard } from '../support/workbench.ts';

test('the short talk starts at its cue, lets the speaker experiment and return, and ends with the measured result', async ({
  page: speaker,
}) => {
  const complaints = collectPageErrors(speaker);
  const audience = await openBothViews(speaker, '/en/presenter/deck/?deck=short#slide-12');
  for (const window of [speaker, audience]) await expectStep(window, 'arm', 'ready');
  await jumpToStep(speaker, '2. Cut the power to PMX1');
  await expectStep(audience, 'plug', 'ready');
  await expect(currentSlide(speaker).locator('[data-pane="terminal"]')).toBeHidden();
  await speaker.keyboard.press('b');
  await expect(audience.locator('.stage-dark')).toBeVisible();
  await finishStep(speaker, 'PageDown');
  await expect(audience.locator('.stage-dark')).toHaveCount(0);
  const result = audience.locator('.demo-result');
  await expect(result).toContainText('two of three votes');
  await expect(speaker.locator('.slide-demo-next')).toContainText('Up next: Wait for fencing');
  await expectNoViolations(speaker, { within: '.slide[data-place="current"]' });

  const screen = currentSlide(audience).locator('.term');
  await takeOver(speaker);
  await expect(currentSlide(speaker).locator('.xterm-helper-textarea')).toBeFocused();
  await speaker.locator('.slide-demo-notes').click();
  await speaker.keyboard.type('echo what-if $((6 * 7))\n');
  await expect(screen).toContainText('what-if 42');
  await speaker.getByRole('button', { name: /^Cut power: .*(zeuge|QDevice)/ }).click();
  const survivor = audience.locator('.wb [data-node=PMX2]');
  await expect(survivor).toHaveAttribute('data-tone', 'blocked');
  await expect(result).toHaveCount(0);
  await speaker.keyboard.press('PageDown');
  await expect(speaker.locator('.demo .demo-notice')).toContainText('Turn on zeuge');
  await speaker.getByRole('button', { name: 'Return to demo' }).click();
  await agreeToDiscard(speaker);
  await expect(shopPicture(audience)).toHaveAccessibleName(/PMX2, 2.3.votes/);
  await expect(screen).not.toContainText('what-if');
  await expect(screen).toContainText(/Total votes:\s+2/);

  const { steps } = await loadExercise('live-demo');
  for (const step of steps.filter(({ id }) => ['recovery', 'boot', 'measure'].includes(id))) {
    await finishStep(speaker, 'PageDown');
    await expectStep(speaker, step.id, 'done');
    await expectResultOnScreen(audience, step);
  }
  await expect(speaker.locator('.slide-demo-notes')).toBeInViewport({ ratio: 0.5 });
  const measured = await audience.locator('.demo-measured').allTextContents();
  expect(measured).toHaveLength(2);
  await button(speaker, 'Next').focus();
  await speaker.keyboard.press('End');
  await expect(currentSlide(audience)).toHaveId('slide-16');
  await audience.reload();
  for (const window of [speaker, audience])
    await expect(currentSlide(window).locator('.bet-answer strong')).toHaveText(measured);
  expect(complaints).toEqual([]);
});

test('both windows show the clicked demo and the speaker’s own clicks, and only the clicker leaves the interface', async ({
  page: speaker,
  context,
}) => {
  await context.addInitScript(() => localStorage.setItem('quorate-demo-form', 'click'));
  const audience = await openBothViews(speaker, '/en/presenter/deck/?deck=talk#slide-12');
  await expectStep(speaker, 'look-around', 'ready');
  await jumpToStep(speaker, '4. Add PMX2');
  await expectStep(audience, 'join', 'ready');
  await stopPageClock(speaker, '.pve [role=dialog]');
  await speaker.keyboard.press('PageDown');
  await expect(audience.locator('.pve-pointer')).toBeVisible();
  await expect(audience.getByRole('dialog')).toBeVisible();
  await speaker.keyboard.press('F8');
  await resumePageClock(speaker);
  await expect(audience.getByRole('dialog')).toHaveCount(0);

  await takeOver(speaker);
  const control = (name: string) => speaker.locator(`.pve [data-control="${name}"]`);
  await control('page:replication').click();
  await control('tree:datacenter').click();
  for (const key of ['ArrowDown', 'End', 'Home', 'n']) await speaker.keyboard.press(key);
  await expectStep(audience, 'join', 'ready');
  await control('button:guest.create-vm').click();
  await control('field:name').pressSequentially('own-vm');
  await expect(audience.locator('[data-control="field:name"]')).toHaveValue('own-vm');
  await speaker.keyboard.press('F8');
  await expectStep(speaker, 'join', 'ready');
  await finishStep(speaker, 'PageDown');
  await expectStep(audience, 'join', 'done');
  await expect(audience.getByRole('dialog')).toHaveCount(0);
  await expect(audience.locator('.pve tr[data-highlight]')).toContainText('PMX2');
  await expectNoViolations(speaker, { bothThemes: false });

  await button(speaker, 'Type').click();
  await expect(currentSlide(audience).locator('.term-log')).toContainText('PMX2 (local)');
});

test('in the webinar, a reload keeps the speaker’s change, and a rehearsal leaves no trace', async ({
  page: speaker,
  context,
}) => {
  await context.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  const audience = await openBothViews(speaker, '/en/presenter/webinar/?deck=webinar#slide-12');
  await expectStep(speaker, 'two-of-two', 'ready');
  await finishStep(speaker, 'PageDown');
  await expectStep(audience, 'two-of-two', 'done');
  await enterInDemo(speaker, 'echo kept-$((6 * 7)) > note');
  await expect(speaker.locator('.demo .demo-notice')).toBeVisible();
  await speaker.keyboard.press('PageDown');
  for (const window of [speaker, audience]) await expectStep(window, 'qdevice', 'ready');
  await audience.reload();
  await expectStep(audience, 'qdevice', 'ready');

  // Without a second window, the talk comes back from the tab's storage.
  await audience.close();
  await speaker.reload();
  await expectStep(speaker, 'qdevice', 'ready');
  await enterInDemo(speaker, 'cat note');
  await expect(speaker.locator('#live-demo .term-log')).toContainText('kept-42');

  await speaker.keyboard.press('F8');
  await agreeToDiscard(speaker);
  await jumpToStep(speaker, '10. Measure the outage');
  // The note is from an earlier step, so it has survived F8.
  await agreeToDiscard(speaker);
  await expectStep(speaker, 'measure', 'ready');
  await finishStep(speaker, 'PageDown');
  await expectStep(speaker, 'measure', 'done');
  await speaker.keyboard.press('Shift+PageUp');
  await expect(currentSlide(speaker)).toHaveId('slide-part-demo');
  await speaker.keyboard.press('PageDown');
  await expectStep(speaker, 'two-of-two', 'ready');
});
