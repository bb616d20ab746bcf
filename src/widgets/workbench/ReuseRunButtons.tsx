/** The menu entries that open the current simulation run in the slide deck builder or in "Make an exercise". */

import { fragmentTo } from '../ui/frame/fragment.ts';
import { useLang } from '../ui/frame/lang.ts';
import { pagePath } from '../ui/frame/page-path.ts';
import type { ClusterScene } from './scene/page-scenes.ts';
import { workbenchTexts } from './texts.ts';

export function ReuseRunButtons({ scene }: { readonly scene: ClusterScene }) {
  const lang = useLang();
  const text = workbenchTexts(lang);
  const open = (page: string, part: string) => () =>
    location.assign(pagePath(lang, page) + fragmentTo(part, { run: scene.save() ?? '' }));
  return (
    <>
      <button type="button" class="button" onClick={open('presenter/builder', 'deck-builder')}>
        {text('useInTalk')}
      </button>
      <button type="button" class="button" onClick={open('trainer/exercise', 'maker')}>
        {text('useInExercise')}
      </button>
    </>
  );
}
