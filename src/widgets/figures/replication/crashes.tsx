/** The reader pulls the plug on PMX1: at a moment of their choice, or after runs have failed. */
import { Power, Scissors } from 'lucide-preact';
import {
  cutPoint,
  durationText,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  type Lang,
  liveFigureTexts,
  momentAt,
  nextOf,
  timeOf,
} from '../authoring.ts';
import { LAPSE } from '../pulled-plug.tsx';
import { INTERVAL_S, type Job, jobAt, MINUTE_S, OPENING_S, type Situation, timeOfDay } from './job.ts';
import { PLACES } from './layout.ts';
import { ReplicationDrawing } from './ReplicationDrawing.tsx';
import { TIMELINE_HEIGHT } from './Timeline.tsx';
import { replicationTexts } from './texts.ts';

const HEIGHTS = {
  wide: PLACES.wide.timelineY + TIMELINE_HEIGHT,
  narrow: PLACES.narrow.timelineY + TIMELINE_HEIGHT,
};

const textsOf = (name: 'crash' | 'failing') => (lang: Lang) => {
  const text = replicationTexts(lang);
  return { title: text(`${name}.title`), ask: text(`${name}.ask`), description: text('description') };
};

/** Where in the schedule the present is. */
function momentOf({ isMidRun, lostS, failCount }: Job) {
  if (failCount > 0) return 'failing';
  if (isMidRun) return 'during';
  if (lostS < INTERVAL_S * 0.4) return 'after';
  return lostS < INTERVAL_S * 0.8 ? 'between' : 'before';
}

function plugHandle({ lang, layout }: FrameInput, job: Job): Handle {
  const text = replicationTexts(lang);
  return {
    action: 'plug',
    ...PLACES[layout].plug,
    icon: Power,
    name: text(`plug.${momentOf(job)}`),
    label: text('plug'),
  };
}

function afterCrash(input: FrameInput, situation: Situation): Frame {
  const text = replicationTexts(input.lang);
  const { job } = situation;
  const values = { lost: durationText(Math.floor(job.lostS)), synced: timeOfDay(job.lastSyncS) };
  const rest = timeOf(input, 'plug') + LAPSE.rest;
  const isOpen = input.time >= rest;
  return {
    picture: <ReplicationDrawing input={input} situation={situation} />,
    result: isOpen ? text.plural('lost', job.confirmed - job.copied) : text('down.result'),
    detail: text(isOpen ? `lost.${momentOf(job)}` : 'down.detail', values),
    nextStop: nextOf(input.time, [rest]),
  };
}

/** The clock of the first figure. `speed` is in real seconds per second of playback. */
const STEADY = { startS: OPENING_S, speed: 32, spanS: 20 * MINUTE_S } as const;
/** The moments to which the reader can step, in seconds after the start of a run. */
const STEPS_S = { before: -10, during: 30, after: 70 } as const;

const steadyTime = (seconds: number): number => (seconds - STEADY.startS) / STEADY.speed;

function crashFrame(input: FrameInput): Frame {
  const { lang, time } = input;
  const text = replicationTexts(lang);
  const plug = timeOf(input, 'plug');
  const job = jobAt(STEADY.startS + Math.min(time, plug) * STEADY.speed, 0);
  const situation = { ...STEADY, job, crashAge: time - plug, cut: 0 };
  if (time >= plug) return afterCrash(input, situation);
  const steps = [job.latest, job.next].flatMap(({ startS }) =>
    Object.values(STEPS_S).map((seconds) => steadyTime(startS + seconds)),
  );
  return {
    picture: <ReplicationDrawing input={input} situation={situation} />,
    result: text('steady.result', { interval: durationText(INTERVAL_S) }),
    detail: text.plural('steady.detail', job.confirmed - job.copied),
    handles: [plugHandle(input, job)],
    nextStop: nextOf(time, steps),
  };
}

const stepTime = (step: keyof typeof STEPS_S, run = 2): number =>
  steadyTime(run * INTERVAL_S + STEPS_S[step]);
const crashAt = (plug: number) => momentAt(plug + LAPSE.rest, { plug });

export const CRASH: Figure = {
  texts: textsOf('crash'),
  heights: HEIGHTS,
  frame: crashFrame,
  stills: [momentAt(stepTime('before')), crashAt(stepTime('before'))],
  states: [stepTime('after'), stepTime('before', 3), stepTime('during', 3)].map(crashAt),
};

/** The clock of the second figure. It runs from the cut until the crash. */
const FAILING = {
  startS: 6.75 * MINUTE_S,
  endS: 38.75 * MINUTE_S,
  speed: 160,
  spanS: 45 * MINUTE_S,
} as const;
const FAILED_RUNS = 3;
const FAILING_DURATION = (FAILING.endS - FAILING.startS) / FAILING.speed;
/** Seconds of playback from the cut until each failed run has been announced. */
const FAILURES = jobAt(FAILING.endS, FAILED_RUNS)
  .runs.filter(({ failCount }) => failCount > 0)
  .map(({ startS }) => (startS + MINUTE_S * 0.75 - FAILING.startS) / FAILING.speed);

function scissorsHandle({ lang, layout }: FrameInput): Handle {
  return {
    action: 'cut',
    ...cutPoint(PLACES[layout].cable),
    icon: Scissors,
    name: replicationTexts(lang)('cut.name'),
    label: liveFigureTexts(lang)('cut'),
    labelSide: layout === 'wide' ? 'below' : 'left',
  };
}

function failingFrame(input: FrameInput): Frame {
  const { lang, time } = input;
  const text = replicationTexts(lang);
  const cut = timeOf(input, 'cut');
  const isCut = time >= cut;
  // Only a slide lets the same time pass with the cable whole.
  const elapsed = Math.max(0, time - Math.min(cut, timeOf(input, 'wait')));
  const job = jobAt(
    Math.min(FAILING.endS, FAILING.startS + elapsed * FAILING.speed),
    isCut ? FAILED_RUNS : 0,
  );
  const situation = { ...FAILING, job, crashAge: time - timeOf(input, 'plug'), cut: eased(time, cut, 0.45) };
  if (situation.crashAge >= 0) return afterCrash(input, situation);
  const picture = <ReplicationDrawing input={input} situation={situation} />;
  if (!isCut)
    return {
      picture,
      result: text('whole.result'),
      detail: text('whole.detail'),
      handles: [scissorsHandle(input)],
    };
  const end = cut + FAILING_DURATION;
  const failures = FAILURES.map((failure) => cut + failure);
  const announced = failures.filter((failure) => time >= failure).length;
  return {
    picture,
    result: announced > 0 ? text.plural('failed', announced) : text('cut.result'),
    detail: text(time < end ? 'failed.detail' : 'failed.ready', { count: job.confirmed - job.copied }),
    handles: time < end ? [] : [plugHandle(input, job)],
    nextStop: nextOf(time, [...failures, end]),
  };
}

const lateCrash = (action: 'cut' | 'wait') =>
  momentAt(FAILING_DURATION + LAPSE.rest, { [action]: 0, plug: FAILING_DURATION });

export const FAILED: Figure = {
  texts: textsOf('failing'),
  heights: HEIGHTS,
  frame: failingFrame,
  stills: [momentAt(FAILING_DURATION, { cut: 0 }), lateCrash('cut')],
  states: [lateCrash('wait'), lateCrash('cut')],
};
