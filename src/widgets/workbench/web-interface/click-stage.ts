import type { ClickStage } from '../../../course/clicks/run.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { browserOf } from '../browser.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { stageOf } from '../scene/scene-stage.ts';
import { clusterViewTexts } from './texts.ts';

/** A page's scene and browser, for `makeGesture` and `runClicks`. */
export function clickStageOf(scene: ClusterScene, lang: Lang): ClickStage {
  const stage = stageOf(scene);
  const { state } = browserOf(scene);
  return {
    text: clusterViewTexts(lang),
    apply: stage.apply,
    get world() {
      return stage.world;
    },
    get browser() {
      return state.peek();
    },
    set browser(browser) {
      state.value = browser;
    },
  };
}
