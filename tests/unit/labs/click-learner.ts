/**
 * Test helper that simulates a learner who does a lab in the web interface (Click mode) and can follow the "Show me
 * where" instructions.
 */
import { expect } from 'vitest';
import type { LabEvent } from '#course/exercise/credit.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import type { Click } from '#course/web-interface/action.ts';
import { controlOf, type Gesture } from '#course/web-interface/browser.ts';
import { makeGesture } from '#course/web-interface/make-gesture.ts';
import { nextGesture } from '#course/web-interface/next-gesture.ts';
import { withResponses } from '#course/web-interface/press.ts';
import { ClickTracker } from '#widgets/activities/lab/click/click-tracker.ts';
import { faultControl, WAIT_CONTROL } from '#widgets/activities/lab/controls.ts';
import { browserOf } from '#widgets/workbench/browser.ts';
import { TICK_MS } from '#widgets/workbench/scene/page-clock.ts';
import { clickTargetOf } from '#widgets/workbench/web-interface/click-target.ts';
import { openLab } from './learner.ts';

const TICKS_MAX = 20_000;
const INSTRUCTIONS_MAX = 120;

export async function openClickLab(source: Exercise | string, { mode = 'click', goesOn = true } = {}) {
  const events: LabEvent[] = [];
  let afterTick = () => {};
  const learner = await openLab(
    source,
    undefined,
    () => afterTick(),
    (event) => events.push(event),
    goesOn,
  );
  const { controller, scene, terminals, view, untilPaused } = learner;
  const stage = clickTargetOf(scene, 'en');
  afterTick = () => {
    stage.browser = withResponses(stage.browser, stage.world, stage.text);
  };
  const clicks = new ClickTracker(controller, scene, terminals, mode);
  const leave = clicks.begin(() => () => {});
  const { marker } = browserOf(scene);
  const sentence = () => clicks.instruction.value?.sentence ?? '';

  function make(gesture: Gesture): void {
    makeGesture(stage, gesture);
    untilPaused();
  }

  function obey(): void {
    const { control, terminal } = clicks.instruction.value ?? {};
    const button = controller.lab.steps[view().stepIndex].buttons.find(
      ({ fault }) => faultControl(fault) === control,
    );
    const line = /`(.*)`/.exec(sentence())?.[1];
    expect(marker.value?.control).toBe(control);
    if (terminal !== undefined) {
      clicks.bringToFront({ host: terminal, isTerminal: true });
      if (sentence().includes('Ctrl-C')) terminals.press(terminal, { name: 'c', ctrl: true, alt: false });
      else terminals.run(terminal, line ?? '');
      untilPaused();
    } else if (button) {
      controller.inject(button.fault);
      untilPaused();
    } else if (control === WAIT_CONTROL) {
      controller.clock.wait();
      untilPaused();
    } else {
      expect(control, sentence()).toBeDefined();
      const gesture = nextGesture(stage.browser, clicks.next.click, stage.world, stage.text);
      expect(controlOf(gesture)).toBe(control);
      make(gesture);
    }
  }

  function tickUntil(isDone: () => boolean): void {
    for (let ticks = 0; !isDone() && ticks < TICKS_MAX; ticks++) {
      clicks.tick(TICK_MS);
      scene.tick(TICK_MS);
    }
    expect(isDone()).toBe(true);
  }

  return {
    ...learner,
    clicks,
    leave,
    marker,
    sentence,
    make,
    obey,
    tickUntil,
    browser: () => stage.browser,
    help: () => events.map(({ kind }) => kind).filter((kind) => kind === 'hints' || kind === 'solutions'),
    events,
    /** Performs a click without help, until it sends its request. */
    click(click: Click): void {
      for (let count = 0; count < INSTRUCTIONS_MAX; count++) {
        const gesture = nextGesture(stage.browser, click, stage.world, stage.text);
        if (!gesture || makeGesture(stage, gesture) !== undefined) break;
      }
      untilPaused();
    },
    /** Follows "Show me where" until the step is done or asks its questions. Returns the instructions shown. */
    follow(): string[] {
      const instructions: string[] = [];
      clicks.showWhere();
      while (clicks.activity.value && (clicks.next || !view().isReached)) {
        expect(instructions.length, instructions.slice(-4).join(' | ')).toBeLessThan(INSTRUCTIONS_MAX);
        instructions.push(sentence());
        obey();
      }
      return instructions;
    },
    doIt(isAtOnce = true): void {
      clicks.doIt(isAtOnce);
      tickUntil(() => clicks.activity.value === undefined);
      untilPaused();
    },
  };
}
