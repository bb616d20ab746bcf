/** Classic RAID: it corrects an error that a disk reports, and misses a flipped bit and an interrupted write. */
import de from '../../../../../content/i18n/figure-raid.de.json' with { type: 'json' };
import en from '../../../../../content/i18n/figure-raid.en.json' with { type: 'json' };
import { rebuildBlock, withParity } from '../../../../course/models/storage/interrupted-write.ts';
import { verifiedRead } from '../../../../course/models/storage/self-healing.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { textsFor } from '../../../../i18n/texts.ts';
import { Status } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import { delivered, euros, MirrorPath, type PathDisk, PriceBlock } from '../disks/MirrorPath.tsx';
import { Block, Caption } from '../disks/parts.tsx';
import { DAMAGED_MIRROR, FLIPPED, INTACT_MIRROR, WRITTEN } from '../disks/price.ts';
import { type FigureState, SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps, Views } from '../view.ts';
import { Stripe } from './Stripe.tsx';

const raidTexts = (lang: Lang) => textsFor(lang, { de, en });

/** The content of a copy for which the disk reports an error. */
const UNREADABLE = '';

/** A controller has no checksum, so it accepts any copy that a disk can read. */
const raidRead = (copies: readonly string[], first: number) =>
  verifiedRead(copies, (content) => content !== UNREADABLE, { first });

function ReadError({ lang }: ViewProps) {
  const text = raidTexts(lang);
  const stateOf = (name: 'healthy' | 'error', stored: readonly string[]): FigureState => {
    const { content = UNREADABLE, copies } = raidRead(stored, 0);
    const disks = copies.map(({ found, status }): PathDisk => {
      if (found === UNREADABLE)
        return {
          blocks: (
            <Block kind="gone">
              <span class="mirror-path-price">?</span>
            </Block>
          ),
          tone: 'failed',
          traffic: { direction: 'up', tone: 'failed', label: text('error') },
        };
      return {
        blocks: (
          <Block>
            <span class="mirror-path-price">{euros(lang, found)}</span>
          </Block>
        ),
        traffic: status === 'valid' ? { direction: 'up' } : undefined,
      };
    });
    return {
      label: text(`${name}.label`),
      picture: (
        <MirrorPath lang={lang} traffic={delivered(lang, content)} disks={disks}>
          <b>{text('controller')}</b>
        </MirrorPath>
      ),
      caption: (
        <Caption result={text('gets', { price: euros(lang, content) })}>{text(`${name}.detail`)}</Caption>
      ),
    };
  };
  const states = [stateOf('healthy', INTACT_MIRROR), stateOf('error', [UNREADABLE, WRITTEN])];
  return <SmallFigure id="raid-read-error" title={text('readError.title')} states={states} />;
}

function FlippedBit({ lang }: ViewProps) {
  const text = raidTexts(lang);
  const prices = { right: euros(lang, WRITTEN), wrong: euros(lang, FLIPPED) };
  const disksWhen = (isRead: (disk: number) => boolean) =>
    DAMAGED_MIRROR.map(
      (content, at): PathDisk => ({
        blocks: <PriceBlock lang={lang} content={content} />,
        traffic: isRead(at) ? { direction: 'up' } : undefined,
        note: content === WRITTEN ? undefined : { tone: 'failed', text: text('flipped') },
      }),
    );
  const reads = [1, 0].map((disk): FigureState => {
    const { content = UNREADABLE } = raidRead(DAMAGED_MIRROR, disk);
    const isRight = content === WRITTEN;
    return {
      label: text('read.label', { number: disk + 1 }),
      picture: (
        <MirrorPath lang={lang} traffic={delivered(lang, content)} disks={disksWhen((at) => at === disk)}>
          <b>{text('controller')}</b>
          <span class="mirror-path-finding">{text('noError')}</span>
        </MirrorPath>
      ),
      caption: (
        <Caption result={text(isRight ? 'gets' : 'getsWrong', { price: euros(lang, content) })}>
          {text(isRight ? 'read.lucky' : 'read.wrong', prices)}
        </Caption>
      ),
    };
  });
  const comparison = {
    label: text('compare.label'),
    picture: (
      <MirrorPath lang={lang} disks={disksWhen(() => true)}>
        <b>{text('controller')}</b>
        <span class="mirror-path-finding">
          <Status tone="degraded">{text('either', prices)}</Status>
        </span>
      </MirrorPath>
    ),
    caption: <Caption result={text('compare.result')}>{text('compare.detail', prices)}</Caption>,
  };
  return (
    <SmallFigure id="raid-flipped-bit" title={text('flippedBit.title')} states={[...reads, comparison]} />
  );
}

function WriteHole({ lang }: ViewProps) {
  const text = raidTexts(lang);
  const [first, second, changed] = [3, 5, 4];
  const before = withParity([first, second]);
  const torn = before.with(0, changed);
  const values = {
    first,
    second,
    changed,
    parity: before.at(-1) ?? 0,
    due: withParity([changed, second]).at(-1) ?? 0,
    rebuilt: rebuildBlock(torn, 1),
  };
  const steps = [
    { name: 'before', blocks: before, tone: 'healthy', failed: undefined },
    { name: 'cut', blocks: torn, tone: 'degraded', failed: undefined },
    { name: 'rebuild', blocks: torn, tone: 'failed', failed: 1 },
  ] as const;
  const states = steps.map(({ name, blocks, tone, failed }) => ({
    label: text(`${name}.label`),
    picture: (
      <Stripe
        lang={lang}
        blocks={blocks}
        before={before}
        failed={failed}
        roles={{ data: text('data'), parity: text('parity'), changed: text('changed') }}
        note={{ tone, text: text(`${name}.note`, values) }}
      />
    ),
    caption: <Caption result={text(`${name}.result`, values)}>{text(`${name}.detail`, values)}</Caption>,
  }));
  return <SmallFigure id="raid-write-hole" title={text('writeHole.title')} states={states} />;
}

export const VIEWS: Views = { 'read-error': ReadError, 'flipped-bit': FlippedBit, 'write-hole': WriteHole };
