/** The clock of a live figure, and the record of what the reader did. */
import type { RefObject } from 'preact';
import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Frame, Moment } from './figure.ts';
import { advance, type Caption } from './reading.ts';
import { type Step, stepsOf } from './steps.ts';

const START: Moment = { time: 0, actions: [] };
/** A frame that comes later than this, as after a change of tab, does not make the picture jump. */
const LONGEST_FRAME_S = 0.1;
/** An untouched figure starts once this share of it is in view, so that the reader sees the beginning. */
const STARTING_SHARE = 0.5;

function useShareInView(ref: RefObject<Element>): number {
  const [share, setShare] = useState(0);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setShare(entries.at(-1)?.intersectionRatio ?? 0), {
      threshold: [0, 0.05, STARTING_SHARE],
    });
    if (ref.current) observer.observe(ref.current);
    return () => observer.disconnect();
  }, []);
  return share;
}

export interface Playback {
  readonly moment: Moment;
  readonly frame: Frame;
  readonly steps: readonly Step[];
  /** The result at which the figure rested before the reader started again. */
  readonly lastResult: string | undefined;
  readonly isPaused: boolean;
  /** Whether the figure is on its way to a stop. */
  readonly isPlaying: boolean;
  /** Whether there is any motion left to pause. */
  readonly canMove: boolean;
  /** Whether the reader has caused the picture, and it now stands still. */
  readonly isSettled: boolean;
  /** Whether the figure is in view, and the reader has never operated it. */
  readonly isWaiting: boolean;
  readonly act: (name: string) => void;
  readonly slide: (name: string, value: number) => void;
  readonly togglePause: () => void;
  readonly goTo: (moment: Moment) => void;
  readonly seek: (time: number) => void;
  readonly restart: () => void;
}

/** Calls the latest `onFrame` before each paint, with the seconds since the last one. */
function useAnimationFrames(isRunning: boolean, onFrame: (elapsedS: number) => void): void {
  const latest = useRef(onFrame);
  latest.current = onFrame;
  useLayoutEffect(() => {
    if (!isRunning) return undefined;
    let lastMs: number | undefined;
    let request = requestAnimationFrame(function tick(nowMs) {
      request = requestAnimationFrame(tick);
      latest.current(Math.min(LONGEST_FRAME_S, (nowMs - (lastMs ?? nowMs)) / 1000));
      lastMs = nowMs;
    });
    return () => cancelAnimationFrame(request);
  }, [isRunning]);
}

/** Time runs only while `stage` is in view. With reduced motion it never runs, and the reader goes from step to step. */
export function usePlayback(
  frameAt: (moment: Moment) => Frame,
  stills: readonly Moment[],
  stage: RefObject<Element>,
): Playback {
  const [played, setPlayed] = useState(START);
  // Going to a step changes what is played, but not the story that the steps are taken from.
  const [story, setStory] = useState(START.actions);
  const [isPaused, setPaused] = useState(false);
  const [lastResult, setLastResult] = useState<string>();
  const shareInView = useShareInView(stage);
  const isReduced = globalThis.matchMedia?.('(prefers-reduced-motion: reduce)').matches === true;
  const steps = useMemo(() => stepsOf(frameAt, stills, story), [stills, story]);
  // Going back on the time slider keeps the later actions, so that going forward replays them.
  const momentAt = (time: number): Moment => ({
    time,
    actions: played.actions.filter(({ at }) => at <= time),
  });
  const moment = momentAt(played.time);
  const frame = frameAt(moment);
  const hasActed = played.actions.length > 0;
  const canMove = frame.nextStop !== undefined || frame.isIdling === true;
  const isPlaying = frame.nextStop !== undefined && !isPaused && !isReduced;
  const isRunning = canMove && !isPaused && !isReduced && shareInView >= (hasActed ? 0.05 : STARTING_SHARE);

  const caption = useRef<Caption>({ result: '', leftS: 0 });
  // The reader decides how long to read a sentence that waits for them.
  if (!isPlaying) caption.current = { result: frame.result, leftS: 0 };
  useAnimationFrames(isRunning, (elapsedS) => {
    const clock = { time: played.time, frame, caption: caption.current };
    const next = advance((time) => frameAt(momentAt(time)), clock, elapsedS);
    caption.current = next.caption;
    if (next.time !== played.time) setPlayed({ ...played, time: next.time });
  });

  const hasTouched = useRef(false);
  hasTouched.current ||= hasActed || isPaused;
  const goTo = useCallback((target: Moment): void => {
    setPaused(true);
    setPlayed(target);
  }, []);
  const tell = (next: Moment): void => {
    setStory(next.actions);
    setPlayed(next);
  };
  return {
    moment,
    frame,
    steps,
    lastResult,
    isPaused,
    isPlaying,
    canMove,
    isSettled: (played.time > 0 || hasTouched.current) && (isPaused || isReduced || !canMove),
    isWaiting: !hasTouched.current && shareInView >= STARTING_SHARE,
    act: (name) => {
      const actions = [...moment.actions, { name, at: moment.time }];
      const isAfterPress = (step: Step) => step.moment.actions.length === actions.length;
      const first = isReduced ? stepsOf(frameAt, stills, actions).find(isAfterPress) : undefined;
      setPaused(false);
      tell({ time: first?.moment.time ?? moment.time, actions });
    },
    slide: (name, value) => {
      const withValue = (actions: Moment['actions']) => [
        ...actions.filter((action) => action.name !== name),
        { name, at: 0, value },
      ];
      setStory(withValue(story));
      setPlayed({ ...played, actions: withValue(played.actions) });
    },
    togglePause: () => setPaused(canMove && !isPaused),
    goTo,
    seek: (time) => goTo({ ...played, time }),
    restart: () => {
      if (hasActed && frame.nextStop === undefined) setLastResult(frame.result);
      setPaused(false);
      tell(START);
    },
  };
}
