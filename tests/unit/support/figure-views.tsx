import { readWidgets } from '#site/build/declarations.ts';
import { SlideStill } from '#site/figures/live/Stills.tsx';
import { HA_TIMEOUTS } from '#site/figures/worked/failover-plan.ts';
import { figureNamed } from '#widgets/ui/live-figure/figure.ts';
import { frameOf, reachableMoments } from '../widgets/figures/frames.ts';

const WIDGETS = readWidgets();
const FIGURE_MODULES = import.meta.glob('../../../src/widgets/figures/*/*Figures.tsx', { eager: true });

/** Everything that a reader can get to see in a live figure. */
function AllFrames({ figure, lang }) {
  const frames = [...figure.stills, ...reachableMoments(figure)].map((moment) =>
    frameOf(figure, moment, lang),
  );
  return (
    <>
      <p>{figure.texts(lang).ask}</p>
      {frames.map(({ picture, result, detail, handles = [] }, at) => (
        <div key={at}>
          {picture} {result} {detail} {handles.map(({ name }) => name).join(' ')}
        </div>
      ))}
    </>
  );
}

/** The figure behind `<NAME view>`. */
export function figureOf(name: string, view: string) {
  const { file } = WIDGETS.find(({ tag }) => tag === name);
  return figureNamed(FIGURE_MODULES[`../../../${file}`].FIGURES, view);
}

/** A Preact component that draws what a lesson gets for `<NAME view state>`. */
export function figureView(name: string, view: string, state?: number) {
  const figure = figureOf(name, view);
  return ({ lang }) =>
    state ? (
      <SlideStill figure={figure} state={state} lang={lang} timeouts={HA_TIMEOUTS} />
    ) : (
      <AllFrames figure={figure} lang={lang} />
    );
}
