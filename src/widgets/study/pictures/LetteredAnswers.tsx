/** Lists the answer options of an audience question with the letters A, B, C…, and can mark the right one. */
import { Check } from 'lucide-preact';
import type { JSX } from 'preact';
import { useLang } from '../../ui/frame/lang.ts';
import { pictureTexts } from './texts.ts';
import './lettered-answers.css';

export const optionLetter = (at: number): string => String.fromCharCode(65 + at);

interface Props {
  readonly answers: readonly string[];
  /** The letter of the answer to mark as right. */
  readonly right?: string | undefined;
  /** Makes the answers radio buttons with this name, whose values are the letters. */
  readonly name?: string;
}

export function LetteredAnswers({ answers, right, name }: Props): JSX.Element {
  const lang = useLang();
  const choice = (letter: string, answer: string) => (
    <label>
      <input type="radio" name={name} value={letter} aria-label={`${letter}: ${answer}`} />
      {answer}
    </label>
  );
  return (
    <ul class="lettered-answers not-content">
      {answers.map((answer, at) => (
        <li key={answer} data-right={optionLetter(at) === right ? '' : undefined}>
          <b>{optionLetter(at)}</b> {name ? choice(optionLetter(at), answer) : <span>{answer}</span>}
          {optionLetter(at) === right && <Check role="img" aria-label={pictureTexts(lang)('rightAnswer')} />}
        </li>
      ))}
    </ul>
  );
}
