/**
 * The timeline's expanded view, which lists the events. After a fault it also shows the downtime and what-if
 * comparisons.
 */

import { useRef } from 'preact/hooks';
import { useLang } from '../../ui/frame/lang.ts';
import { useIsShown } from '../../ui/frame/useIsShown.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { useShownTime } from '../scene/shown-time.ts';
import { Lanes } from './Lanes.tsx';
import { timeRangeOf } from './lanes.ts';
import { Outages } from './Outages.tsx';
import { Steps } from './Steps.tsx';
import type { StoryView } from './story-view.ts';
import { timelineTexts } from './texts.ts';
import './timeline.css';
import { useWhatIfRun } from './useWhatIfRun.ts';
import { WhatIf } from './WhatIf.tsx';

interface Props {
  readonly scene: ClusterScene;
  readonly story: StoryView;
}

export function StoryDetails({ scene, story }: Props) {
  const text = timelineTexts(useLang());
  const { nowMs } = useShownTime(scene);
  const root = useRef<HTMLDivElement>(null);
  const isShown = useIsShown(root);
  const shownMs = isShown ? nowMs.value : nowMs.peek();
  const comparison = useWhatIfRun(scene, story.startMs, isShown);
  const hasFault = story.steps.length > 0;
  return (
    <div class="timeline" ref={root}>
      {hasFault && <Outages text={text} story={story} />}
      <Steps
        steps={story.events}
        startMs={story.originMs}
        rewind={{ label: (time) => text('rewind', { time }), to: (atMs) => scene.rewindTo(atMs) }}
      />
      {hasFault && <Lanes text={text} story={story} range={timeRangeOf(story)} shownMs={shownMs} />}
      {hasFault && <WhatIf text={text} story={story} comparison={comparison} />}
    </div>
  );
}
