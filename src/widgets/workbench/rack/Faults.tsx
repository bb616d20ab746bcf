/** The rack of a scene as a widget of its own. */
import { useEffect } from 'preact/hooks';
import { guarded } from '../../ui/frame/ErrorBoundary.tsx';
import '../../ui/frame/frame.css';
import type { Lang } from '../../ui/frame/texts.ts';
import { ClockControls } from '../ClockControls.tsx';
import { Anew } from '../scene/Anew.tsx';
import { openScene } from '../scene/page-scenes.ts';
import { useKeptRun, wakeLinked } from '../terminal/useSavedRun.ts';
import { Rack } from './Rack.tsx';
import type { RackView } from './rack-view.ts';
import { faultsTexts } from './texts.ts';

interface FaultsProps {
  readonly lang: Lang;
  /** The scene of the terminal it belongs to. */
  readonly scene: string;
  readonly scenario: string;
  /** The rack before anything happened, drawn on the server. */
  readonly initial: RackView;
}

function Faults({ lang, scene: name, scenario, initial }: FaultsProps) {
  const scene = openScene(name, { scenario, lang });
  const session = initial.rack.find(({ kind }) => kind === 'host')?.part.name ?? '';
  const place = { scene, name, scenario, session, isFree: true, isKept: true };
  useEffect(() => void wakeLinked(place), [scene]);
  useKeptRun(place);
  return (
    <section
      class="widget not-content"
      id={`${name}-faults`}
      aria-label={faultsTexts(lang)('title')}
      data-pagefind-ignore
    >
      <div class="widget-head">
        <Anew scene={scene}>
          <ClockControls lang={lang} scene={scene} />
        </Anew>
      </div>
      <div class="widget-stage">
        <Rack lang={lang} scene={scene} name={`${name}-faults`} initial={initial} />
      </div>
    </section>
  );
}

export default guarded(Faults);
