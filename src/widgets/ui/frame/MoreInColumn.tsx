/**
 * Extra controls of a widget with a `headline`, in the column beside the result. While they are collapsed in a
 * lesson, the presets, the details and everything with the class `widget-later` are hidden too.
 */
import type { ComponentChildren } from 'preact';
import { frameTexts } from './frame-texts.ts';
import { useLang } from './lang.ts';
import { MoreControls } from './MoreControls.tsx';
import './more-in-column.css';
import type { LinkedSettings } from './useLinkedSettings.ts';

interface Props {
  readonly linked: Pick<LinkedSettings<unknown>, 'id' | 'phase'>;
  readonly children: ComponentChildren;
}

export function MoreInColumn({ linked: { id, phase }, children }: Props) {
  const label = frameTexts(useLang())('more');
  return (
    <MoreControls id={`${id}-more`} label={label} isFromLink={phase === 'linked'}>
      {children}
    </MoreControls>
  );
}
