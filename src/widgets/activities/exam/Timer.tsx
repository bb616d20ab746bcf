/** The countdown of the open exam part. The time runs only while this component is mounted. */
import { Timer as TimerIcon } from 'lucide-preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Attempt } from '#course/exam/attempt.ts';
import {
  type Clock,
  EXTENSION_MINUTES,
  extendClock,
  remainingMs,
  resumeClock,
  tickClock,
} from '#course/exam/clock.ts';
import { minuteClockText } from '#i18n/duration.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { changeAttempt } from './actions.ts';
import { examTexts } from './texts.ts';

const SAVE_EVERY_MS = 5000;
const WARNING_S = 300;

interface Props {
  readonly attempt: Attempt;
  readonly onExpired: () => void;
}

function useSecondsLeft(props: Props): number {
  const latest = useRef(props);
  latest.current = props;
  const [nowMs, setNow] = useState(0);
  useLayoutEffect(() => {
    const save = (change: typeof tickClock) =>
      changeClock(props.attempt, (clock) => change(clock, Date.now()));
    const onHide = () => save(tickClock);
    save(resumeClock);
    const timer = setInterval(() => {
      const { attempt, onExpired } = latest.current;
      if (!attempt.clock) return;
      setNow(Date.now());
      if (remainingMs(tickClock(attempt.clock, Date.now())) === 0) onExpired();
      else if (Math.abs(Date.now() - attempt.clock.tickAt) >= SAVE_EVERY_MS) save(tickClock);
    }, 1000);
    addEventListener('pagehide', onHide);
    return () => {
      clearInterval(timer);
      removeEventListener('pagehide', onHide);
    };
  }, []);
  const { clock } = props.attempt;
  return clock ? Math.round(remainingMs(tickClock(clock, nowMs)) / 1000) : 0;
}

function changeClock(attempt: Attempt, change: (clock: Clock) => Clock): void {
  changeAttempt(attempt, (latest) => (latest.clock ? { ...latest, clock: change(latest.clock) } : latest));
}

export function Timer(props: Props) {
  const text = examTexts(useLang());
  const seconds = useSecondsLeft(props);
  const isTimeLow = seconds <= WARNING_S;
  const minutes = EXTENSION_MINUTES;
  return (
    <div class="exam-timer" data-short={isTimeLow}>
      <span role="timer" aria-label={text('timeLeft')}>
        <TimerIcon /> {minuteClockText(seconds)}
      </span>
      <Button title={text('extendTitle')} onClick={() => changeClock(props.attempt, extendClock)}>
        <span class="sr-only">{text('extendTitle')} </span>
        {text('extend', { minutes })}
      </Button>
      <p role="status">{isTimeLow ? text('timeShort') : ''}</p>
    </div>
  );
}
