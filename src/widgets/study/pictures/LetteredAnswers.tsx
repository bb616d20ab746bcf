/** The answers to a question for an audience, which replies with one letter. They scale with the font size. */
import { Check } from 'lucide-preact';
import type { JSX } from 'preact';
import type { Lang } from '../../../i18n/language.ts';
import { pictureTexts } from './texts.ts';
import './lettered-answers.css';

export const optionLetter = (at: number): string => String.fromCharCode(65 + at);

interface Props {
  readonly lang: Lang;
  readonly answers: readonly string[];
  /** The letter of the answer to mark as right. */
  readonly right?: string | undefined;
}

export function LetteredAnswers({ lang, answers, right }: Props): JSX.Element {
  return (
    <ul class="lettered-answers not-content">
      {answers.map((answer, at) => (
        <li key={answer} data-right={optionLetter(at) === right ? '' : undefined}>
          <b>{optionLetter(at)}</b> <span>{answer}</span>
          {optionLetter(at) === right && <Check role="img" aria-label={pictureTexts(lang)('rightAnswer')} />}
        </li>
      ))}
    </ul>
  );
}
