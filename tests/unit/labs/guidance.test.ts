/** What the guide shows beside a task helps with that task, in every lab. */
import { describe, expect, it } from 'vitest';
import type { Step } from '#course/exercise/exercise.ts';
import { findSlip, hostFor } from '#course/exercise/step-commands.ts';
import { stepPath } from '#course/exercise/step-path.ts';
import { parseFault } from '#course/script/directives.ts';
import { commandsOf } from '#course/script/script.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { isChange } from '#course/web-interface/open-moves.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { stepButtons } from '#widgets/activities/lab/next-move.ts';
import { cutOffNodes } from '#widgets/workbench/browser-view/SmallPicture.tsx';
import { describePath } from '#widgets/workbench/click-path/describe.ts';
import { clusterView } from '#widgets/workbench/picture/model/index.ts';
import { clusterLabs } from './all-labs.ts';
import { openLab } from './learner.ts';

const buildACluster = await loadExercise('first-hour');
const stepOf = (id: string) => buildACluster.steps.find((step) => step.id === id);

async function openAt(id: string) {
  const learner = await openLab(buildACluster, undefined, undefined, undefined, false);
  while (learner.controller.step?.id !== id) {
    if (!learner.controller.step) learner.controller.next();
    else if (learner.view().isReached) learner.answer();
    else learner.solve();
  }
  return learner;
}

describe.each(clusterLabs)('$id', (lab) => {
  const { world } = simulationOf({ cluster: lab.start.cluster });

  it('sees no slip in a command of the solution, and corrects swapped letters in its first words', () => {
    const slipIn = (step: Step, host: string, text: string) => {
      const sessions = { [host]: { mode: 'prompt', host, history: [text], lastExit: 1 } };
      const inputs = [{ kind: 'shell.line', session: host, text }] as const;
      return findSlip(step, inputs, { ...world, shell: { ...world.shell, sessions } });
    };
    for (const step of lab.steps)
      for (const { host, text } of commandsOf(step.solution)) {
        expect.soft(slipIn(step, host, text), text).toBeUndefined();
        const mistyped = text.replace(/^((?:\S+ )?[a-z])([a-z])(?!\2)([a-z])(?=[a-z])/, '$1$3$2');
        if (mistyped !== text)
          expect.soft(slipIn(step, host, mistyped), mistyped).toMatchObject({ host, line: text });
      }
  });

  it.each(['de', 'en'] as const)(
    'has no task in %s that contradicts a command of its click path',
    async (lang) => {
      for (const step of (await loadExercise(lab.id, lang)).steps) {
        const shown = stepPath(step, world).flatMap((move) =>
          move.kind === 'shell' ? move.command.text : [],
        );
        const quoted = step.task.split('`').filter((text, at) => at % 2 === 1 && text.includes(' '));
        // Capitals stand for arguments.
        for (const text of quoted.filter((one) => !/ [A-Z]{4,}( |$)/.test(one))) {
          const [program] = /^\S+( [a-z][a-z-]*(?= |$))?/.exec(text);
          const alike = shown.filter((line) => line.includes(`${program} `));
          if (alike.length > 0) expect.soft(alike.join('\n'), step.id).toContain(text);
        }
      }
    },
  );

  it('shows only click paths that perform their step', () => {
    for (const step of lab.steps) {
      const moves = stepPath(step, world);
      const shown = describePath(moves, world, 'en', step.buttons);
      if (shown.length === 0) continue;
      const labels = shown.flatMap(({ crumbs }) => crumbs.map(({ label }) => label));
      for (const { line } of moves.filter((move) => move.kind === 'line' && isChange(move))) {
        const button = step.buttons.find(({ fault }) => JSON.stringify(fault) === JSON.stringify(line.fault));
        expect.soft(labels, step.id).toContain(button?.label);
      }
      if (step.questions.length === 0)
        expect
          .soft(isChange(moves.findLast((move) => move.kind !== 'line' || isChange(move))), step.id)
          .toBe(true);
    }
  });
});

it('shows no click path for plugging in a disk', async () => {
  const { steps, start } = await loadExercise('L0.1');
  const { world } = simulationOf({ cluster: start.cluster });
  expect(describePath(stepPath(steps[2], world), world, 'en', steps[2].buttons)).toEqual([]);
});

