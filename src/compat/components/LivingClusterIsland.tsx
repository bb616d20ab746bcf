/** A standalone, interactive cluster picture for a lesson or a slide. The simulator loads on hover or focus. */

import type { Start } from '../../course/start/start.ts';
import type { Lang } from '../../i18n/language.ts';
import { withErrorBoundary } from '../../widgets/ui/frame/ErrorBoundary.tsx';
import { ClockControls } from '../../widgets/workbench/ClockControls.tsx';
import { ClusterPicture } from '../../widgets/workbench/picture/ClusterPicture.tsx';
import type { ClusterView } from '../../widgets/workbench/picture/view.ts';
import { openScene } from '../../widgets/workbench/scene/page-scenes.ts';
import { SceneNotice } from '../../widgets/workbench/scene/SceneNotice.tsx';
import '../../widgets/workbench/toolbar.css';
import './living-cluster.css';

interface Props {
  readonly lang: Lang;
  /** Name of the scene on this page. */
  readonly scene: string;
  readonly scenario: string | Start;
  /** The picture's initial state, rendered on the server. */
  readonly initial: ClusterView;
  readonly title: string;
  readonly resetLabel: string;
}

function LivingCluster({ lang, scene: name, scenario, initial, title, resetLabel }: Props) {
  const scene = openScene(name, { scenario, lang, pace: '10', programs: 'on-demand' });
  const wake = () => void scene.wake();
  return (
    <section
      id={name}
      class="living-cluster not-content"
      aria-label={title}
      onPointerEnter={wake}
      onFocusIn={wake}
    >
      <div class="living-cluster-picture">
        <ClusterPicture lang={lang} scene={scene} initial={initial} />
      </div>
      <div class="living-cluster-controls">
        <ClockControls lang={lang} scene={scene} />
        <button type="button" class="button" onClick={() => void scene.reset()}>
          {resetLabel}
        </button>
      </div>
      <SceneNotice lang={lang} scene={scene} />
    </section>
  );
}

export default withErrorBoundary(LivingCluster);
