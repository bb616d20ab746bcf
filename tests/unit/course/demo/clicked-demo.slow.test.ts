/** The whole demo, played by clicking. */
import { describe, expect, it } from 'vitest';
import { clickedInstructions, viewAfter } from '#course/demo/clicked-step.ts';
import type { Instruction } from '#course/demo/instruction.ts';
import { DemoPlayer, POLL_MS } from '#course/demo/player.ts';
import { measurePowerCut } from '#course/exercise/facts/power-cut.ts';
import { simulationTarget } from '#course/script/target.ts';
import { type Browser, NEW_BROWSER, tabOf } from '#course/web-interface/browser.ts';
import { kindOf } from '#course/web-interface/menus.ts';
import { maskPasswords } from '#presenter/sync/mirror-browser.ts';
import { startSimulation } from '#shell/simulation.ts';
import { downtimes } from '#simulator/guests/heartbeat.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { openSessions } from '#widgets/workbench/scene/cluster-scene.ts';
import { clusterViewTexts } from '#widgets/workbench/web-interface/texts.ts';

const { steps } = await loadExercise('live-demo');

function open() {
  const simulation = startSimulation('empty-pair');
  openSessions(simulation, 'en');
  const stage = {
    browser: NEW_BROWSER,
    text: clusterViewTexts('en'),
    apply: (input) => simulation.apply(input),
    get world() {
      return simulation.world;
    },
  };
  const player = new DemoPlayer(steps, simulationTarget(simulation));
  const click = (step) => clickedInstructions(step, stage);
  return { simulation, stage, player, click };
}

function placeOf(browser: Browser): string {
  if (browser.front === undefined) return 'terminal';
  const { resource, pages, task, dialog } = tabOf(browser, browser.front);
  const window = task ? ' task' : dialog ? ' window' : '';
  return `${browser.front} ${resource} ${pages[kindOf(resource)] ?? 'summary'}${window}`;
}

function play() {
  const { simulation, stage, player, click } = open();
  const frames: { step: string; instruction: Instruction; browser: Browser }[] = [];
  const results: Record<string, string> = {};
  player.clickedForm = click;
  player.play();
  for (let { step } = player; step && player.state.kind === 'playing'; step = player.step) {
    const instruction = player.next();
    frames.push({ step: step.id, instruction, browser: stage.browser });
    if (instruction.kind === 'wait') simulation.apply({ kind: 'advance', ms: POLL_MS });
    if (instruction.kind === 'step-done') results[step.id] = placeOf(viewAfter(step, stage.world).browser);
  }
  player.next();
  return { world: simulation.world, player, frames, results };
}

