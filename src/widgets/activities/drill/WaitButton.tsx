/** A button that advances simulated time by a minute, to skip a boot, a replication or a recovery. */

import { spanText } from '#i18n/duration.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { drillTexts } from './texts.ts';

const WAIT_MS = 60_000;

export function WaitButton({ scene }: { readonly scene: ClusterScene }) {
  const lang = useLang();
  const wait = (): void => {
    if (scene.isInPast.peek()) scene.returnToPresent();
    scene.advance(WAIT_MS);
  };
  return (
    <Button onClick={wait} data-repeatable>
      {drillTexts(lang)('wait', { span: spanText(WAIT_MS, lang) })}
    </Button>
  );
}
