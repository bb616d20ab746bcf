/** The reader cuts PMX1 off and watches its two countdowns run out: with the real lock, and with one that is too short. */
import { ChevronsLeft, Scissors } from 'lucide-preact';
import { BOOT_SECONDS } from '../../../course/models/cluster/failover-seconds.ts';
import { minuteClockText, secondsText } from '../../../i18n/duration.ts';
import type { Figure, Frame, FrameInput, Handle, Scrubber } from '../../ui/live-figure/figure.ts';
import { liveFigureTexts } from '../../ui/live-figure/texts.ts';
import { momentAt, momentWith, nextOf, timeOf } from '../../ui/live-figure/time.ts';
import { FailoverScene } from './FailoverScene.tsx';
import { layoutOf } from './layout.ts';
import { MOVE_S, SHORT_LOCK_S, SHORTENING, SPEED, type Story, storyOf } from './story.ts';
import { failoverTexts, figureTexts } from './texts.ts';
import { xOf } from './time-axis.tsx';

function sentenceKey({ phase, isLockShort, hasLostPower }: Story) {
  if (hasLostPower && (phase === 'draining' || phase === 'reset')) return 'off';
  if (!isLockShort || phase === 'twice') return phase;
  return phase === 'renewing' ? 'shortened' : 'early';
}

function scissorsFor({ lang, layout }: FrameInput): Handle {
  const label = liveFigureTexts(lang)('cut');
  return {
    action: 'cut',
    ...layoutOf(layout).scissors,
    icon: Scissors,
    name: failoverTexts(lang)('cut.name'),
    label: layout === 'wide' ? label : undefined,
    labelSide: 'right',
  };
}

function shortenerFor({ lang, layout }: FrameInput, { expiredS }: Story): Handle {
  const text = failoverTexts(lang);
  const { axis, lanes } = layoutOf(layout);
  return {
    action: 'shorten',
    x: xOf(axis, expiredS) + 12,
    y: lanes[1] + 12,
    icon: ChevronsLeft,
    name: text('shorten.name', { time: secondsText(SHORT_LOCK_S) }),
    label: text('shorten'),
    labelSide: 'right',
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

function frameWith(firstAction: 'cut' | 'shorten', input: FrameInput): Frame {
  const text = failoverTexts(input.lang);
  const story = storyOf(input);
  const { phase, outage, noticedS, resetS, expiredS, endS, isLockShort } = story;
  const isShortenable = firstAction === 'shorten' && phase === 'renewing' && !isLockShort;
  const key = isShortenable ? 'long' : sentenceKey(story);
  const values = {
    watchdog: secondsText(story.watchdogS),
    lock: secondsText(story.lockS),
    margin: secondsText(story.lockS - story.watchdogS),
    downtime: `${minuteClockText(story.openS)}\u00a0min`,
  };
  const shown = {
    picture: <FailoverScene input={input} story={story} />,
    result: text(`${key}.result`, values),
    detail: text(`${key}.detail`, values),
  };
  if (phase === 'renewing') {
    const handle = isShortenable ? shortenerFor(input, story) : scissorsFor(input);
    const nextStop = nextOf(input.time, [timeOf(input, 'shorten') + SHORTENING]);
    return { ...shown, handles: [handle], nextStop, isIdling: firstAction === 'cut' };
  }
  const stopsS = [2 * noticedS, resetS + MOVE_S, expiredS + MOVE_S, endS].filter((stopS) => stopS <= endS);
  const nextS = nextOf(story.nowS, stopsS);
  return {
    ...shown,
    scrubber: scrubberFor(input, story),
    nextStop: nextS === undefined ? undefined : outage + nextS / SPEED,
  };
}

const heights = { wide: layoutOf('wide').height, narrow: layoutOf('narrow').height };
const afterCut = (seconds: number) => momentAt(seconds / SPEED, { cut: 0 });
const afterPowerLoss = (seconds: number) => momentAt(seconds / SPEED, { fail: 0 });

export const PHASES: Figure = {
  texts: (lang) => figureTexts(lang, 'phases'),
  heights,
  frame: (input) => frameWith('cut', input),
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

export const SHORT_LOCK: Figure = {
  texts: (lang) => figureTexts(lang, 'timers'),
  heights,
  frame: (input) => frameWith('shorten', input),
  stills: [afterCut(125), momentAt(64 / SPEED, { shorten: 0, cut: 0 })],
};
