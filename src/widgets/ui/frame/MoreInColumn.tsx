/**
 * Extra controls of a widget with a `headline`, in the column beside the result. While they are collapsed in a
 * lesson, the presets, the details and everything with the class `widget-later` are hidden too.
 */
import type { ComponentChildren } from 'preact';
import de from '../../../../content/i18n/frame.de.json' with { type: 'json' };
import en from '../../../../content/i18n/frame.en.json' with { type: 'json' };
import { MoreControls } from './MoreControls.tsx';
import './more-in-column.css';
import { type Lang, textsFor } from '../../../i18n/texts.ts';
import type { LinkedSettings } from './useLinkedSettings.ts';

interface Props {
  readonly lang: Lang;
  readonly linked: Pick<LinkedSettings<unknown>, 'id' | 'phase'>;
  readonly children: ComponentChildren;
}

export function MoreInColumn({ lang, linked: { id, phase }, children }: Props) {
  const label = textsFor(lang, { de, en })('more');
  return (
    <MoreControls id={`${id}-more`} label={label} isFromLink={phase === 'linked'}>
      {children}
    </MoreControls>
  );
}
