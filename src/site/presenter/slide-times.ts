/**
 * Computes a slide's duration in each deck from the attributes of its `<Slide>` tag. `seconds` is the speaking time
 * and `live` is additional time for interaction. A number in `short` or `webinar` replaces `live` in that deck. The
 * short talk includes only slides that set `short`.
 */
import type { SlideInfo } from '#presenter/slides.ts';

interface Times {
  readonly seconds: number;
  readonly live?: number | undefined;
  readonly short?: boolean | number | undefined;
  readonly webinar?: number | undefined;
}

export function slideTimes(times: Times): Pick<SlideInfo, 'seconds' | 'shortSeconds' | 'webinarSeconds'> {
  const { seconds, live = 0, short = false, webinar } = times;
  return {
    seconds: seconds + live,
    shortSeconds: short === false ? undefined : seconds + (short === true ? live : short),
    webinarSeconds: webinar === undefined ? undefined : seconds + webinar,
  };
}
