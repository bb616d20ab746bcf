/** A menu entry that hands the current run to the deck builder. */
import { fragmentTo } from '../ui/frame/fragment.ts';
import { pagePath } from '../ui/frame/page-path.ts';
import type { Lang } from '../ui/frame/texts.ts';
import type { ClusterScene } from './scene/page-scenes.ts';
import { workbenchTexts } from './texts.ts';

export function UseInTalk({ lang, scene }: { readonly lang: Lang; readonly scene: ClusterScene }) {
  const open = () =>
    location.assign(
      pagePath(lang, 'presenter/builder') + fragmentTo('deck-builder', { run: scene.save() ?? '' }),
    );
  return (
    <button type="button" class="button" onClick={open}>
      {workbenchTexts(lang)('useInTalk')}
    </button>
  );
}
