/** Buttons that enlarge a workbench embedded in a lesson, or the guide above the web interface. */
import { Maximize2, Minimize2, PanelTopOpen } from 'lucide-preact';
import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { WorkbenchProps } from '../props.ts';
import { workbenchTexts } from '../texts.ts';

interface Props extends Pick<WorkbenchProps, 'lang' | 'layout'> {
  readonly root: RefObject<HTMLElement>;
  readonly isFullSize: boolean;
  readonly onFullSize: (isFullSize: boolean) => void;
}

function FullSizeButton({ lang, isFullSize, onFullSize }: Props) {
  const label = workbenchTexts(lang)(isFullSize ? 'exitFullSize' : 'fullSize');
  return (
    <button type="button" class="wb-size" title={label} onClick={() => onFullSize(!isFullSize)}>
      {isFullSize ? <Minimize2 /> : <Maximize2 />}
      <span class="browser-long">{label}</span>
    </button>
  );
}

function GuideButton({ lang, root }: Props) {
  const text = workbenchTexts(lang);
  const [isLarge, setLarge] = useState(false);
  useLayoutEffect(() => {
    const element = root.current;
    element?.toggleAttribute('data-large-guide', isLarge);
    return () => element?.removeAttribute('data-large-guide');
  }, [isLarge]);
  return (
    <button
      type="button"
      class="wb-size wb-guide-size"
      title={text('showGuide')}
      aria-label={text('showGuide')}
      aria-pressed={isLarge}
      onClick={() => setLarge(!isLarge)}
    >
      <PanelTopOpen />
      {text('guide')}
    </button>
  );
}

export function SizeButtons(props: Props) {
  const { layout } = props;
  if (layout === 'slide') return null;
  return (
    <>
      <GuideButton {...props} />
      {layout === 'page' ? null : <FullSizeButton {...props} />}
    </>
  );
}
