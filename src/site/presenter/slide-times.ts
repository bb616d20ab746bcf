/** How long a slide is shown in each deck, from the attributes of its tag. */
import type { SlideInfo } from '../../presenter/slides.ts';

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
