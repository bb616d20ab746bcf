/** The frame of a widget whose settings live in the link: notice, reset, link and the settled sentence are the same in all. */

import type { ComponentChildren } from 'preact';
import type { Texts } from '../../../i18n/texts.ts';
import { Guess, type GuessProps } from './Guess.tsx';
import type { LinkedSettings } from './useLinkedSettings.ts';
import { useSettled } from './useSettled.ts';
import { WidgetFrame, type WidgetFrameProps } from './WidgetFrame.tsx';

interface Props<Settings>
  extends Pick<
    WidgetFrameProps,
    | 'lang'
    | 'controls'
    | 'happened'
    | 'terminal'
    | 'isCompact'
    | 'hasControlsFirst'
    | 'presets'
    | 'headline'
    | 'details'
    | 'more'
    | 'notice'
  > {
  readonly linked: LinkedSettings<Settings>;
  /** The widget's texts. `noScript` is said below the stage where no script runs. */
  readonly text: Texts<'title' | 'question' | 'noScript'>;
  /** Instead of its usual question. */
  readonly question?: string;
  /** The possible answers to the question. Needs a codec with an `opening`. */
  readonly guess?: GuessProps;
  /** The stage. */
  readonly children: ComponentChildren;
  /** Class of the stage's content. */
  readonly stageClass?: string;
  /** What else goes back to its first state. */
  readonly onReset?: () => void;
}

export function LinkedFrame<Settings>(props: Props<Settings>) {
  const { linked, text, stageClass, onReset, guess, children, question = text('question'), ...frame } = props;
  const happened = useSettled(frame.happened);
  return (
    <WidgetFrame
      {...frame}
      id={linked.id}
      title={text('title')}
      question={question}
      phase={linked.phase}
      guess={
        guess && linked.phase !== 'linked' ? (
          <Guess
            key={linked.round}
            lang={frame.lang}
            {...guess}
            outcome={linked.phase === 'changed' ? guess.outcome : undefined}
          />
        ) : null
      }
      isDamaged={linked.isDamaged}
      stage={
        <div class={stageClass}>
          {children}
          <noscript>
            <p>{text('noScript')}</p>
          </noscript>
        </div>
      }
      happened={happened}
      onReset={() => {
        onReset?.();
        linked.reset();
      }}
      link={linked.link}
    />
  );
}
