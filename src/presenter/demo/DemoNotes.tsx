/** The speaker's part of the demo: its controls, the notes for the step on the screen, and what comes next. */
import { createPortal } from 'preact/compat';
import { useEffect, useRef } from 'preact/hooks';
import { usePlayback } from '#widgets/activities/demo/controls.ts';
import { saveTalkInputMode } from '#widgets/activities/demo/demo-input-mode.ts';
import type { DemoPlayback } from '#widgets/activities/demo/demo-playback.ts';
import { isOffScript, shownIndex } from '#widgets/activities/demo/model.ts';
import { shownSteps } from '#widgets/activities/demo/outline.ts';
import { PlayerBar } from '#widgets/activities/demo/PlayerBar.tsx';
import { DemoInputModeSwitch, StepInput } from '#widgets/activities/demo/StepInput.tsx';
import { TakeOverButton } from '#widgets/activities/demo/TakeOverButton.tsx';
import { timelineOf } from '#widgets/activities/demo/timeline.ts';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { demoQuestion } from '../audience/audience-poll.ts';
import { fitNotes } from '../fit-text.ts';
import { presenterTexts } from '../texts.ts';

interface Props {
  readonly playback: DemoPlayback;
  /** The notes of the slide. */
  readonly notes: Element;
}

export function DemoNotes({ playback, notes }: Props) {
  const text = presenterTexts(useLang());
  const play = playback.play.value;
  const controls = usePlayback(playback);
  const index = shownIndex(play);
  const { steps } = playback.selection;
  const step = steps[index];
  // Until the current step has started, it is also the next one.
  const nextIndex = play.phase === 'ready' ? index : playback.selection.chosen.find((one) => one > index);
  const next = nextIndex === undefined ? undefined : steps[nextIndex];
  const hasBegun = index !== playback.selection.from || play.phase !== 'ready' || isOffScript(play);
  const isAsking = play.phase === 'ready' && step !== undefined && step.id === demoQuestion()?.dataset.step;
  useEffect(() => {
    notes.scrollTop = 0;
    fitNotes(notes);
  }, [index, hasBegun, isAsking]);
  // After a click on the seek bar, move the focus away so that the arrow keys control the talk again.
  const isClicked = useRef(false);
  const releaseFocus = () => {
    if (isClicked.current && notes instanceof HTMLElement) notes.focus();
    isClicked.current = false;
  };
  // When the script resumes, the keys leave the terminal and control the talk again.
  const isTakenOver = play.state.kind === 'taken-over';
  useEffect(() => {
    const isInTerminal = notes.parentElement?.querySelector('[data-pane="terminal"]:focus-within');
    if (!isTakenOver && isInTerminal && notes instanceof HTMLElement) notes.focus();
  }, [isTakenOver]);
  const shown = timelineOf(shownSteps(steps, playback.selection.chosen), play.form);
  const player = { play, playback, controls, steps: shown, onUse: releaseFocus };
  return createPortal(
    <>
      <div
        class="slide-demo-controls not-content"
        onPointerDown={() => {
          isClicked.current = true;
        }}
      >
        <PlayerBar {...player}>
          <TakeOverButton {...player} />
          <DemoInputModeSwitch play={play} playback={playback} remember={saveTalkInputMode} />
        </PlayerBar>
      </div>
      {step && hasBegun ? (
        <section class="slide-demo-notes not-content">
          {isTakenOver ? <p class="demo-notice">{text('demoIsYours')}</p> : null}
          {isAsking ? <p class="slide-demo-say">{text('demoAsk')}</p> : null}
          {step.notes && !isAsking ? <p class="slide-demo-say">{step.notes}</p> : null}
        </section>
      ) : null}
      {createPortal(
        <section class="slide-demo-next not-content">
          <p class="slide-cue">{next ? text('demoNext', { title: next.title }) : text('demoLast')}</p>
          {next ? <StepInput play={play} playback={playback} step={next} detail="where" /> : null}
        </section>,
        notes.parentElement ?? notes,
      )}
    </>,
    notes,
  );
}
