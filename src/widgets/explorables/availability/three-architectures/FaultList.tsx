/** The editable list of faults, each with its kind and time. */
import type { TimeUnit } from '#availability/notation/time-unit.ts';
import { faultKinds } from '#course/three-architectures/timeline.ts';
import { DurationField, RowList, Select, useLang } from '../../../authoring.ts';
import { faultsMax, faultTimeRange, type PlannedFault } from './settings.ts';
import { comparisonTexts } from './texts.ts';

const units: readonly TimeUnit[] = ['s', 'min', 'h'];
const firstFault: PlannedFault = { kind: 'node', at: { value: 4, unit: 'min' } };

interface Props {
  readonly id: string;
  readonly value: readonly PlannedFault[];
  readonly onChange: (faults: readonly PlannedFault[]) => void;
}

export function FaultList({ id, value: faults, onChange }: Props) {
  const text = comparisonTexts(useLang());
  return (
    <RowList
      legend={text('faults')}
      rows={faults}
      max={faultsMax}
      onChange={onChange}
      onAdd={() => onChange([...faults, faults.at(-1) ?? firstFault])}
      words={{
        add: text('add'),
        remove: text('remove'),
        removeRow: (number) => text('removeOf', { number }),
        full: text('full', { maximum: faultsMax }),
      }}
    >
      {(fault, edit, number) => (
        <>
          <Select
            id={`${id}-kind-${number}`}
            label={text('kind', { number })}
            value={fault.kind}
            options={faultKinds.map((value) => ({ value, label: text(`kind.${value}`) }))}
            onChange={(kind) => edit({ kind })}
          />
          <DurationField
            id={`${id}-at-${number}`}
            label={text('at', { number })}
            value={fault.at}
            range={faultTimeRange}
            units={units}
            onChange={(at) => edit({ at })}
          />
        </>
      )}
    </RowList>
  );
}
