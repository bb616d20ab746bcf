/**
 * The pool tool's controls for the two options of `zpool add` that dragging disks cannot set: the vdev's type or
 * role, and `-f`.
 */
import type { JSX } from 'preact';
import { type AddMove, VDEV_TYPES } from '#course/models/expand-pool/move.ts';
import type { Pool } from '#course/models/expand-pool/pool.ts';
import { isData, type Purpose, purposeOf, purposes } from '#course/models/pool-setup/purpose.ts';
import { Checkbox, SelectInput, useLang } from '../../../authoring.ts';
import { suggestType } from './draft.ts';
import { toolTexts } from './texts.ts';

interface Props {
  readonly pool: Pool;
  readonly move: AddMove;
  readonly onChange: (move: AddMove) => void;
}

const CHOICES = [...VDEV_TYPES, ...purposes.filter((purpose) => purpose !== 'data')];

const isType = (choice: AddMove['type'] | Purpose): choice is AddMove['type'] =>
  purposes.every((purpose) => purpose !== choice);

export function AddOptions({ pool, move, onChange }: Props): JSX.Element {
  const text = toolTexts(useLang());
  const { verb, disks } = move;
  // A forced command must not stay forced when it becomes a different one.
  const choose = (choice: AddMove['type'] | Purpose): void => {
    const vdev = isType(choice)
      ? { type: choice }
      : { purpose: choice, type: suggestType(pool, { purpose: choice }, disks.length) };
    onChange({ verb, ...vdev, disks, isForced: false });
  };
  return (
    <div class="pool-links">
      <SelectInput<AddMove['type'] | Purpose>
        aria-label={text('type')}
        value={isData(move) ? move.type : purposeOf(move)}
        options={CHOICES.map((value) => ({
          value,
          label: text('typeOption', { type: value === 'stripe' ? text('single') : value }),
        }))}
        onChange={choose}
      />
      <Checkbox
        label={text('force')}
        value={move.isForced}
        onChange={(isForced) => onChange({ ...move, isForced })}
      />
    </div>
  );
}
