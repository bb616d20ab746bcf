/** The checklist of goals for a lab step or a troubleshooting ticket. */
import { Square, SquareCheck } from 'lucide-preact';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { workbenchTexts } from '../texts.ts';

interface Props {
  readonly goals: readonly { readonly text: string; readonly isMet: boolean }[];
}

export function Goals({ goals }: Props) {
  const text = workbenchTexts(useLang());
  if (goals.length === 0) return null;
  return (
    <ul class="guide-goals" aria-label={text('goals')}>
      {goals.map(({ text: label, isMet }) => (
        <li key={label} data-met={isMet}>
          {isMet ? <SquareCheck /> : <Square />}
          <span>
            <span class="sr-only">{text(isMet ? 'goal.met' : 'goal.open')} </span>
            <InlineMarkdown text={label} />
          </span>
        </li>
      ))}
    </ul>
  );
}
