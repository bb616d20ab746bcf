/** Four common availabilities; a flag puts the ruler there. */
import '../../../ui/drawings/drawing.css';
import { slideClasses } from '../../../../availability/classes.ts';
import { formatPercentExactly } from '../../../../availability/notation/percent.ts';
import { sharedTexts } from '../../../ui/controls/texts.ts';
import type { Lang } from '../../../ui/frame/texts.ts';
import { pinLetters } from './Ruler.tsx';
import { rulerTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly availability: number;
  readonly move: (availability: number) => void;
}

export function Flags({ lang, availability, move }: Props) {
  const text = rulerTexts(lang);
  return (
    <div>
      <p class="field-label">{text('flags')}</p>
      <ul class="ruler-flags" data-steps="presets">
        {slideClasses.map((row, index) => (
          <li key={row.id}>
            <button
              type="button"
              class="button draw-choice ruler-flag"
              aria-pressed={row.availability === availability}
              onClick={() => move(row.availability)}
            >
              <span class="ruler-letter" aria-hidden="true">
                {pinLetters[index]}
              </span>
              <span>
                <strong>{formatPercentExactly(row.availability, lang)}</strong>{' '}
                {sharedTexts(lang)(`class.${row.id}`)}
              </span>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
