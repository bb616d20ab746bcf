/** The buttons at the end of the tabs that enlarge a workbench in a lesson, or a guide above the work area. */
import { Maximize2, Minimize2, PanelTopOpen } from 'lucide-preact';
import type { Lang } from '../../i18n/language.ts';
import { Button } from '../ui/controls/Button.tsx';
import { workbenchTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly isLarge: boolean;
  readonly onChange: (isLarge: boolean) => void;
}

export function FullSizeButton({ lang, isLarge, onChange }: Props) {
  const label = workbenchTexts(lang)(isLarge ? 'exitFullSize' : 'fullSize');
  return (
    <Button isQuiet class="wb-size" title={label} aria-label={label} onClick={() => onChange(!isLarge)}>
      {isLarge ? <Minimize2 /> : <Maximize2 />}
      <span class="browser-long">{label}</span>
    </Button>
  );
}

export function GuideSizeButton({ lang, isLarge, onChange }: Props) {
  const label = workbenchTexts(lang)('showGuide');
  return (
    <Button
      isQuiet
      class="wb-size wb-guide-size"
      title={label}
      aria-label={label}
      aria-pressed={isLarge}
      onClick={() => onChange(!isLarge)}
    >
      <PanelTopOpen />
      <span class="browser-long">{label}</span>
    </Button>
  );
}
