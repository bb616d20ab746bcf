/** The demo's caption: describes the current step and, once it has run, its result. */
import type { ComponentChildren, RenderableProps } from 'preact';
import { lossKind } from '../../../course/demo/loss-kind.ts';
import type { DemoLayout } from '../../../course/demo/plan.ts';
import { spanText } from '../../../i18n/duration.ts';
import { announced } from '../../ui/announce/announced.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import type { PlayerProps } from './controls.ts';
import { isLoading, noticeOf, shownIndex, showsResult } from './model.ts';
import { OutageResult } from './OutageResult.tsx';
import { stepAt } from './outline.ts';
import { demoTexts } from './texts.ts';
import { useWaitNotice } from './wait-notice.ts';

interface Props extends PlayerProps {
  /** The pane layout on a slide; undefined elsewhere. */
  readonly layout?: DemoLayout | undefined;
  /** The opening card, which replaces the caption. */
  readonly card?: ComponentChildren;
}

function CaptionText({ lang, play, playback, steps, layout }: Props) {
  const text = demoTexts(lang);
  const shown = stepAt(steps, shownIndex(play));
  const step = playback?.selection.steps[shownIndex(play)];
  const { title, task } = step ?? shown ?? {};
  const done = showsResult(play) ? step?.done : undefined;
  const powerCut = done && step?.showsOutage ? play.powerCut : undefined;
  const result = powerCut
    ? text(step?.id === 'measure' ? 'result' : 'result.earlier', {
        downtime: spanText(powerCut.downtimeMs, lang),
        lost: spanText(powerCut.lostMs, lang),
      })
    : done;
  const lead = powerCut && step?.id === 'measure' ? text(`loss.${lossKind(powerCut)}`) : done;
  const notice = noticeOf(text, lang, play);
  const shellNote = play.shellReason && playback?.screen.clicks.value?.shellNote(play.shellReason, lang);
  const chapter = play.state.kind === 'finished' ? text('finished') : shown?.chapter;
  const progress = shown && text('progress', { step: shown.number, steps: steps.length });
  return (
    <>
      <p class="demo-head">
        <span class="demo-progress">{layout ? progress : chapter}</span>
        <span class="sr-only">:</span> <span class="demo-title">{title}</span>
      </p>
      {powerCut ? <p class="demo-lead">{lead}</p> : null}
      {notice ? (
        <p class="demo-notice">
          <InlineMarkdown text={notice} />
        </p>
      ) : (
        <p class={result ? 'demo-result' : 'demo-caption'}>{result || task}</p>
      )}
      {shellNote && !powerCut ? (
        <p class="demo-shell-note">{layout ? shellNote : text('inTerminal', { reason: shellNote })}</p>
      ) : null}
    </>
  );
}

export function Caption({ card, children, ...props }: RenderableProps<Props>) {
  const { lang, play, playback, steps, layout } = props;
  const step = playback?.selection.steps[shownIndex(play)];
  const powerCut = step?.showsOutage && showsResult(play) ? play.powerCut : undefined;
  useWaitNotice(props);
  // A slide does not know its step until the talk's state has been restored.
  const isUnknown = layout !== undefined && play.state.kind === 'asleep';
  return (
    <div
      class="demo"
      data-step={isUnknown ? undefined : (step ?? stepAt(steps, shownIndex(play)))?.id}
      data-panes={layout}
      data-form={play.form}
      data-phase={isLoading(play) ? 'loading' : play.phase}
    >
      {card}
      <div class="demo-text" {...announced}>
        {card || isUnknown ? null : <CaptionText {...props} />}
      </div>
      {powerCut ? <OutageResult lang={lang} powerCut={powerCut} /> : null}
      {card ? null : children}
    </div>
  );
}
