/**
 * A `WidgetFrame` for a widget whose settings are stored in the URL. It adds a notice for an unreadable URL, the
 * menu's actions, and the debounced summary.
 */

import type { ComponentChildren } from 'preact';
import type { TextLookup } from '#i18n/texts.ts';
import { Guess, type GuessProps } from './Guess.tsx';
import { useDebouncedSentence } from './useDebouncedSentence.ts';
import type { LinkedSettings } from './useLinkedSettings.ts';
import { WidgetFrame, type WidgetFrameProps } from './WidgetFrame.tsx';

interface Props<Settings>
  extends Pick<
    WidgetFrameProps,
    | 'summary'
    | 'controls'
    | 'terminal'
    | 'isCompact'
    | 'hasControlsFirst'
    | 'presets'
    | 'headline'
    | 'details'
    | 'more'
    | 'notice'
    | 'linkCopied'
    | 'hasLinkButton'
    | 'actions'
  > {
  readonly linked: LinkedSettings<Settings>;
  /** The widget's texts. `noScript` is shown below the content if JavaScript is off. */
  readonly text: TextLookup<'title' | 'question' | 'noScript'>;
  /** Overrides the default question. */
  readonly question?: string;
  /**
   * The options and correct answer of the prediction question. The settings codec must define an `opening` state,
   * which a lesson shows before the reader acts.
   */
  readonly guess?: GuessProps;
  /** The widget's main content. */
  readonly children: ComponentChildren;
  /** CSS class of the main content's wrapper. */
  readonly stageClass?: string;
  /** Resets any state that is not in the URL. Undo cannot bring that back, so it must hold nothing typed. */
  readonly onReset?: () => void;
}

export function LinkedFrame<Settings>(props: Props<Settings>) {
  const { linked, text, stageClass, onReset, guess, children, question = text('question'), ...frame } = props;
  const summary = useDebouncedSentence(props.summary);
  const reset = () => {
    onReset?.();
    linked.reset();
  };
  const restartGuess = () => {
    reset();
    // The reset replaces the guess, and with it the button that had the focus.
    requestAnimationFrame(() =>
      document.getElementById(linked.id)?.querySelector<HTMLElement>('.widget-guess button')?.focus(),
    );
  };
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
            {...guess}
            onReset={restartGuess}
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
      summary={summary}
      onReset={reset}
      history={linked.history}
      link={linked.link}
    />
  );
}
