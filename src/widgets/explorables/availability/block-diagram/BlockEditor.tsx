/** Edits the selected block's name and its rating, which is either an availability or an MTTF and MTTR. */
import type { Block, Rating } from '#availability/diagram.ts';
import { accepted } from '#availability/issue.ts';
import { durationIn, hoursOf, readableUnit, type TimeUnit } from '#availability/notation/time-unit.ts';
import { asAvailability, asRepair } from '#course/models/block-diagram/model.ts';
import { nameLimit } from '#course/models/block-diagram/notation.ts';
import { Choice, DurationField, PercentField, TextField, useDraft, useLang } from '../../../authoring.ts';
import { blockDiagramTexts } from './texts.ts';

const units: readonly TimeUnit[] = ['s', 'min', 'h', 'd', 'a'];

interface Props {
  readonly id: string;
  readonly block: Block;
  readonly change: (change: { readonly name?: string; readonly rating?: Rating }) => void;
}

export function BlockEditor({ id, block, change }: Props) {
  const text = blockDiagramTexts(useLang());
  const name = useDraft<string>({
    value: block.name,
    format: (value) => value,
    read: (typed) =>
      typed.trim() === ''
        ? { ok: false, issue: { code: 'empty-text' } }
        : accepted(typed.slice(0, nameLimit)),
    onChange: (value) => change({ name: value }),
  });
  return (
    <>
      <Choice
        id={`${id}-rating`}
        legend={text('rating')}
        value={block.rating.by}
        options={(['availability', 'repair'] as const).map((value) => ({
          value,
          label: text(`rating.${value}`),
        }))}
        onChange={(by) =>
          change({ rating: by === 'repair' ? asRepair(block.rating) : asAvailability(block) })
        }
      />
      <RatingFields id={id} block={block} change={change} />
      <TextField
        id={`${id}-name`}
        label={text('name')}
        draft={name}
        notation={{ limit: String, example: block.name }}
        lastValidText={block.name}
      />
    </>
  );
}

function RatingFields({ id, block: { rating }, change }: Props) {
  const text = blockDiagramTexts(useLang());
  if (rating.by === 'availability')
    return (
      <PercentField
        id={`${id}-a`}
        label={text('a')}
        value={rating.availability}
        range={{ minimum: 0, maximum: 1 }}
        readsShares
        onChange={(availability) => change({ rating: { by: 'availability', availability } })}
      />
    );
  return (
    <>
      {(['mttf', 'mttr'] as const).map((kind) => (
        <DurationField
          key={kind}
          id={`${id}-${kind}`}
          label={text(kind)}
          value={toReadableDuration(rating[`${kind}Hours`])}
          range={kind === 'mttf' ? { minimumExclusive: 0, maximum: 1e9 } : { minimum: 0, maximum: 1e9 }}
          units={units}
          onChange={(value) => change({ rating: { ...rating, [`${kind}Hours`]: hoursOf(value) } })}
        />
      ))}
    </>
  );
}

/** Converts hours to a readable unit and removes floating-point noise. */
function toReadableDuration(hours: number) {
  const { value, unit } = durationIn(readableUnit(hours), hours);
  return { value: Number(value.toPrecision(10)), unit };
}
