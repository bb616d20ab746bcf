/** The guide pane of the demo: what the step is going to do and, once it has run, its result. */
import { useEffect, useRef } from 'preact/hooks';
import type { DemoLayout } from '../../../course/demo/plan.ts';
import { Words } from '../../ui/text/Words.tsx';
import { chooseInputMode } from '../../workbench/input-mode.ts';
import { type ControlProps, StepButtons, StepSelect } from './DemoControls.tsx';
import { isLoading, noticeOf, shownIndex, showsResult, stepNumber } from './model.ts';
import { OutageResult } from './OutageResult.tsx';
import { FormSwitch, StepInput } from './StepInput.tsx';
import { demoTexts } from './texts.ts';

/** What is shown until the script has loaded: the first step, and the number of steps. */
export interface Outline {
  readonly title: string;
  readonly caption: string;
  readonly count: number;
}

interface Props extends ControlProps {
  readonly outline: Outline;
  /** The speaker has the controls and the explanation in the notes. */
  readonly onSlide: boolean;
  readonly layout: DemoLayout | undefined;
}

function Details(controls: ControlProps) {
  const { lang, play, performer } = controls;
  const step = performer?.steps[shownIndex(play)];
  if (!step) return null;
  return (
    <div class="demo-details">
      {play.phase === 'done' ? <p>{step.notes}</p> : <StepInput {...controls} step={step} detail="all" />}
      {play.phase === 'ready' ? <p class="demo-hint">{demoTexts(lang)('hint')}</p> : null}
    </div>
  );
}

export function DemoGuide({ outline, onSlide, layout, ...controls }: Props) {
  const { lang, play, performer } = controls;
  const text = demoTexts(lang);
  const index = shownIndex(play);
  const step = performer?.steps[index];
  const result = showsResult(play) ? step?.done : undefined;
  const notice = noticeOf(text, lang, play);
  const powerCut = step?.showsOutage && play.phase === 'done' ? play.powerCut : undefined;
  const shellNote = play.shellReason && performer?.screen.clicks.value?.shellNote(play.shellReason, lang);
  const progress = performer
    ? { step: stepNumber(index, performer.chosen), steps: performer.chosen.length }
    : { step: index + 1, steps: outline.count };
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    root.current?.parentElement?.scrollTo({ top: 0 });
  }, [index, play.phase, notice]);
  return (
    <div
      class="demo"
      ref={root}
      data-step={step?.id}
      data-panes={layout}
      data-form={play.form}
      data-phase={isLoading(play) ? 'loading' : play.phase}
    >
      <div class="demo-text" aria-live="polite">
        <p class="demo-head">
          <span class="demo-progress">{text('progress', progress)}</span>{' '}
          <span class="demo-title">{step?.title ?? outline.title}</span>
        </p>
        <p class="demo-caption">{step?.task ?? outline.caption}</p>
        {result ? <p class="demo-result">{result}</p> : null}
        {notice ? (
          <p class="demo-notice">
            <Words text={notice} />
          </p>
        ) : null}
        {shellNote ? (
          <p class="demo-shell-note">{onSlide ? shellNote : text('inTerminal', { reason: shellNote })}</p>
        ) : null}
      </div>
      {powerCut ? <OutageResult lang={lang} powerCut={powerCut} /> : null}
      {onSlide ? null : (
        <>
          <Details {...controls} />
          <div class="demo-controls">
            <div class="demo-choices">
              <FormSwitch {...controls} remember={chooseInputMode} />
              <StepSelect {...controls} />
            </div>
            <StepButtons {...controls} />
          </div>
        </>
      )}
    </div>
  );
}
