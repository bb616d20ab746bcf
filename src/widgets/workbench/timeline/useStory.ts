/** Provides the story of a scene's last fault: the fault and its consequences. */
import { useRef } from 'preact/hooks';
import type { Lang } from '#i18n/language.ts';
import { useLang } from '../../ui/frame/lang.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { useThrottledView } from '../scene/useThrottledView.ts';
import type { StoryView } from './story-view.ts';

/** Returns the timeline's view model, updated at a throttled rate. After a rewind, it still covers the whole run. */
export function useStory(scene: ClusterScene, isShown: boolean): StoryView | undefined {
  const lang = useLang();
  const wholeRunView = useRef<{ readonly lang: Lang; readonly story: StoryView | undefined }>();
  return useThrottledView(
    scene,
    () => import('./story-view.ts'),
    ({ storyView }, world) => {
      const usesCachedView = scene.isInPast.peek() && wholeRunView.current?.lang === lang;
      if (!usesCachedView)
        wholeRunView.current = { lang, story: storyView(world, lang, scene.startMs.peek()) };
      return wholeRunView.current?.story;
    },
    { dependencies: [lang, scene.runs.value], isShown },
  );
}
