/** What a screen reader hears of a figure. Each paragraph is spoken when it appears or changes. */
import { useMemo } from 'preact/hooks';
import { announced } from '../announce/announced.ts';
import { useLang } from '../frame/lang.ts';
import type { Frame, Moment } from './figure.ts';
import { pressesOf } from './steps.ts';
import { liveFigureTexts } from './texts.ts';
import type { Playback } from './usePlayback.ts';

interface Props {
  readonly playback: Playback;
  readonly frameAt: (moment: Moment) => Frame;
  readonly prompt: string;
}

export function Spoken({ playback: { moment, frame, isSettled, isPlaying }, frameAt, prompt }: Props) {
  const text = liveFigureTexts(useLang());
  const press = pressesOf(moment.actions).at(-1);
  const earlier = useMemo(
    () =>
      press && frameAt({ time: press.at, actions: moment.actions.filter((one) => one !== press) }).handles,
    [press],
  );
  const pressed = earlier?.find(({ action }) => action === press?.name);
  const offered = (frame.handles ?? []).map(({ action }) => action);
  // A handle that takes the focus can cut off the result, so the reason repeats it.
  const repeats = isSettled && pressed && offered.length > 0 && !offered.includes(pressed.action);
  return (
    <div class="sr-only" role="status" {...announced}>
      {pressed && <p key="pressed">{text('pressed', { name: pressed.name })}</p>}
      {(isSettled || moment.actions.length > 0) && !repeats && <p key="result">{frame.result}</p>}
      {isSettled && <p key="detail">{repeats ? `${frame.result} ${frame.detail}` : frame.detail}</p>}
      {press && !isPlaying && <p key="prompt">{prompt}</p>}
    </div>
  );
}
