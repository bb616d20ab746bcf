/** A standalone widget with a scene's timeline, with its event list open. */
import { withErrorBoundary } from '../../widgets/ui/frame/ErrorBoundary.tsx';
import '../../widgets/ui/frame/frame.css';
import type { Lang } from '../../i18n/language.ts';
import { openScene } from '../../widgets/workbench/scene/page-scenes.ts';
import { TimelinePane } from '../../widgets/workbench/timeline/TimelinePane.tsx';

interface TimelineProps {
  readonly lang: Lang;
  /** The name of the scene, which the widget shares with a terminal on the page. */
  readonly scene: string;
  readonly scenario: string;
}

function Timeline({ lang, scene: name, scenario }: TimelineProps) {
  return (
    <div class="widget not-content" data-pagefind-ignore>
      <TimelinePane lang={lang} scene={openScene(name, { scenario, lang, pace: '10' })} hasDetails />
    </div>
  );
}

export default withErrorBoundary(Timeline);
