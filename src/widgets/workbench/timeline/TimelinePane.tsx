/** The workbench's timeline: the phases of the run, and on request the event list. The picture has the caption. */

import { useRef } from 'preact/hooks';
import { useLang } from '../../ui/frame/lang.ts';
import { useIsShown } from '../../ui/frame/useIsShown.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { PhaseStrip } from './PhaseStrip.tsx';
import type { Phase } from './phases.ts';
import { timelineTexts } from './texts.ts';
import './timeline-pane.css';
import { useStory } from './useStory.ts';

interface Props {
  readonly scene: ClusterScene;
  readonly conceal?: boolean;
  readonly selectPhases?: ((phases: readonly Phase[]) => readonly Phase[]) | undefined;
  readonly hasDetails: boolean;
  /** Opens or closes the event list. */
  readonly onToggle: () => void;
}

export function TimelinePane({ scene, conceal, selectPhases, hasDetails, onToggle }: Props) {
  const text = timelineTexts(useLang());
  const root = useRef<HTMLDivElement>(null);
  const isShown = useIsShown(root);
  const latest = useStory(scene, isShown);
  const story = conceal ? undefined : latest;
  const Details = useModule(() => import('./StoryDetails.tsx'), hasDetails)?.StoryDetails;
  const isInPast = scene.isInPast.value;
  const note = isInPast ? text('inPast') : !story && text(latest ? 'concealed' : 'nothing');
  return (
    <div data-pane="timeline" ref={root}>
      <div class="tl-head">
        <strong>{text('title')}</strong>
        <p>{note}</p>
        {isInPast ? (
          <button type="button" class="button-link tl-present" onClick={() => scene.returnToPresent()}>
            {text('toPresent')}
          </button>
        ) : null}
        {story || hasDetails ? (
          <button type="button" class="button-link tl-toggle" aria-expanded={hasDetails} onClick={onToggle}>
            {text(hasDetails ? 'hideDetails' : 'showDetails')}
          </button>
        ) : null}
      </div>
      <PhaseStrip
        scene={scene}
        isShown={isShown}
        phases={story && (selectPhases?.(story.phases) ?? story.phases)}
      />
      {hasDetails || Details ? (
        // Stays mounted once opened, so that a run kept for comparison is not lost.
        <div class="tl-details" hidden={!hasDetails}>
          {story ? Details && <Details scene={scene} story={story} /> : <p>{text('noDetails')}</p>}
        </div>
      ) : null}
    </div>
  );
}
