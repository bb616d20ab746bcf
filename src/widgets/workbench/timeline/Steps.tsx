/** What a fault has led to, step by step; each moment is a way back to it. */
import { clockText } from '../scene/clock-text.ts';
import type { ShownStep } from './shown-step.ts';
import './steps.css';

interface Props {
  readonly steps: readonly Pick<ShownStep, 'key' | 'atMs' | 'text' | 'detail'>[];
  /** Moments are counted from this virtual millisecond. */
  readonly startMs: number;
  /** Shows the scene as it was at a virtual millisecond; without it the moments are only named. */
  readonly rewind?: { readonly label: (time: string) => string; readonly to: (atMs: number) => void };
}

export function Steps({ steps, startMs, rewind }: Props) {
  return (
    <ol class="steps-told">
      {steps.map(({ key, atMs, text, detail }) => {
        const time = clockText(atMs - startMs);
        return (
          <li key={key}>
            {rewind ? (
              <button
                type="button"
                class="button-link"
                aria-label={rewind.label(time)}
                onClick={() => rewind.to(atMs)}
              >
                {`+${time}`}
              </button>
            ) : (
              <span>{`+${time}`}</span>
            )}
            <span>
              {text}
              {detail ? <small> {detail}</small> : null}
            </span>
          </li>
        );
      })}
    </ol>
  );
}
