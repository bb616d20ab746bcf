/** The row of faults as fields: which one, and when. */
import { useRef } from 'preact/hooks';
import type { TimeUnit } from '../../../../availability/notation/time-unit.ts';
import { faultKinds } from '../../../../course/worlds/timeline.ts';
import { DurationField } from '../../../ui/controls/DurationField.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { type ArenaSettings, faultsMax, momentRange, type PlannedFault } from './settings.ts';
import { arenaTexts } from './texts.ts';

const units: readonly TimeUnit[] = ['s', 'min', 'h'];
const firstFault: PlannedFault = { kind: 'node', at: { value: 4, unit: 'min' } };

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly settings: ArenaSettings;
  readonly change: (settings: ArenaSettings) => void;
}

export function FaultList({ lang, id, settings, change }: Props) {
  const text = arenaTexts(lang);
  const { faults } = settings;
  /** Has the focus when the button that had it is gone. */
  const addButton = useRef<HTMLButtonElement>(null);
  const isFull = faults.length >= faultsMax;
  const edit = (index: number, next: Partial<PlannedFault>) =>
    change({
      ...settings,
      faults: faults.map((fault, at) => (at === index ? { ...fault, ...next } : fault)),
    });
  const remove = (index: number) => {
    change({ ...settings, faults: faults.filter((_, at) => at !== index) });
    addButton.current?.focus();
  };
  return (
    <fieldset class="choice">
      <legend class="field-label">{text('faults')}</legend>
      <ol class="arena-faults">
        {faults.map(({ kind, at }, index) => {
          const number = index + 1;
          return (
            <li key={String(number)}>
              <Select
                id={`${id}-kind-${number}`}
                label={text('kind', { number })}
                value={kind}
                options={faultKinds.map((value) => ({ value, label: text(`kind.${value}`) }))}
                onChange={(next) => edit(index, { kind: next })}
              />
              <DurationField
                lang={lang}
                id={`${id}-at-${number}`}
                label={text('at', { number })}
                value={at}
                range={momentRange}
                units={units}
                onChange={(next) => edit(index, { at: next })}
              />
              <button
                type="button"
                class="button"
                aria-label={text('removeOf', { number })}
                onClick={() => remove(index)}
              >
                {text('remove')}
              </button>
            </li>
          );
        })}
      </ol>
      <button
        ref={addButton}
        type="button"
        class="button"
        disabled={isFull}
        onClick={() => change({ ...settings, faults: [...faults, faults.at(-1) ?? firstFault] })}
      >
        {text('add')}
      </button>
      {isFull ? <p class="field-hint">{text('full', { maximum: faultsMax })}</p> : null}
    </fieldset>
  );
}
