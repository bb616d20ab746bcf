import { Hand } from 'lucide-preact';
import { Button } from '../../ui/controls/Button.tsx';
import { type PlayerProps, withFocusOnPlay } from './controls.ts';
import { isOffScript } from './model.ts';
import { demoTexts } from './texts.ts';

/** Stops the script and replaces the stage by the whole workbench. */
export function TakeOverButton({ lang, play, controls, onUse }: PlayerProps) {
  if (isOffScript(play)) return null;
  const text = demoTexts(lang);
  const onClick = withFocusOnPlay(() => {
    controls.request((playback) => playback.takeOver());
    onUse?.();
  });
  return (
    <Button isQuiet class="demo-take-over" title={text('takeOver.title')} onClick={onClick}>
      <Hand />
      <span>{text('takeOver')}</span>
    </Button>
  );
}
