/** Edits the selected group: series or parallel, the number of members required, and the common-cause share β. */
import type { Redundant } from '#availability/diagram.ts';
import { formatPercent } from '#availability/notation/percent.ts';
import type { Group } from '#course/models/block-diagram/tree.ts';
import { Choice, PercentField, Slider, useLang, WholeNumberField } from '../../../authoring.ts';
import { blockDiagramTexts } from './texts.ts';

interface Props {
  readonly id: string;
  readonly group: Group;
  readonly setKind: (kind: Group['kind']) => void;
  readonly setRule: (change: Partial<Pick<Redundant, 'required' | 'beta'>>) => void;
}

export function GroupEditor({ id, group, setKind, setRule }: Props) {
  const lang = useLang();
  const text = blockDiagramTexts(lang);
  return (
    <>
      <Choice
        id={`${id}-kind`}
        legend={text('kind')}
        value={group.kind}
        options={(['series', 'redundant'] as const).map((value) => ({ value, label: text(`kind.${value}`) }))}
        onChange={setKind}
      />
      {group.kind === 'redundant' ? (
        <>
          <WholeNumberField
            id={`${id}-required`}
            label={text('required')}
            value={group.required}
            minimum={1}
            maximum={group.members.length}
            onChange={(required) => setRule({ required })}
          />
          <PercentField
            id={`${id}-beta`}
            label={text('beta')}
            hint={text('betaHint')}
            value={group.beta}
            range={{ minimum: 0, maximum: 1 }}
            onChange={(beta) => setRule({ beta })}
          />
          <Slider
            label={text('betaSlider')}
            value={group.beta}
            valueText={formatPercent(group.beta, lang)}
            range={{ min: 0, max: 0.2, step: 0.005 }}
            onChange={(beta) => setRule({ beta })}
          />
        </>
      ) : null}
    </>
  );
}
