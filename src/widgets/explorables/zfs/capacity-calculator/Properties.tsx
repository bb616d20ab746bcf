/** Form fields for the pool's ashift, block size, compression ratio, OpenZFS version and `-f`. */

import { blockBytes, blockSizes, compressionRatioRange, versions } from '#course/models/pool-setup/design.ts';
import { binaryText, Checkbox, Choice, NumberField, Select, useLang } from '../../../authoring.ts';
import type { EditorProps } from './props.ts';
import { capacityTexts } from './texts.ts';

/** The ashift values found in practice. The command field accepts up to 16. */
const usualAshifts = [9, 10, 11, 12, 13] as const;
/** The ashift below which a warning is shown, because the sectors would be smaller than those of nearly all disks. */
const minRecommendedAshift = 12;
/** The smallest block size offered. Blocks below 4 KiB make sense only below ashift 12. */
const minShownBlockBytes = 4096;

export function BlockSize({ linked }: EditorProps) {
  const lang = useLang();
  const { id, settings: design, update } = linked;
  const text = capacityTexts(lang);
  const size = blockBytes(design);
  const property = design.owner === 'file' ? 'recordsize' : 'volblocksize';
  const sizes = blockSizes[design.owner].filter((bytes) => bytes >= minShownBlockBytes || bytes === size);
  return (
    <>
      <Select
        id={`${id}-block`}
        label={`${text('blockSize')} (${property})`}
        options={sizes.map((bytes) => ({ value: bytes, label: binaryText(bytes, lang) }))}
        value={size}
        onChange={(value) =>
          update(design.owner === 'file' ? { recordBytes: value } : { volumeBlockBytes: value })
        }
      />
      <small aria-hidden="true">({property})</small>
    </>
  );
}

export function Properties({ linked }: EditorProps) {
  const lang = useLang();
  const { settings: design, field } = linked;
  const text = capacityTexts(lang);
  const ashifts = [...new Set([...usualAshifts, design.ashift])];
  return (
    <div class="widget-stack">
      <div class="field-grid">
        <NumberField
          {...field('ratio')}
          label={text('ratio')}
          range={compressionRatioRange}
          hint={text('ratioHint')}
          suffix={text('ratioUnit')}
        />
        <Select {...field('version')} label={text('version')} options={versions} />
      </div>
      <Choice {...field('ashift')} legend={text('ashift')} options={ashifts} />
      <p class="field-hint">
        {text('ashiftHint', { size: binaryText(2 ** design.ashift, lang) })}{' '}
        {design.ashift < minRecommendedAshift ? text('ashiftWarning') : null}
      </p>
      <Checkbox label={text('force')} {...field('isForced')} />
    </div>
  );
}
