/**
 * Extra controls of a widget with a `headline`, in the column beside the result. While they are collapsed in a
 * lesson, the presets, the details and everything with the class `widget-later` are hidden too.
 */
import type { ComponentChildren } from 'preact';
import type { Lang } from '../../../i18n/language.ts';
import { frameTexts } from './frame-texts.ts';
import { MoreControls } from './MoreControls.tsx';
import './more-in-column.css';
import type { LinkedSettings } from './useLinkedSettings.ts';

interface Props {
  readonly lang: Lang;
  readonly linked: Pick<LinkedSettings<unknown>, 'id' | 'phase'>;
  readonly children: ComponentChildren;
}

export function MoreInColumn({ lang, linked: { id, phase }, children }: Props) {
  const label = frameTexts(lang)('more');
  return (
    <MoreControls id={`${id}-more`} label={label} isFromLink={phase === 'linked'}>
      {children}
    </MoreControls>
  );
}
