/** The checklist of a step, and advice after a near miss. */
import { Circle, CircleCheck } from 'lucide-preact';
import type { Warning } from '../../../course/exercise/attempt.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { Words } from '../../ui/text/Words.tsx';
import { reveal } from '../../workbench/guide/reveal.ts';
import { labTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly goals: readonly { readonly text: string; readonly isMet: boolean }[];
}

export function Goals({ lang, goals }: Props) {
  const text = labTexts(lang);
  if (goals.length === 0) return null;
  return (
    <ul class="lab-goals" aria-label={text('goals')}>
      {goals.map(({ text: label, isMet }) => (
        <li key={label} data-met={isMet} aria-atomic="true">
          {isMet ? <CircleCheck /> : <Circle />}
          <span>
            <span class="sr-only">{text(isMet ? 'met' : 'open')} </span>
            <Words text={label} />
          </span>
        </li>
      ))}
    </ul>
  );
}

interface WarningsProps {
  readonly lang: Lang;
  readonly warnings: readonly Warning[];
  /** About a failed request. */
  readonly failure: string | undefined;
}

export function Warnings({ lang, warnings, failure }: WarningsProps) {
  const texts = warnings.map((warning) =>
    'text' in warning ? warning.text : labTexts(lang)('wrongHost', { ...warning }),
  );
  return (
    <>
      {[...new Set(texts.concat(failure ?? []))].map((text) => (
        <p key={text} class="guide-warning" ref={reveal}>
          <Words text={text} />
        </p>
      ))}
    </>
  );
}
