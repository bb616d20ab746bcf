/** Groups the fields of a question under its text, and lets the digit keys choose among them. */
import type { ComponentChildren, JSX } from 'preact';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import './quiz.css';

interface Props {
  readonly class?: string;
  /** Stands above the question, such as its number. */
  readonly label?: string | undefined;
  readonly question: string;
  /** A style sheet may show this in the question's place. */
  readonly overlay?: ComponentChildren;
  readonly children: ComponentChildren;
}

export function QuestionFieldset({ class: name, label, question, overlay, children }: Props): JSX.Element {
  return (
    <fieldset class={name} onKeyDown={chooseByDigit}>
      <legend tabIndex={-1}>
        {label ? <span class="question-label">{label}</span> : null}
        <span class="quiz-question">
          <InlineMarkdown text={question} />
        </span>
        {overlay}
      </legend>
      {children}
    </fieldset>
  );
}

/** Selects an option when its digit key (1 to 9) is pressed, unless a text field or drop-down list has the focus. */
function chooseByDigit(event: KeyboardEvent): void {
  const { target, currentTarget, key } = event;
  if (!(currentTarget instanceof HTMLElement) || !/^[1-9]$/.test(key)) return;
  if (event.ctrlKey || event.altKey || event.metaKey) return;
  if (target instanceof HTMLSelectElement || (target instanceof HTMLInputElement && target.type === 'text'))
    return;
  const input = currentTarget.querySelector<HTMLInputElement>(`input[data-digit="${key}"]:not(:disabled)`);
  if (!input) return;
  event.preventDefault();
  input.focus();
  input.click();
}
