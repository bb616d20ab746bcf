/** A progress bar for a long computation, with a button to start, cancel or restart it. */
import { Button } from '../controls/Button.tsx';
import './job.css';
import type { Phase } from './useJob.ts';

/**
 * The button's labels. Omit `start` for a job that starts automatically; it can then be restarted only after a
 * cancellation or an error.
 */
interface ButtonLabels {
  readonly start?: string;
  readonly cancel: string;
  readonly again: string;
}

interface Props {
  readonly phase: Phase;
  /** The completed fraction, from 0 to 1. */
  readonly progress: number;
  /** The progress as text. */
  readonly label: string;
  readonly buttonLabels: ButtonLabels;
  readonly run: () => void;
  readonly cancel: () => void;
}

/** Returns the button's label in this phase; undefined if no button is needed. */
function buttonLabelFor(phase: Phase, { start, cancel, again }: ButtonLabels): string | undefined {
  if (phase === 'running') return cancel;
  if (phase === 'idle') return start;
  return phase === 'done' ? start && again : (start ?? again);
}

export function JobBar({ phase, progress, label, buttonLabels, run, cancel }: Props) {
  const isRunning = phase === 'running';
  const buttonLabel = buttonLabelFor(phase, buttonLabels);
  if (buttonLabel === undefined) return null;
  return (
    <p class="job-bar">
      <Button onClick={isRunning ? cancel : run}>{buttonLabel}</Button>
      {isRunning ? (
        <>
          <progress value={progress} aria-label={label} />
          <span>{label}</span>
        </>
      ) : null}
    </p>
  );
}