describe('the clicked live demo', () => {
  const { world, player, frames, results } = play();
  const framesOf = (id: string) => frames.filter(({ step }) => step === id);

  it('reaches the goals of every step, and no request fails', () => {
    expect(player.state).toEqual({ kind: 'finished' });
    expect(Object.keys(results)).toEqual(steps.map(({ id }) => id));
    expect(world.shell.requests.filter(({ exitCode }) => exitCode !== 0)).toEqual([]);
  });

  it('opens the Shell only for commands that the web interface lacks, and gives the reason', () => {
    const reasons: Record<string, string[]> = {};
    for (const { step, instruction } of frames)
      if (instruction.kind === 'shell')
        reasons[step] = [...new Set([...(reasons[step] ?? []), instruction.reason])];
    expect(reasons).toEqual({
      'look-around': ['ping', 'time'],
      alone: ['votes'],
      'two-of-two': ['votes'],
      witness: ['qdevice', 'no-interface'],
      packages: ['qdevice', 'updates'],
      qdevice: ['qdevice', 'votes'],
      'pool-status': ['datasets'],
      heartbeat: ['container'],
      snapshots: ['snapshots'],
      measure: ['explain'],
      rescue: ['snapshots', 'send', 'datasets'],
      tidy: ['votes'],
    });
    const typed = frames.filter(({ instruction }) => instruction.kind === 'type');
    expect(new Set(typed.map(({ browser }) => placeOf(browser)))).toEqual(new Set(['terminal']));
  });

  it('ends each step on the page that shows its result, whether played or skipped', () => {
    expect(results).toEqual({
      'look-around': 'terminal',
      create: 'PMX1 datacenter cluster task',
      alone: 'terminal',
      join: 'PMX2 datacenter summary',
      'two-of-two': 'terminal',
      witness: 'terminal',
      packages: 'terminal',
      qdevice: 'terminal',
      pools: 'PMX2 node/PMX2 zfs',
      'pool-status': 'PMX1 node/PMX1 zfs window',
      storage: 'PMX1 datacenter storage',
      'storage-everywhere': 'PMX2 storage/PMX2/vmdata summary',
      vm: 'PMX1 qemu/100 summary',
      container: 'PMX1 node/PMX1 search',
      heartbeat: 'terminal',
      replicate: 'PMX1 node/PMX1 replication',
      snapshots: 'terminal',
      'migrate-live': 'PMX1 qemu/100 summary task',
      turned: 'PMX2 node/PMX2 replication',
      'migrate-restart': 'PMX2 lxc/101 summary task',
      arm: 'PMX1 datacenter ha',
      plug: 'PMX2 datacenter ha',
      recovery: 'PMX2 node/PMX2 system window',
      boot: 'PMX2 datacenter ha',
      measure: 'terminal',
      hold: 'PMX2 node/PMX2 replication',
      'power-on': 'PMX2 datacenter ha',
      rescue: 'terminal',
      'replicate-back': 'PMX2 node/PMX2 replication',
      home: 'PMX2 datacenter ha',
      tidy: 'PMX1 node/PMX1 replication',
    });
    for (const { id } of steps) expect(placeOf(framesOf(id).at(-1).browser), id).toBe(results[id]);
  });

  it('fills a field character by character', () => {
    const names = framesOf('create')
      .filter(({ instruction }) => instruction.kind === 'fill')
      .map(({ browser }) => Object.values(tabOf(browser, 'PMX1').dialog.entered)[0]);
    expect(names.slice(0, 4)).toEqual(['', 'p', 'pv', 'pve']);
  });

  it('leaves time to read each task viewer before it goes on', () => {
    const viewerOf = ({ browser }) => tabOf(browser, browser.front).task;
    const isPause = ({ instruction }) => instruction.kind === 'read' || instruction.kind === 'step-done';
    const opened = new Set(frames.map(viewerOf).filter(Boolean));
    expect(opened.size).toBeGreaterThan(4);
    expect(new Set(frames.filter(isPause).map(viewerOf).filter(Boolean))).toEqual(opened);
  });

  it.each(['plug', 'recovery', 'boot'])('waits on the surviving node’s HA page in step %s', (id) => {
    const waits = framesOf(id).filter(({ instruction }) => instruction.kind === 'wait');
    expect(new Set(waits.map(({ browser }) => placeOf(browser)))).toEqual(new Set(['PMX2 datacenter ha']));
  });

  it('masks passwords in the dialogs sent to another window', () => {
    const entries = (browser: Browser) =>
      Object.values(browser.tabs).flatMap(({ dialog }) => Object.values(dialog?.entered ?? {}));
    expect(frames.flatMap(({ browser }) => entries(browser))).toContain('proxmox');
    const masked = frames.flatMap(({ browser }) => entries(maskPasswords(browser, '•')));
    expect(masked.filter((value) => ['proxmox', 'example'].includes(value))).toEqual([]);
  });

  it('has one VM outage, and loses the writes since the migration', () => {
    const { downtimeMs, lostMs } = measurePowerCut(world);
    expect(downtimeMs).toBeGreaterThan(120_000);
    expect(downtimeMs).toBeLessThan(260_000);
    expect(lostMs).toBeGreaterThan(0);
    const gaps = downtimes(world.guests.answering['100']).map(
      ({ sinceMs, untilAtMs }) => untilAtMs - sinceMs,
    );
    expect(gaps.filter((ms) => ms > 100)).toHaveLength(1);
  });
});

it.each([0, 1])('finishes when the input mode alternates with every step (offset %i)', (offset) => {
  const { player, click } = open();
  for (const [index, { id }] of steps.entries()) {
    player.clickedForm = (index + offset) % 2 === 0 ? click : undefined;
    expect(player.completeStep(), id).toBeUndefined();
  }
});