describe('a slip in a command', async () => {
  const learner = await openAt('witness');
  const slipAfter = (host: string, line: string) => {
    learner.controller.resetStep();
    learner.type(host, line);
    return learner.view().slip;
  };
  const line = 'apt install -y corosync-qnetd';

  it.each([
    ['apt install -y corosync-qnet', 'corosync-qnetd'],
    ['apt install -y corosnyc-qnet', 'corosync-qnetd'],
    ['apt instal -y corosync-qnetd', 'install'],
    ['atp install -y corosync-qnetd', 'apt'],
  ])('%s gets the suggestion %s, and no offer to wait', (typed, name) => {
    expect(slipAfter('zeuge', typed)).toMatchObject({ kind: 'name', name, host: 'zeuge', line });
    const { controller, stage } = learner;
    expect(
      stepButtons(controller, controller.step, undefined, { world: stage.world, isPaused: true }).moves,
    ).toEqual([]);
  });

  it('names the right host', () => {
    expect(slipAfter('PMX1', line)).toMatchObject({ kind: 'host', typed: 'PMX1', host: 'zeuge', line });
  });

  it.each(['apt install -y htop', 'apt update', 'ls /nothing', 'apt install -y corosync-qdevice'])(
    'is not seen in %s',
    (typed) => expect(slipAfter('zeuge', typed)).toBeUndefined(),
  );

  it('is forgotten when the step is reset', () => {
    slipAfter('zeuge', 'apt install -y corosync-qnet');
    learner.controller.resetStep();
    expect(learner.view().slip).toBeUndefined();
  });
});

describe('a command of the guide', () => {
  const commands = commandsOf(stepOf('packages').solution);
  const [{ text: install }] = commands;

  it.each([
    [`Run \`${install}\`.`, 'PMX1'],
    [`Then on PMX2: \`${install}\``, 'PMX2'],
    [`After PMX1, run \`${install}\` on PMX2.`, 'PMX2'],
    ['List the directory on PMX2 with `ls /etc/pve`.', 'PMX2'],
    ['PMX2 is up. The file needs `options zfs`.', undefined],
    ['On PMX1, install `corosync-qdevice`.', undefined],
    ['On PMX1, use `apt`.', undefined],
  ])('in “%s” belongs on %s', (text, host) => {
    expect(hostFor(text, text.indexOf('`'), commands)).toBe(host);
  });

  it('belongs on the first host that still needs it', () => {
    expect(
      hostFor(`\`${install}\``, 0, commands, [{ kind: 'shell.line', session: 'PMX1', text: install }]),
    ).toBe('PMX2');
  });

  it('is inserted without being run, and keeps a half-typed line for Ctrl-Y', async () => {
    const { terminals, controller } = await openAt('create');
    terminals.insert('PMX2', 'ls -');
    terminals.propose('PMX2', 'uptime');
    expect(terminals.shown).toEqual({ session: 'PMX2', text: 'uptime' });
    expect(terminals.hint.value).toEqual({ kind: 'replaced', line: 'ls -' });
    expect(controller.inputs).toEqual([]);
    terminals.submit('PMX2');
    terminals.press('PMX2', { name: 'y', ctrl: true, alt: false });
    expect(terminals.shown.text).toBe('ls -');
  });

  it('is not inserted as the answer to a program’s question', async () => {
    const { terminals, type } = await openAt('join');
    type('PMX2', 'pvecm add 192.0.2.11');
    terminals.propose('PMX2', 'uptime');
    expect(terminals.line('PMX2').text).toBe('');
    expect(terminals.hint.value?.kind).toBe('occupied');
  });
});

it('remembers which step was already done when it opened, also in a link', async () => {
  const learner = await openAt('pool');
  learner.type('PMX2', `${commandsOf(stepOf('pool').solution)[0].text} && pvesm set tank --nodes PMX1,PMX2`);
  expect(learner.view().early).toBeUndefined();
  learner.controller.next();
  expect(learner.view().early).toEqual(['storage']);
  expect((await openLab(buildACluster, learner.link())).view().early).toEqual(['storage']);
  learner.scene.undo();
  expect(learner.view().early).toEqual([]);
});

it.each([
  ['clicked', { kind: 'shell.request', host: 'PMX2', line: 'qm shutdown 100' }],
  ['typed', { kind: 'shell.line', session: 'PMX2', text: 'qm shutdown 100' }],
] as const)('lets HA carry out an order that is %s in a step without goals', async (_, input) => {
  const { scene, stage, type, untilPaused } = await openAt('find');
  type('PMX2', 'qm status 100');
  expect(stage.world.output.map(({ text }) => text).join('')).not.toContain('status: stopped');
  scene.apply(input);
  untilPaused();
  type('PMX2', 'qm status 100');
  expect(stage.world.output.map(({ text }) => text).join('')).toContain('status: stopped');
});

it('names a node in the small picture only once all its cables are cut', async () => {
  const learner = await openLab('LAB-10');
  const cutOff = () => cutOffNodes(clusterView(learner.stage.world, 'en'));
  learner.press(parseFault('unplug PMX1 eno1'));
  expect(cutOff()).toEqual([]);
  learner.press(parseFault('partition PMX1 PMX2,zeuge'));
  expect(cutOff()).toEqual([0]);
});
