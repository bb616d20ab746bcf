/** The frames of a live figure that the build draws: for print, for a page without scripts and for slides. */
import { Picture } from '../../../widgets/ui/drawings/cast/Picture.tsx';
import { type Figure, type Setting, WIDTHS } from '../../../widgets/ui/live-figure/figure.ts';

interface Props extends Setting {
  readonly figure: Figure;
}

/** The frames that make the figure's point, side by side, each with its sentence. */
export function Stills({ figure, ...setting }: Props) {
  const { description } = figure.texts(setting.lang);
  return (
    <div class="live-stills">
      {figure.stills.map((moment, at) => {
        const { picture, result, detail } = figure.frame({ ...setting, ...moment, layout: 'narrow' });
        return (
          <div key={at}>
            <Picture
              width={WIDTHS.narrow}
              height={figure.heights.narrow}
              description={at === 0 ? description : undefined}
            >
              {picture}
            </Picture>
            <p>
              <b>{result}</b> {detail}
            </p>
          </div>
        );
      })}
    </div>
  );
}

/** The picture of one state, counted from 1. The slide has its own caption. */
export function SlideStill({ figure, state, ...setting }: Props & { readonly state: number }) {
  const states = figure.states ?? figure.stills;
  const moment = states[state - 1];
  if (!moment) {
    const { title } = figure.texts(setting.lang);
    throw new Error(`The figure "${title}" has no state ${state}. Use 1 to ${states.length}.`);
  }
  const { picture, result, detail } = figure.frame({ ...setting, ...moment, layout: 'wide' });
  return (
    <Picture width={WIDTHS.wide} height={figure.heights.wide} description={`${result} ${detail}`}>
      {picture}
    </Picture>
  );
}
