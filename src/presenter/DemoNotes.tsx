/** The speaker's part of the demo: its controls, the notes for the step on the screen, and what comes next. */
import { createPortal } from 'preact/compat';
import { useEffect, useRef } from 'preact/hooks';
import type { Lang } from '../i18n/texts.ts';
import { usePlayback } from '../widgets/activities/demo/controls.ts';
import { rememberTalkForm } from '../widgets/activities/demo/demo-form.ts';
import { isOffScript, shownIndex } from '../widgets/activities/demo/model.ts';
import { shownSteps } from '../widgets/activities/demo/outline.ts';
import { PlayerBar } from '../widgets/activities/demo/PlayerBar.tsx';
import type { Performer } from '../widgets/activities/demo/performer.ts';
import { FormSwitch, StepInput } from '../widgets/activities/demo/StepInput.tsx';
import { fitNotes } from './fit-text.ts';
import { presenterTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly performer: Performer;
  /** The notes of the slide. */
  readonly notes: Element;
}

export function DemoNotes({ lang, performer, notes }: Props) {
  const text = presenterTexts(lang);
  const play = performer.play.value;
  const playback = usePlayback(performer);
  const index = shownIndex(play);
  const { steps } = performer;
  const step = steps[index];
  // Until the current step has started, it is also the next one.
  const nextIndex = play.phase === 'ready' ? index : performer.chosen.find((one) => one > index);
  const next = nextIndex === undefined ? undefined : steps[nextIndex];
  const hasBegun = index !== performer.from || play.phase !== 'ready' || isOffScript(play);
  useEffect(() => {
    notes.scrollTop = 0;
    fitNotes(notes);
  }, [index, hasBegun]);
  // After a jump with the mouse, the arrow keys go back to the talk instead of staying on the seek bar.
  const isClicked = useRef(false);
  const releaseFocus = () => {
    if (isClicked.current && notes instanceof HTMLElement) notes.focus();
    isClicked.current = false;
  };
  return createPortal(
    <>
      <div
        class="slide-demo-controls not-content"
        onPointerDown={() => {
          isClicked.current = true;
        }}
      >
        <PlayerBar
          {...{ lang, play, performer, playback }}
          steps={shownSteps(steps, performer.chosen)}
          onUse={releaseFocus}
        >
          <FormSwitch lang={lang} play={play} performer={performer} remember={rememberTalkForm} />
        </PlayerBar>
      </div>
      {step && hasBegun ? (
        <section class="slide-demo-notes not-content">
          {play.state.kind === 'taken-over' ? <p class="demo-notice">{text('demoIsYours')}</p> : null}
          {step.notes ? <p class="slide-demo-say">{step.notes}</p> : null}
        </section>
      ) : null}
      {createPortal(
        <section class="slide-demo-next not-content">
          <p class="slide-cue">{next ? text('demoNext', { title: next.title }) : text('demoLast')}</p>
          {next ? <StepInput {...{ lang, play, performer }} step={next} detail="where" /> : null}
        </section>,
        notes.parentElement ?? notes,
      )}
    </>,
    notes,
  );
}
