/** Lists a fault's consequences in order. Each timestamp can rewind the scene to that point. */
import { clockText } from '#i18n/duration.ts';
import type { ShownStep } from './shown-step.ts';
import './steps.css';

interface Props {
  readonly steps: readonly Pick<ShownStep, 'key' | 'atMs' | 'text' | 'detail'>[];
  /** The virtual time that timestamps are relative to. */
  readonly startMs: number;
  /** Rewinds the scene to a virtual time. Without it, timestamps are plain text. */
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
