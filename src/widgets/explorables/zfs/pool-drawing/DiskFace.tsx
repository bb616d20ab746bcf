/**
 * Draws one disk with a height proportional to its size, showing its sectors and the space that its vdev cannot use.
 */
import { LifeBuoy, NotebookPen, Tags, Zap } from 'lucide-preact';
import type { JSX } from 'preact';
import { rowsOf, type Scale } from '#course/models/pool-setup/blocks.ts';
import type { Purpose } from '#course/models/pool-setup/purpose.ts';
import { useLang } from '../../../authoring.ts';
import type { DrawnDisk } from './parts.ts';
import { diskSizeText, drawingTexts, unusedText } from './texts.ts';

interface Props {
  readonly disk: DrawnDisk;
  readonly purpose: Purpose;
  readonly scale: Scale;
  readonly lostBlocks: readonly string[];
  /** A label for the action that picking this disk would trigger. */
  readonly action: string | undefined;
}

const SYMBOLS = { data: undefined, special: Tags, log: NotebookPen, cache: Zap, spare: LifeBuoy };

export function DiskFace({ disk, purpose, scale, lostBlocks, action }: Props): JSX.Element {
  const lang = useLang();
  const { name, sizeBytes, usableBytes = sizeBytes, sectors = [], state } = disk;
  const rows = rowsOf(sizeBytes, scale);
  const usableRows = rowsOf(usableBytes, scale);
  const tag = action ?? (state && drawingTexts(lang)(state));
  const Icon = SYMBOLS[purpose];
  return (
    <>
      <span
        class="pool-platter"
        style={{ '--rows': String(rows), '--usable-rows': String(usableRows) }}
        aria-hidden="true"
      >
        {usableRows < rows && (
          <span class="pool-unused">{rows - usableRows > 3 && <span>{unusedText(lang, disk)}</span>}</span>
        )}
        <span class="pool-sectors">
          {Icon && (
            <span class="pool-purpose" data-purpose={purpose}>
              <Icon />
            </span>
          )}
          {sectors.map(({ label, block, isParity, isPadding }, row) => (
            <span
              key={isPadding ? row : label}
              class={`pool-sector${isParity ? ' pool-parity' : ''}${isPadding ? ' pool-padding' : ''}`}
              data-label={label}
              data-lost={lostBlocks.includes(block.name) || undefined}
            />
          ))}
        </span>
      </span>
      <b>{disk.label ?? name}</b> <span class="pool-size">{diskSizeText(lang, sizeBytes)}</span>{' '}
      {tag && <span class="pool-tag">{tag}</span>}
    </>
  );
}
