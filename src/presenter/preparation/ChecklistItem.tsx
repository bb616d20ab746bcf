/** One line of the checklist before a talk. */
import type { ComponentChildren } from 'preact';
import type { Texts } from '#i18n/texts.ts';
import type { PresenterText } from '../texts.ts';

/** The status of a checklist item: passed (`yes`), failed (`no`), a warning, or not yet determined (`open`). */
export type ChecklistStatus = 'yes' | 'no' | 'warning' | 'open';
const SIGNS: Readonly<Record<ChecklistStatus, string>> = { yes: '✓', no: '✕', warning: '!', open: '○' };

interface Props {
  readonly text: Texts<PresenterText>;
  readonly mark: ChecklistStatus;
  readonly children: ComponentChildren;
}

export function ChecklistItem({ text, mark, children }: Props) {
  return (
    <li class="prep-check" data-mark={mark}>
      <span class="prep-mark" role="img" aria-label={text(`prep.${mark}`)}>
        {SIGNS[mark]}
      </span>
      <span>{children}</span>
    </li>
  );
}
