/** A standalone widget with a scene's cluster picture and clock controls. */

import { ContinueHere } from '../../widgets/ui/frame/ContinueHere.tsx';
import { withErrorBoundary } from '../../widgets/ui/frame/ErrorBoundary.tsx';
import { ownerships } from '../../widgets/workbench/scene/owner.ts';
import { useExercise } from '../../widgets/workbench/useExercise.ts';
import '../../widgets/ui/frame/frame.css';
import type { Lang } from '../../i18n/language.ts';
import { ClockControls } from '../../widgets/workbench/ClockControls.tsx';
import { ClusterPicture } from '../../widgets/workbench/picture/ClusterPicture.tsx';
import { Description } from '../../widgets/workbench/picture/Description.tsx';
import type { ClusterView } from '../../widgets/workbench/picture/view.ts';
import { workbenchTexts } from '../../widgets/workbench/texts.ts';
import './living-cluster.css';
import { openScene } from '../../widgets/workbench/scene/page-scenes.ts';
import { Remount } from '../../widgets/workbench/scene/Remount.tsx';
import '../../widgets/workbench/toolbar.css';

interface FaultsProps {
  readonly lang: Lang;
  /** The name of the scene, which the widget shares with a terminal on the page. */
  readonly scene: string;
  readonly scenario: string;
  /** The picture's initial state, rendered on the server. */
  readonly initial: ClusterView;
}

function Faults({ lang, scene: name, scenario, initial }: FaultsProps) {
  const scene = openScene(name, { scenario, lang });
  const session = initial.nodes[0]?.label ?? '';
  useExercise({ scene, name, session, isFree: true, store: 'page' });
  const ownership = scene.isSuspended.value && ownerships.get(scene);
  if (ownership) return <ContinueHere lang={lang} ownership={ownership} id={`${name}-faults`} />;
  return (
    <section
      class="widget not-content"
      id={`${name}-faults`}
      aria-label={workbenchTexts(lang)('view.cluster')}
      data-pagefind-ignore
    >
      <div class="widget-head">
        <Remount scene={scene}>
          <ClockControls lang={lang} scene={scene} />
        </Remount>
      </div>
      <div class="living-cluster-picture">
        <ClusterPicture
          lang={lang}
          scene={scene}
          initial={initial}
          description={<Description lang={lang} scene={scene} />}
        />
      </div>
    </section>
  );
}

export default withErrorBoundary(Faults);
