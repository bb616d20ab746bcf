/**
 * A form for the reader's custom pool. An invalid pool stays in the form and is not passed to `onChange` until it is
 * corrected.
 */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { writeRack, writeVdevs } from '../../../../course/models/pool-design/notation.ts';
import { topLevelsOf } from '../../../../course/models/pool-design/problems.ts';
import { isData } from '../../../../course/models/pool-design/purpose.ts';
import {
  fromRows,
  KINDS_WITHOUT_DRAID,
  requiredDisks,
  toRows,
} from '../../../../course/models/pool-design/rows.ts';
import type { PoolSetup } from '../../../../course/models/pool-design/setup.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { PoolFields, type PoolForm } from './PoolFields.tsx';

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly setup: PoolSetup;
  readonly maxDisks: number;
  readonly hasPurposes?: boolean;
  readonly onChange: (setup: PoolSetup) => void;
}

const keyOf = (setup: PoolSetup): string =>
  [writeRack(setup.rack), writeVdevs(topLevelsOf(setup)), setup.used].join();

export function SetupEditor({ setup, onChange, ...fields }: Props): JSX.Element {
  const [draft, setDraft] = useState<{ readonly form: PoolForm; readonly setupKey: string }>();
  const isCurrent = draft?.setupKey === keyOf(setup);
  if (draft && !isCurrent) setDraft(undefined);
  const edit = (form: PoolForm): void => {
    const isValid = form.vdevs.some(isData) && !form.vdevs.some(requiredDisks);
    const next = isValid ? { ...setup, ...fromRows(form), used: form.used } : setup;
    setDraft({ form, setupKey: keyOf(next) });
    if (keyOf(next) !== keyOf(setup)) onChange(next);
  };
  const form = isCurrent ? draft.form : { ...toRows(setup), used: setup.used };
  return <PoolFields {...fields} kinds={KINDS_WITHOUT_DRAID} value={form} onChange={edit} />;
}
