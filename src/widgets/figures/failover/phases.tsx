/** The reader cuts PMX1 off and watches its two countdowns run out. */
import { Scissors } from 'lucide-preact';
import { BOOT_SECONDS, PLANNED_FAILOVER_MINUTES } from '#course/models/cluster/failover-seconds.ts';
import {
  durationText,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  liveFigureTexts,
  minuteClockText,
  momentAt,
  momentWith,
  nextOf,
  phaseAt,
  type Scrubber,
  secondsText,
  textsOfFigure,
} from '../authoring.ts';
import { FailoverDrawing } from './FailoverDrawing.tsx';
import { layoutOf } from './layout.ts';
import { afterCut, MOVE_S, SPEED, type Story, storyOf } from './story.ts';
import { Timeline } from './Timeline.tsx';
import { failoverTexts } from './texts.ts';
import { xOf } from './time-axis.tsx';

/** The sentence for the present, and the seconds after the outage at which the figure stops for one. */
function narrationOf({ hasLostPower, nowS, noticedS, resetS, expiredS, startedS, endS }: Story) {
  const cut = { draining: 0, reset: resetS + MOVE_S, expired: expiredS + MOVE_S, open: endS };
  const off = { off: 0, noticed: noticedS, waiting: 3 * noticedS, starting: startedS, open: endS };
  return {
    key: hasLostPower ? phaseAt(nowS, 'renewing', off) : phaseAt(nowS, 'renewing', cut),
    // The early stop lets a reader who steps see the first sentence.
    stopsS: hasLostPower ? Object.values(off) : [2 * noticedS, ...Object.values(cut)],
  };
}

function scissorsFor({ lang, layout }: FrameInput): Handle {
  return {
    action: 'cut',
    ...layoutOf(layout).scissors,
    icon: Scissors,
    name: failoverTexts(lang)('cut.name'),
    label: liveFigureTexts(lang)('cut'),
    labelSide: layout === 'wide' ? 'right' : 'below',
  };
}

function scrubberFor({ lang, layout }: FrameInput, { outage, nowS, endS, openS }: Story): Scrubber {
  const { axis, trackY } = layoutOf(layout);
  return {
    x: xOf(axis, 0),
    y: trackY,
    width: xOf(axis, endS) - xOf(axis, 0),
    from: outage,
    to: outage + endS / SPEED,
    step: MOVE_S / SPEED,
    name: failoverTexts(lang)('scrubber'),
    valueText: `${minuteClockText(Math.floor(Math.min(nowS, openS)))} min`,
  };
}

function frame(input: FrameInput): Frame {
  const text = failoverTexts(input.lang);
  const story = storyOf(input);
  const { key, stopsS } = narrationOf(story);
  const values = {
    watchdog: secondsText(story.watchdogS),
    lock: secondsText(story.lockS),
    margin: secondsText(story.lockS - story.watchdogS),
    downtime: `${minuteClockText(story.openS)}\u00a0min`,
    planned: durationText(PLANNED_FAILOVER_MINUTES * 60),
  };
  const shown = {
    picture: (
      <FailoverDrawing input={input} story={story}>
        <Timeline input={input} story={story} />
      </FailoverDrawing>
    ),
    result: text(`${key}.result`, values),
    detail: text(`${key}.detail`, values),
  };
  if (key === 'renewing') return { ...shown, handles: [scissorsFor(input)], isIdling: true };
  const nextS = nextOf(story.nowS, stopsS);
  return {
    ...shown,
    scrubber: scrubberFor(input, story),
    nextStop: nextS === undefined ? undefined : story.outage + nextS / SPEED,
  };
}

const heights = { wide: layoutOf('wide').height, narrow: layoutOf('narrow').height };
const afterPowerLoss = (seconds: number) => momentAt(seconds / SPEED, { fail: 0 });

export const PHASES: Figure = {
  texts: textsOfFigure(failoverTexts, 'phases'),
  heights,
  frame,
  stills: [momentAt(0), afterCut(30), afterCut(90), afterCut(180)],
  // Slides show a node that has lost power: the failure, its detection, the wait, the restart and the open shop.
  states: [0, 10, 100, 150, 180].map(afterPowerLoss),
};

/** The same figure for a measured failover of the HA master: the end of each wait, and the open shop. */
export function measuredFailover(downtimeS: number, lockS: number): Figure {
  const states = [lockS - 1, downtimeS - BOOT_SECONDS - 1, downtimeS + MOVE_S].map((seconds) => {
    const { time, actions } = afterPowerLoss(seconds);
    return { time, actions: [...momentWith({ measured: downtimeS }).actions, ...actions] };
  });
  return { ...PHASES, states };
}
