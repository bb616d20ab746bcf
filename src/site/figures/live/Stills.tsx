/** The frames of a live figure that the build draws: for print, for a page without scripts and for slides. */
import { Picture } from '#widgets/ui/drawings/cast/Picture.tsx';
import {
  type Figure,
  type Layout,
  type Moment,
  type Setting,
  WIDTHS,
} from '#widgets/ui/live-figure/figure.ts';
import { HA_TIMEOUTS } from '../worked/failover-plan.ts';
import { BothLayouts, Still } from './Still.tsx';

interface Props extends Setting {
  readonly figure: Figure;
}

/** The frames that make the figure's point, side by side, each with its sentence. A single one takes the whole width. */
export function Stills({ figure, ...setting }: Props) {
  const { heights, stills } = figure;
  const { description } = figure.texts(setting.lang);
  return (
    <div class="live-stills">
      {stills.map((moment, at) => {
        const frameIn = (layout: Layout) => figure.frame({ ...setting, ...moment, layout });
        const { picture, result, detail } = frameIn('narrow');
        return (
          <div key={at}>
            {stills.length === 1 ? (
              <BothLayouts
                heights={heights}
                description={description}
                draw={(layout) => frameIn(layout).picture}
              />
            ) : (
              <Picture
                width={WIDTHS.narrow}
                height={heights.narrow}
                description={at === 0 ? description : undefined}
              >
                {picture}
              </Picture>
            )}
            <p>
              <b>{result}</b> {detail}
            </p>
          </div>
        );
      })}
    </div>
  );
}

/** A `<figure>` with only the stills, for a component that has no island. */
export function StillFigure({ figure, lang }: Omit<Props, 'timeouts'>) {
  return (
    <figure class="live-figure" aria-label={figure.texts(lang).title}>
      <div class="live-card not-content" data-pagefind-ignore>
        <Stills figure={figure} lang={lang} timeouts={HA_TIMEOUTS} />
      </div>
    </figure>
  );
}

/** The picture of one state, for a guide. The page has its own caption. */
export function OneStill({ figure, still, ...setting }: Props & { readonly still: number }) {
  const moment = stateOf(figure, still);
  const draw = (layout: Layout) => figure.frame({ ...setting, ...moment, layout });
  const { result, detail } = draw('narrow');
  return (
    <Still
      heights={figure.heights}
      description={`${result} ${detail}`}
      draw={(layout) => draw(layout).picture}
    />
  );
}

/** The moment of a state, counted from 1. */
export function stateOf(figure: Figure, state: number): Moment {
  const states = figure.states ?? figure.stills;
  const moment = states[state - 1];
  if (moment) return moment;
  throw new Error(
    `The figure "${figure.texts('en').title}" has no state ${state}. Use 1 to ${states.length}.`,
  );
}

/** The picture of one state. The slide has its own caption. */
export function SlideStill({ figure, state, ...setting }: Props & { readonly state: number }) {
  const moment = stateOf(figure, state);
  const { picture, result, detail } = figure.frame({ ...setting, ...moment, layout: 'wide' });
  return (
    <Picture width={WIDTHS.wide} height={figure.heights.wide} description={`${result} ${detail}`}>
      {picture}
    </Picture>
  );
}
