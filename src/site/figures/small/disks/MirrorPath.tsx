/** The path from the shop through a RAID controller or ZFS to two mirrored disks. */
import type { ComponentChildren } from 'preact';
import type { Lang } from '../../../../i18n/language.ts';
import { GuestPill } from '../../../../widgets/ui/drawings/Node.tsx';
import { Disks } from '../../../../widgets/ui/drawings/Pool.tsx';
import type { Tone } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import { Block, BlockDisk, type Link, Links, type Note, NoteLine, Picture } from './parts.tsx';
import { bitsOf, priceOf, WRITTEN } from './price.ts';
import { diskTexts } from './texts.ts';
import './mirror-path.css';

export type Traffic = Pick<Link, 'direction' | 'tone' | 'label'>;

export interface PathDisk {
  readonly blocks: ComponentChildren;
  readonly traffic?: Traffic | undefined;
  readonly tone?: Tone | undefined;
  readonly note?: Note | undefined;
}

interface Props {
  readonly lang: Lang;
  /** What travels between the shop and the layer below it. */
  readonly traffic?: Traffic | undefined;
  readonly disks: readonly PathDisk[];
  /** The content of the layer between the shop and the disks. */
  readonly children: ComponentChildren;
}

export function MirrorPath({ lang, traffic, disks, children }: Props) {
  const text = diskTexts(lang);
  const links = disks.map((disk, at) => ({ top: 25 + at * 50, bottom: 25 + at * 50, ...disk.traffic }));
  return (
    <Picture class="mirror-path">
      <GuestPill tone="healthy">{text('shop')}</GuestPill>
      <Links links={[{ top: 50, bottom: 50, ...traffic }]} />
      <div class="disks-box">{children}</div>
      <Links links={links} />
      <Disks>
        {disks.map(({ blocks, tone }, at) => (
          <BlockDisk key={at} name={text('disk', { number: at + 1 })} tone={tone}>
            {blocks}
          </BlockDisk>
        ))}
      </Disks>
      <div class="mirror-path-notes">
        {disks.map(({ note }, at) => (
          <NoteLine key={at} note={note} />
        ))}
      </div>
    </Picture>
  );
}

export const euros = (lang: Lang, content: string): string =>
  diskTexts(lang)('euros', { value: priceOf(content) });

/** The price on its way up to the shop, marked as right or wrong. */
export const delivered = (lang: Lang, content: string): Traffic => ({
  direction: 'up',
  tone: content === WRITTEN ? 'healthy' : 'failed',
  label: euros(lang, content),
});

/** The block that holds the price, with its bits. */
export function PriceBlock({ lang, content }: { readonly lang: Lang; readonly content: string }) {
  return (
    <Block kind={content === WRITTEN ? 'data' : 'damaged'}>
      <span class="mirror-path-price">{euros(lang, content)}</span>
      <span class="mirror-path-bits">
        {bitsOf(content).map(({ value, isFlipped }, at) => (
          <span key={at} data-flipped={isFlipped}>
            {value}
          </span>
        ))}
      </span>
    </Block>
  );
}
