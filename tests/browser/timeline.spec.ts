import { expect } from '@playwright/test';
import { encodeRun } from '#course/run/saved-run.ts';
import { startSimulation } from '#shell/simulation.ts';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { press } from './support/buttons.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';
import { tabTo } from './support/widgets.ts';
import { agreeToDiscard } from './support/workbench.ts';

const SCENARIO = 'pair-qdevice';

/** Eight minutes in which a node loses its power and its guest starts on the other one. */
function lostNode(): string {
  const simulation = startSimulation(SCENARIO);
  const wait = (ms: number) => simulation.apply({ kind: 'advance', ms });
  for (const host of ['PMX1', 'PMX2', 'zeuge']) simulation.apply({ kind: 'shell.open', session: host, host });
  for (const text of ['qm create 100', 'ha-manager add vm:100']) {
    simulation.apply({ kind: 'shell.line', session: 'PMX1', text });
    wait(5000);
  }
  wait(120_000);
  simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX1' } });
  wait(360_000);
  return encodeRun({ scenario: SCENARIO, seed: 1, ...simulation.journal });
}

const BACK = 'VM 100 ist wieder erreichbar.';
const AWAY = /VM 100: seit .* nicht erreichbar/;

test('a what-if run shows the alternative outcome, by keyboard', async ({ page }) => {
  const complaints = collectPageErrors(page);
  await page.goto(`/terminal/#?terminal=run:${lostNode()}`);
  const timeline = page.locator('[data-pane="timeline"]');
  await timeline.locator('.tl-toggle').press('Enter');
  await expect(timeline).toContainText(BACK);

  await timeline.getByRole('slider', { name: 'Zurückspulen' }).press('Home');
  // After a rewind, the timeline still describes the whole run.
  await expect(timeline).toContainText(BACK);

  await tabTo(page, timeline.getByRole('button', { name: /QDevice-Host zeuge/ }));
  await page.keyboard.press('Enter');
  const other = timeline.locator('.timeline-other');
  await expect(other).toContainText(AWAY);
  await expectNoViolations(page, { within: '[data-pane="timeline"]' });
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);

  await press(other, 'Mit diesem Lauf weitermachen');
  await agreeToDiscard(page);
  await expect(timeline.locator('.timeline > .timeline-outages')).toContainText(AWAY);
  await press(other, 'Vergleich schließen');
  await expect(other).toHaveCount(0);
  expect(complaints).toEqual([]);
});
