/** Operates a live figure as a reader does, without a browser. */

import { HA_TIMEOUTS } from '#site/figures/worked/failover-plan.ts';
import { htmlIn } from '../../support/language.ts';

const START = { time: 0, actions: [] };
const MOST_STOPS = 60;

export const frameOf = (figure, moment, lang = 'en', layout = 'wide') =>
  figure.frame({ ...moment, lang, layout, timeouts: HA_TIMEOUTS });

/** The texts in a frame's picture, in the order in which they are drawn. */
export const textsIn = ({ picture }) =>
  [...htmlIn('en', picture).matchAll(/<text[^>]*>([^<]+)</g)].map(([, text]) => text);

/** This moment and each stop after it, until the figure rests. */
export function stopsFrom(figure, moment) {
  const stops = [moment];
  for (let time = frameOf(figure, moment).nextStop; time !== undefined && stops.length < MOST_STOPS;) {
    stops.push({ ...moment, time });
    time = frameOf(figure, stops.at(-1)).nextStop;
  }
  return stops;
}

export const withAction = ({ time, actions }, name) => ({ time, actions: [...actions, { name, at: time }] });

/** The moment at which the figure rests after these actions, each taken once the one before has played out. */
export const restAfter = (figure, ...names) =>
  names.reduce((moment, name) => stopsFrom(figure, withAction(moment, name)).at(-1), START);

/** Every stop that a reader reaches with up to `depth` actions, taken at a few of the stops before. */
export function reachableMoments(figure, depth = 2, moment = START) {
  const stops = stopsFrom(figure, moment);
  if (depth === 0) return stops;
  const slid = (frameOf(figure, moment).sliders ?? []).flatMap(({ action, values }) =>
    values.flatMap((value) =>
      reachableMoments(figure, depth - 1, {
        ...moment,
        actions: [...moment.actions, { name: action, at: 0, value }],
      }),
    ),
  );
  const offering = stops.filter((stop) => frameOf(figure, stop).handles?.length);
  const chosen = new Set([offering[0], offering[offering.length >> 1], offering.at(-1)].filter(Boolean));
  const later = [...chosen].flatMap((stop) =>
    frameOf(figure, stop).handles.flatMap(({ action }) =>
      reachableMoments(figure, depth - 1, withAction(stop, action)),
    ),
  );
  return [...stops, ...slid, ...later];
}
