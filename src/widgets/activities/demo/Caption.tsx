/** The demo's caption: one sentence on the current step or, once it has run, on its result. */

import type { RenderableProps } from 'preact';
import { spanText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { announceChanges } from '../../ui/announce/announced.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import type { PlayerProps } from './controls.ts';
import { isLoading, noticeOf, shownIndex, showsResult } from './model.ts';
import { stepAt } from './outline.ts';
import { demoTexts } from './texts.ts';
import { useWaitNotice } from './wait-notice.ts';

/** A question for the audience, which a slide asks before the step `step`. `right` is a letter. */
export interface DemoQuestion {
  readonly step: string;
  readonly prompt: string;
  readonly answers: readonly string[];
  readonly right: string;
  readonly explanation: string;
  /** Tells the audience how to answer. */
  readonly hint: string;
}

interface Props extends PlayerProps {
  /** The question that belongs to the step on the screen. */
  readonly question?: DemoQuestion | undefined;
  /** Shows the step's title, which may be all that a recorded step has. Otherwise only a screen reader finds it. */
  readonly hasTitle?: boolean;
  /** Whether the demo waits for Play. Its first caption is spoken when that changes. */
  readonly isOpening?: boolean;
}

function sentenceOf(lang: Lang, { play, playback, steps, question }: Props): string | undefined {
  const text = demoTexts(lang);
  const index = shownIndex(play);
  const script = playback?.selection.steps ?? [];
  if (question) return showsResult(play) ? question.explanation : question.prompt;
  if (showsResult(play) && script[index]?.done) {
    if (!play.powerCut || script.findIndex((step) => step.showsOutage) !== index) return script[index].done;
    const { downtimeMs, lostMs } = play.powerCut;
    return text('result', { downtime: spanText(downtimeMs, lang), lost: spanText(lostMs, lang) });
  }
  const shown = stepAt(steps, index);
  const hasSoughtBack = shown && (steps[shown.number - 2]?.index ?? 0) > shown.index;
  return hasSoughtBack ? text('rewind') : (script[index] ?? shown)?.task;
}

function CaptionText(props: Props) {
  const lang = useLang();
  const { play, steps, hasTitle, isOpening } = props;
  const notice = noticeOf(demoTexts(lang), lang, play);
  return (
    <>
      <p class={hasTitle && !notice ? 'demo-title' : 'sr-only'} data-unannounced={!hasTitle || undefined}>
        {stepAt(steps, shownIndex(play))?.title}
      </p>
      {notice ? (
        <p class="demo-notice">
          <InlineMarkdown text={notice} />
        </p>
      ) : (
        <p
          key={isOpening}
          class={showsResult(play) ? 'demo-result' : 'demo-caption'}
          data-unannounced={isOpening || undefined}
        >
          {sentenceOf(lang, props)}
        </p>
      )}
    </>
  );
}

export function Caption({ children, ...props }: RenderableProps<Props>) {
  const { play, playback, steps, isTimed } = props;
  const step = playback?.selection.steps[shownIndex(play)] ?? stepAt(steps, shownIndex(play));
  useWaitNotice(props);
  // A slide does not know its step until the talk's state has been restored.
  const isUnknown = !isTimed && play.state.kind === 'asleep';
  return (
    <div
      class="demo"
      data-step={isUnknown ? undefined : step?.id}
      data-form={play.form}
      data-phase={isLoading(play) ? 'loading' : play.phase}
    >
      {/* With any `aria-live` attribute here, Orca takes some announcements for repetitions and drops them. */}
      <div class="demo-text" ref={announceChanges} tabIndex={-1}>
        {isUnknown ? null : <CaptionText {...props} />}
      </div>
      {children}
    </div>
  );
}
