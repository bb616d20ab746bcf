/** A lab as its page runs it. Time passes only while the guide's clock runs. */

import type { TypedCommand } from '../../../src/course/demo/screenplay.ts';
import type { LabEvent } from '../../../src/course/exercise/credit.ts';
import type { Lab } from '../../../src/course/lab/lab.ts';
import { labStart } from '../../../src/course/lab/lab-start.ts';
import { tidySession } from '../../../src/course/script/tidy.ts';
import type { Fault } from '../../../src/simulator/hardware/types.ts';
import { Guide } from '../../../src/widgets/activities/lab/guide.ts';
import type { Fields } from '../../../src/widgets/ui/frame/fragment.ts';
import { TICK_MS } from '../../../src/widgets/workbench/scene/page-clock.ts';
import { stageOf } from '../../../src/widgets/workbench/scene/scene-stage.ts';
import { Desk } from '../../../src/widgets/workbench/terminal/desk.ts';
import { openScene } from '../widgets/workbench/scene/open-scene.ts';

export async function openLab(
  lab: Lab,
  link?: Fields,
  afterTick?: () => void,
  report?: (event: LabEvent) => void,
) {
  const scene = openScene(lab.id, { scenario: labStart(lab), lang: 'en', pace: 'paused' });
  await (link?.run ? scene.open(link.run) : scene.wake());
  const stage = stageOf(scene);
  const desk = new Desk(scene, Object.keys(stage.world.hardware.hosts));
  const guide = new Guide(lab, scene, desk, report);
  guide.begin(() => (scene.source ? link : undefined));
  await new Promise((resolve) => guide.view.subscribe(({ isReady }) => isReady && resolve(isReady)));

  function untilPaused(): void {
    while (scene.pace.peek() !== 'paused') {
      scene.tick(TICK_MS);
      afterTick?.();
    }
  }

  function enter(session: string, text: string): void {
    desk.run(session, text);
    untilPaused();
  }

  return {
    scene,
    stage,
    desk,
    guide,
    untilPaused,
    view: () => guide.view.value,
    link: (): Fields => ({ run: scene.save() ?? '', ...guide.fields }),
    type(on: string, line: string, answers: TypedCommand['answers'] = []): void {
      tidySession(stage, on);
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
      for (const { id } of guide.view.value.questions) guide.settle(id);
    },
  };
}

export type Learner = Awaited<ReturnType<typeof openLab>>;
