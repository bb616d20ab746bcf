/**
 * The expansion game's controls for the two options of `zpool add` that dragging disks cannot set: the vdev type and
 * `-f`.
 */
import type { JSX } from 'preact';
import { type AddMove, VDEV_TYPES } from '../../../../course/models/expansion/move.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Checkbox } from '../../../ui/controls/Checkbox.tsx';
import { SelectInput } from '../../../ui/controls/Select.tsx';
import { gameTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly move: AddMove;
  readonly onChange: (move: AddMove) => void;
}

export function AddOptions({ lang, move, onChange }: Props): JSX.Element {
  const text = gameTexts(lang);
  return (
    <div class="game-inline game-options">
      <SelectInput
        aria-label={text('type')}
        value={move.type}
        options={VDEV_TYPES.map((value) => ({
          value,
          label: text('typeOption', { type: value === 'stripe' ? text('single') : value }),
        }))}
        onChange={(type) => onChange({ ...move, type })}
      />
      <Checkbox
        label={text('force')}
        value={move.isForced}
        onChange={(isForced) => onChange({ ...move, isForced })}
      />
    </div>
  );
}
