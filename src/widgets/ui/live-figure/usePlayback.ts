/** The clock of a live figure, and the record of what the reader did. */
import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Frame, Moment } from './figure.ts';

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

function usePrefersReducedMotion(): boolean {
  const [isReduced, setReduced] = useState(false);
  useEffect(() => {
    const query = matchMedia('(prefers-reduced-motion: reduce)');
    const update = (): void => setReduced(query.matches);
    update();
    query.addEventListener('change', update);
    return () => query.removeEventListener('change', update);
  }, []);
  return isReduced;
}

export interface Playback {
  readonly moment: Moment;
  readonly frame: Frame;
  readonly isPaused: boolean;
  /** Whether there is any motion left to pause. */
  readonly canMove: boolean;
  /** Whether the reader has caused the picture, and it now stands still. */
  readonly isSettled: boolean;
  readonly act: (name: string) => void;
  readonly slide: (name: string, value: number) => void;
  readonly togglePause: () => void;
  readonly step: () => void;
  readonly seek: (time: number) => void;
  readonly restart: () => void;
}

/** Time runs only while `stage` is in view. With reduced motion it never runs, and jumps from stop to stop. */
export function usePlayback(frameAt: (moment: Moment) => Frame, stage: RefObject<Element>): Playback {
  const [played, setPlayed] = useState(START);
  const [isPaused, setPaused] = useState(false);
  const shareInView = useShareInView(stage);
  const isReduced = usePrefersReducedMotion();
  // Going back in time keeps the later actions, so that going forward replays them.
  const moment = { time: played.time, actions: played.actions.filter(({ at }) => at <= played.time) };
  const frame = frameAt(moment);
  const hasActed = played.actions.length > 0;
  const canMove = frame.nextStop !== undefined || frame.isIdling === true;
  const isRunning = canMove && !isPaused && !isReduced && shareInView >= (hasActed ? 0.05 : STARTING_SHARE);

  // The clock lands on each stop, so that playing and stepping end in the same frame.
  const limit = useRef(0);
  limit.current = frame.nextStop ?? Number.POSITIVE_INFINITY;
  useLayoutEffect(() => {
    if (!isRunning) return undefined;
    let lastMs: number | undefined;
    let request = requestAnimationFrame(function advance(nowMs) {
      const elapsed = Math.min(LONGEST_FRAME_S, (nowMs - (lastMs ?? nowMs)) / 1000);
      lastMs = nowMs;
      setPlayed(({ time, actions }) => ({ time: Math.min(time + elapsed, limit.current), actions }));
      request = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(request);
  }, [isRunning]);

  const seek = (time: number): void => {
    setPaused(true);
    setPlayed({ ...played, time });
  };
  return {
    moment,
    frame,
    isPaused,
    canMove,
    isSettled: (played.time > 0 || hasActed) && (isPaused || isReduced || !canMove),
    act: (name) => {
      const next = { ...moment, actions: [...moment.actions, { name, at: moment.time }] };
      setPaused(false);
      setPlayed(isReduced ? { ...next, time: frameAt(next).nextStop ?? next.time } : next);
    },
    slide: (name, value) => {
      const others = moment.actions.filter((action) => action.name !== name);
      setPlayed({ ...moment, actions: [...others, { name, at: moment.time, value }] });
    },
    togglePause: () => setPaused(canMove && !isPaused),
    step: () => frame.nextStop !== undefined && seek(frame.nextStop),
    seek,
    restart: () => {
      setPaused(false);
      setPlayed(START);
    },
  };
}
