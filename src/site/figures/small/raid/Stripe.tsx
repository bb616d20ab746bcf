/** Draws one stripe of a RAID-5 as a sum across its disks. */
import { withParity } from '../../../../course/models/storage/interrupted-write.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Disks } from '../../../../widgets/ui/drawings/Pool.tsx';
import { Block, BlockDisk, type Note, NoteLine, Picture } from '../disks/parts.tsx';
import { diskTexts } from '../disks/texts.ts';
import './stripe.css';

interface Props {
  readonly lang: Lang;
  /** One number per disk; the last is the parity. */
  readonly blocks: readonly number[];
  /** The stripe before the write. */
  readonly before: readonly number[];
  readonly failed: number | undefined;
  readonly roles: Readonly<Record<'data' | 'parity' | 'changed', string>>;
  readonly note: Note;
}

export function Stripe({ lang, blocks, before, failed, roles, note }: Props) {
  const last = blocks.length - 1;
  // Once a disk is missing, the controller can only assume that the sum is right.
  const seemsRight = failed !== undefined || withParity(blocks.slice(0, last))[last] === blocks[last];
  const drawn = blocks.flatMap((value, at) => {
    const role = at === last ? 'parity' : value === before[at] ? 'data' : 'changed';
    const sign = at < last ? '+' : seemsRight ? '=' : '≠';
    return [
      at > 0 && (
        <li key={sign} class="raid-sign" data-tone={sign === '≠' ? 'degraded' : undefined}>
          {sign}
        </li>
      ),
      <BlockDisk
        key={at}
        name={diskTexts(lang)('disk', { number: at + 1 })}
        tone={at === failed ? 'failed' : undefined}
      >
        <Block kind={at === failed ? 'gone' : role === 'changed' ? 'new' : role}>
          <span class="raid-number">{at === failed ? '?' : value}</span>
          <span class="raid-role">{roles[role]}</span>
        </Block>
      </BlockDisk>,
    ];
  });
  return (
    <Picture class="raid-stripe">
      <b>RAID-5</b>
      <Disks>{drawn}</Disks>
      <NoteLine note={note} />
    </Picture>
  );
}
