/** The sandbox: the description in words, the form for another cluster, links and the terminal's sizes. */
import { afterEach, expect, it } from 'vitest';
import { encodeRun } from '#course/run/saved-run.ts';
import { DUAL_NODE } from '#course/start/presets.ts';
import { named } from '../../support/dom.ts';
import {
  chooseInMenu,
  closePage,
  copyLink,
  enter,
  fieldOf,
  fill,
  find,
  openWorkbench,
  runIn,
  textsOf,
  until,
  untilText,
  waitAndPress,
} from './page.tsx';

afterEach(closePage);

const DESCRIPTION = '.pic-description';
const DISCARD = 'Discard and start again';

const cutPower = (host: string) => waitAndPress(new RegExp(`^Cut power: .*${host}$`));
const untilPower = (node: string, power: 'on' | 'off') =>
  until(() => expect(find(`[data-node="${node}"]`)?.dataset.power).toBe(power));

async function buildThreeNodes(): Promise<void> {
  await fill(fieldOf('Nodes'), '3');
  await waitAndPress('Build this cluster');
}

it('the description predicts when a lost guest will be back', async () => {
  await openWorkbench();
  await chooseInMenu('Describe the cluster in words');
  await untilText('[data-node="PMX1"]', 'VM 100');
  await cutPower('PMX1');
  await untilText(DESCRIPTION, /VM 100 will be reachable on PMX2 in \d/);
});

it('the description predicts the watchdog reset of a node without quorum', async () => {
  await openWorkbench();
  await chooseInMenu('Describe the cluster in words');
  for (const host of ['PMX2', 'zeuge']) await cutPower(host);
  await fill('.wb-controls select', '10');
  await untilText(DESCRIPTION, /PMX1 has no quorum: 1 of 3 votes/);
  await untilText(DESCRIPTION, 'watchdog resets PMX1 in ');
});

it('a link has the chosen cluster and its fault, also in the form, the timeline and the web interface', async () => {
  await openWorkbench();
  await buildThreeNodes();
  await untilText('.begin [role=status]', 'The new cluster is running.');
  await cutPower('PMX3');
  await openWorkbench({ run: runIn(await copyLink()) });
  await untilPower('PMX3', 'off');
  expect(fieldOf('Nodes').value).toBe('3');
  expect(textsOf('.term-tabs [role=tab]')).toEqual(['PMX1', 'PMX2', 'PMX3']);
  expect(find('.wb-prose').dataset.cluster).toBe('other');
  await untilText('[data-pane=timeline]', 'PMX3');
  await waitAndPress(/pmx1:8006/);
  await untilText('[role=treeitem]', /^PMX3/m);
  await untilPower('PMX3', 'off');
});

it('a link opens at the speed at which it was copied, or paused', async () => {
  await openWorkbench();
  await cutPower('PMX1');
  await fill('.wb-controls select', '60');
  await openWorkbench({ run: runIn(await copyLink()) });
  await until(() => expect(find('.wb-controls select').value).toBe('60'));
  await waitAndPress('Pause', '.wb-play');
  await openWorkbench({ run: runIn(await copyLink()) });
  await untilPower('PMX1', 'off');
  expect(textsOf('.wb-play')).not.toContain('Pause');
});

it('Reset asks first, and keeps the chosen cluster', async () => {
  await openWorkbench();
  await buildThreeNodes();
  await cutPower('PMX3');
  await chooseInMenu('Reset');
  await waitAndPress('Cancel');
  await untilPower('PMX3', 'off');
  await chooseInMenu('Reset');
  await waitAndPress(DISCARD);
  await untilPower('PMX3', 'on');
});

it('a link from a simulator that behaved differently says so', async () => {
  const run = encodeRun({
    scenario: DUAL_NODE,
    seed: 1,
    startMs: 0,
    entries: [],
    endMs: 1000,
    outcome: 'other',
  });
  await openWorkbench({ run });
  await untilText('.scene-notice', 'The simulator has changed');
});

it('in Click mode the terminal stays open while it is used, and collapses when another tab is chosen', async () => {
  const size = () => find('.wb-panes').dataset.terminalSize;
  await openWorkbench({ mode: 'click' });
  await waitAndPress('Cluster', '.wb-view-tabs button');
  expect(size()).toBe('collapsed');
  await waitAndPress(/^PMX2/, '.term-tabs [role=tab]');
  expect(size()).toBe('normal');
  await fill('.term-entry input', 'hostname');
  await waitAndPress('Pool', '.wb-view-tabs button');
  expect(size()).toBe('normal');
  await enter('hostname');
  await untilText('.term-status', 'exit code 0');
  expect(size()).toBe('normal');
  await waitAndPress('Terminal', '.wb-view-tabs button');
  expect(size()).toBe('large');
  await waitAndPress('Cluster', '.wb-view-tabs button');
  expect(size()).toBe('collapsed');
  expect(named('Cluster', '.wb-view-tabs button').getAttribute('aria-pressed')).toBe('true');
});
