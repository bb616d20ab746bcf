/** What a screen reader hears of a figure. Each paragraph is spoken when it appears or changes. */
import { useMemo } from 'preact/hooks';
import { announced } from '../announce/announced.ts';
import type { Frame, Moment, Setting } from './figure.ts';
import { pressesOf } from './steps.ts';
import { liveFigureTexts } from './texts.ts';
import type { Playback } from './usePlayback.ts';

/** A row of bits is not read out one by one. */
const MOST_NAMES = 3;

interface Props extends Pick<Setting, 'lang'> {
  readonly playback: Playback;
  readonly frameAt: (moment: Moment) => Frame;
}

export function Spoken({ lang, playback: { moment, frame, isSettled, isPlaying }, frameAt }: Props) {
  const text = liveFigureTexts(lang);
  const press = pressesOf(moment.actions).at(-1);
  const earlier = useMemo(
    () =>
      press && frameAt({ time: press.at, actions: moment.actions.filter((one) => one !== press) }).handles,
    [press],
  );
  const pressed = earlier?.find(({ action }) => action === press?.name);
  const appeared = (frame.handles ?? []).filter(({ action }) =>
    earlier?.every((one) => one.action !== action),
  );
  const names = appeared.slice(0, MOST_NAMES).map(({ name }) => name);
  return (
    <div class="sr-only" role="status" {...announced}>
      {pressed && <p key="pressed">{text('pressed', { name: pressed.name })}</p>}
      {(isSettled || moment.actions.length > 0) && <p key="result">{frame.result}</p>}
      {isSettled && <p key="detail">{frame.detail}</p>}
      {!isPlaying && names.length > 0 && <p key="next">{text('appeared', { names: names.join(', ') })}</p>}
    </div>
  );
}
