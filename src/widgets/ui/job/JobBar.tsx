/** How far a long computation is, and the ways to begin it, to call it off and to begin again. */
import { Button } from '../controls/Button.tsx';
import './job.css';
import type { Phase } from './useJob.ts';

/** Without `start` it begins by itself, and is begun again only when it was called off. */
interface Words {
  readonly start?: string;
  readonly cancel: string;
  readonly again: string;
}

interface Props {
  readonly phase: Phase;
  /** From 0 to 1. */
  readonly progress: number;
  /** The same in words. */
  readonly label: string;
  readonly words: Words;
  readonly run: () => void;
  readonly cancel: () => void;
}

/** What the button does in this phase; undefined where there is nothing to do. */
function wordFor(phase: Phase, { start, cancel, again }: Words): string | undefined {
  if (phase === 'running') return cancel;
  if (phase === 'idle') return start;
  return phase === 'done' ? start && again : (start ?? again);
}

export function JobBar({ phase, progress, label, words, run, cancel }: Props) {
  const isRunning = phase === 'running';
  const word = wordFor(phase, words);
  if (word === undefined) return null;
  return (
    <p class="job-bar">
      <Button onClick={isRunning ? cancel : run}>{word}</Button>
      {isRunning ? (
        <>
          <progress value={progress} aria-label={label} />
          <span>{label}</span>
        </>
      ) : null}
    </p>
  );
}
