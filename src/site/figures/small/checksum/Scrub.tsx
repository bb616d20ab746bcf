/** Damage in a block that nobody reads stays hidden until a scrub checks every copy. */
import { Check } from 'lucide-preact';
import { blockChecksum, flipBit } from '../../../../course/models/storage/block-checksum.ts';
import {
  type CheckedCopy,
  unreadCopy,
  verifiedRead,
} from '../../../../course/models/storage/self-healing.ts';
import { StatusIcon } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import { MirrorPath, type PathDisk } from '../disks/MirrorPath.tsx';
import { Block, Caption } from '../disks/parts.tsx';
import { SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps } from '../view.ts';
import { checksumTexts } from './texts.ts';

/** The blocks from the bottom of a disk upwards. The content of each is its name. */
const BLOCKS = [
  { name: 'invoices', isInUse: false, copies: [flipBit('invoices', 2), 'invoices'] },
  { name: 'orders', isInUse: true, copies: ['orders', 'orders'] },
  { name: 'prices', isInUse: true, copies: ['prices', 'prices'] },
] as const;

/** Over time, the shop's reads reach both copies of a block that is in use. */
function copyOn(
  disk: 0 | 1,
  { name, isInUse, copies }: (typeof BLOCKS)[number],
  isScrub: boolean,
): CheckedCopy {
  const isValid = (content: string) => blockChecksum(content) === blockChecksum(name);
  const read = isScrub || isInUse ? verifiedRead(copies, isValid, { first: disk, isScrub }) : undefined;
  return read?.copies[disk] ?? unreadCopy(copies[disk]);
}

export function Scrub({ lang }: ViewProps) {
  const text = checksumTexts(lang);
  const states = (['normal', 'scrub'] as const).map((mode) => {
    const isScrub = mode === 'scrub';
    const copies = ([0, 1] as const).map((disk) =>
      BLOCKS.map((block) => ({ name: block.name, ...copyOn(disk, block, isScrub) })),
    );
    const disks = copies.map((onDisk): PathDisk => {
      const blocks = onDisk.map(({ name, content, status }) => (
        <Block key={name} kind={content !== name ? 'damaged' : status === 'repaired' ? 'new' : 'data'}>
          <span class="checksum-block">
            {text(`block.${name}`)}
            {status !== 'unread' && <Check />}
            {content !== name && <StatusIcon tone="failed" />}
          </span>
        </Block>
      ));
      const traffic = { direction: 'up' } as const;
      if (onDisk.some(({ name, content }) => content !== name))
        return { blocks, traffic, note: { tone: 'failed', text: text('unnoticed') } };
      const isRepaired = onDisk.some(({ status }) => status === 'repaired');
      return { blocks, traffic, note: isRepaired ? { tone: 'healthy', text: text('repaired') } : undefined };
    });
    const all = copies.flat();
    const values = { total: all.length, checked: all.filter(({ status }) => status !== 'unread').length };
    return {
      label: text(`${mode}.label`),
      picture: (
        <MirrorPath lang={lang} traffic={{ direction: 'up' }} disks={disks}>
          <span class="checksum-count">
            <b>ZFS</b> <Check /> {text('checked', values)}
          </span>
        </MirrorPath>
      ),
      caption: <Caption result={text(`${mode}.result`)}>{text(`${mode}.detail`, values)}</Caption>,
    };
  });
  return <SmallFigure id="checksum-scrub" title={text('scrub.title')} states={states} />;
}
