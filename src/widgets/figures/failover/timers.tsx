/** A thought experiment: PMX1 is cut off, and the reader drags its lock shorter until the shop runs twice. */
import {
  type Figure,
  type Frame,
  type FrameInput,
  Label,
  minuteClockText,
  momentWith,
  secondsText,
  sliderValue,
  textsOfFigure,
  textWidth,
} from '../authoring.ts';
import { FailoverDrawing } from './FailoverDrawing.tsx';
import { layoutOf } from './layout.ts';
import { afterCut, MOVE_S, type Story, storyOf } from './story.ts';
import { failoverTexts } from './texts.ts';
import { Bar, xOf } from './time-axis.tsx';

const SHORTEST_LOCK_S = 20;
const STEP_S = 10;
/** The room that the slider's thumb takes from the bars on each side. */
const THUMB = 18;

/** The verdict on a lock, and the moment that shows it. PMX2 needs a few more seconds to act on an expired lock. */
function outcomeOf({ startedS, expiredS, resetS, endS }: Story) {
  if (startedS < resetS) return { verdict: 'twice', shownS: resetS - 1 } as const;
  if (expiredS < resetS) return { verdict: 'luck', shownS: expiredS + MOVE_S } as const;
  return { verdict: expiredS > resetS ? 'safe' : 'tight', shownS: endS } as const;
}

function Bars({ input: { lang, layout }, story }: { readonly input: FrameInput; readonly story: Story }) {
  const text = failoverTexts(lang);
  const { axis, barYs, trackY } = layoutOf(layout);
  const { lockAgeS, resetS, expiredS, startedS, openS, phase } = story;
  const [upper, lower] = [
    { axis, y: barYs[0] },
    { axis, y: barYs[1] },
  ];
  const [reset, thumb] = [xOf(axis, resetS), xOf(axis, expiredS)];
  const lock = text('timers.lock', { time: secondsText(story.lockS) });
  const margin = text(`bar.margin.${layout}`);
  const isSafe = expiredS >= resetS;
  return (
    <>
      <Bar {...upper} fromS={-lockAgeS} toS={resetS} tone="fenced">
        {text(`bar.watchdog.${layout}`, { time: secondsText(story.watchdogS) })}
      </Bar>
      {expiredS > resetS && (
        <Bar {...upper} fromS={resetS} toS={expiredS} tone="unknown">
          {textWidth(margin) < thumb - reset ? margin : ''}
        </Bar>
      )}
      <Bar {...lower} fromS={-lockAgeS} toS={expiredS} tone="degraded" />
      {isSafe && <Bar {...lower} fromS={expiredS} toS={openS} tone="healthy" />}
      {phase === 'twice' && <Bar {...lower} fromS={startedS} toS={resetS} tone="failed" />}
      <Label
        x={Math.max(thumb + THUMB, reset + 8)}
        y={lower.y + 17}
        anchor="start"
        colour={isSafe ? 'ink' : 'failed'}
      >
        {text(isSafe ? `timers.bar.${layout}` : `timers.bar.${phase === 'twice' ? 'twice' : 'luck'}`)}
      </Label>
      <Label x={Math.max(thumb, textWidth(lock, true) / 2 + 4)} y={trackY + 7} isBold>
        {lock}
      </Label>
    </>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, layout, timeouts: real } = input;
  const text = failoverTexts(lang);
  const lockS = sliderValue(input, 'lock') ?? real.lockS;
  // The master's own wait shrinks with the lock, as it does in the failover explorer.
  const timeouts = { ...real, lockS, fenceDelayS: (real.fenceDelayS * lockS) / real.lockS };
  const storyAt = (seconds: number) => storyOf({ ...input, ...afterCut(seconds), timeouts });
  const { verdict, shownS } = outcomeOf(storyAt(0));
  const story = storyAt(shownS);
  const { axis, barYs } = layoutOf(layout);
  const endOf = (seconds: number) => xOf(axis, seconds - story.lockAgeS);
  const count = (real.lockS - SHORTEST_LOCK_S) / STEP_S + 1;
  const values = {
    margin: secondsText(Math.max(0, lockS - real.watchdogS)),
    downtime: `${minuteClockText(story.openS)}\u00a0min`,
  };
  return {
    picture: (
      <FailoverDrawing input={input} story={story}>
        <Bars input={input} story={story} />
      </FailoverDrawing>
    ),
    result: text(`timers.${verdict}.result`, values),
    detail: text(`timers.${verdict}.detail`, values),
    sliders: [
      {
        action: 'lock',
        x: endOf(SHORTEST_LOCK_S),
        y: barYs[1] + 12,
        width: endOf(real.lockS) - endOf(SHORTEST_LOCK_S),
        values: Array.from({ length: count }, (_, at) => SHORTEST_LOCK_S + at * STEP_S),
        value: lockS,
        name: text('lock'),
        valueText: secondsText(lockS),
      },
    ],
  };
}

export const TIMERS: Figure = {
  texts: textsOfFigure(failoverTexts, 'timers'),
  heights: { wide: layoutOf('wide').trackY + 16, narrow: layoutOf('narrow').trackY + 16 },
  frame,
  stills: [momentWith({}), momentWith({ lock: SHORTEST_LOCK_S })],
};
