import type { ClickTarget } from '#course/web-interface/make-gesture.ts';
import type { Lang } from '#i18n/language.ts';
import { browserOf } from '../browser.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { clusterViewTexts } from './texts.ts';

/**
 * Wraps a scene (a simulated cluster) and its browser state, so that `makeGesture` and `runClicks` can operate its
 * web interface.
 */
export function clickTargetOf(scene: ClusterScene, lang: Lang): ClickTarget {
  const { state } = browserOf(scene);
  return {
    text: clusterViewTexts(lang),
    apply: (input) => scene.apply(input),
    get world() {
      if (!scene.world) throw new Error('A gesture was made before its cluster was there.');
      return scene.world;
    },
    get browser() {
      return state.peek();
    },
    set browser(browser) {
      state.value = browser;
    },
  };
}
