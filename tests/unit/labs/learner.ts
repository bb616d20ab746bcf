/** Test helper that runs a lab as its page does. Time passes only while the guide's clock runs. */

import type { LabEvent } from '#course/exercise/credit.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import { resetSession } from '#course/script/reset-session.ts';
import type { Command } from '#course/script/script.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { LabController } from '#widgets/activities/lab/lab-controller.ts';
import type { Fields } from '#widgets/ui/frame/fragment.ts';
import { TICK_MS } from '#widgets/workbench/scene/page-clock.ts';
import { scriptTargetOf } from '#widgets/workbench/scene/script-target.ts';
import { TerminalController } from '#widgets/workbench/terminal/terminal-controller.ts';
import { openScene } from '../widgets/workbench/scene/open-scene.ts';

export async function openLab(
  source: Exercise | string,
  link?: Fields,
  afterTick?: () => void,
  report?: (event: LabEvent) => void,
  goesOn = true,
) {
  const lab = typeof source === 'string' ? await loadExercise(source) : source;
  const scene = openScene(lab.id, { scenario: lab.start, lang: 'en', pace: 'paused' });
  await (link?.run ? scene.open(link.run) : scene.wake());
  const stage = scriptTargetOf(scene);
  const terminals = new TerminalController(scene, Object.keys(stage.world.hardware.hosts));
  const controller = new LabController(lab, scene, terminals, report);
  scene.onTakeBack((kind) => controller.countHelp(kind));
  controller.begin(() => (scene.source ? link : undefined));
  await new Promise((resolve) => controller.view.subscribe(({ isReady }) => isReady && resolve(isReady)));

  /** Moves past the result of each finished step, as a learner would after reading it. */
  function goOn(): void {
    while (goesOn && controller.view.peek().openIndex < controller.view.peek().stepIndex) controller.next();
  }

  function untilPaused(): void {
    while (scene.pace.peek() !== 'paused') {
      scene.tick(TICK_MS);
      afterTick?.();
    }
    goOn();
  }

  function enter(session: string, text: string): void {
    terminals.run(session, text);
    untilPaused();
  }

  const learner = {
    scene,
    stage,
    terminals,
    controller,
    untilPaused,
    goOn,
    view: () => controller.view.value,
    link: (): Fields => ({ run: scene.save() ?? '', ...controller.fields }),
    type(on: string, line: string, answers: Command['answers'] = []): void {
      resetSession(stage, on);
      enter(on, line);
      for (const _ of answers) {
        const answer = answers.find(({ to }) => stage.world.shell.sessions[on]?.promptText.includes(to));
        if (answer) enter(on, answer.line);
      }
    },
    press(fault: Fault): void {
      scene.apply({ kind: 'hardware.fault', fault });
      untilPaused();
    },
    answer(): void {
      for (const { id } of controller.view.value.questions) controller.settle(id);
      goOn();
    },
    /** Presses the buttons and types the commands of the current step's solution, and waits for its goals. */
    solve(): void {
      goOn();
      const { stepIndex } = controller.view.value;
      for (const line of lab.steps[stepIndex].solution) {
        if (line.kind === 'fault') learner.press(line.fault);
        if (line.kind === 'command') learner.type(line.host, line.text, line.answers);
        if (line.kind === 'advance') scene.advance(line.ms);
      }
      if (controller.view.value.stepIndex > stepIndex || controller.view.value.isReached) return;
      controller.clock.wait();
      untilPaused();
    },
    /** Returns each current warning's text or, for a wrong-host warning, the host that was used by mistake. */
    warnings: () => controller.view.value.warnings.map((warning) => warning.text ?? warning.other),
  };
  return learner;
}

export type Learner = Awaited<ReturnType<typeof openLab>>;
