/**
 * Asks the reader to predict a widget's result before trying it out, then compares the prediction with the first
 * result.
 */
import { useRef, useState } from 'preact/hooks';
import { announced } from '../announce/announced.ts';
import { frameTexts } from './frame-texts.ts';
import { useLang } from './lang.ts';

export interface GuessProps {
  /** Two to four short answers to the widget's question, by id. */
  readonly options: Readonly<Record<string, string>>;
  /**
   * The id of the correct answer, as computed by the widget. Undefined until the reader has done what the question
   * asks.
   */
  readonly outcome: string | undefined;
  /** An explanation of the answer, shown after the verdict. */
  readonly reason?: string;
  /** The reader has done something that keeps the question from being answered. */
  readonly isOffTrack?: boolean;
  readonly onGuess?: (id: string) => void;
}

export function Guess({
  options,
  outcome,
  reason,
  isOffTrack,
  onGuess,
  onReset,
}: GuessProps & { readonly onReset: () => void }) {
  const text = frameTexts(useLang());
  const [guess, setGuess] = useState<string>();
  const first = useRef<string | undefined>(undefined);
  first.current ??= outcome;
  const answer = first.current === undefined ? undefined : options[first.current];
  const verdict = () => {
    if (answer === undefined && isOffTrack) return text('guess.offTrack');
    if (answer === undefined) return text(guess === undefined ? 'guess.ask' : 'guess.try');
    if (guess === undefined) return text('guess.none', { answer });
    return text(guess === first.current ? 'guess.right' : 'guess.wrong', { answer });
  };
  const choose = (id: string) => {
    setGuess(id);
    onGuess?.(id);
  };
  return (
    <fieldset class="widget-guess">
      <legend class="sr-only">{text('guess.label')}</legend>
      {Object.entries(options).map(([id, label]) => (
        <button
          type="button"
          class="button"
          key={id}
          aria-pressed={id === guess}
          aria-disabled={answer !== undefined}
          data-answer={id === first.current}
          onClick={() => answer === undefined && choose(id)}
        >
          {label}
        </button>
      ))}
      <p role="status" {...announced} data-answered={answer !== undefined}>
        {verdict()}
        {answer !== undefined && reason ? <span> {reason}</span> : null}
      </p>
      {answer === undefined && isOffTrack ? (
        <button type="button" class="button-link" onClick={onReset}>
          {text('reset')}
        </button>
      ) : null}
    </fieldset>
  );
}
