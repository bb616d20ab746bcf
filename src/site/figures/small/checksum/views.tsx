/** ZFS detects a flipped bit by its checksum, repairs it from the other disk, and finds unread damage in a scrub. */
import { blockChecksum, shortChecksum } from '../../../../course/models/storage/block-checksum.ts';
import { isMismatch, verifiedRead } from '../../../../course/models/storage/self-healing.ts';
import type { Lang } from '../../../../i18n/language.ts';
import {
  delivered,
  euros,
  MirrorPath,
  type PathDisk,
  PriceBlock,
  type Traffic,
} from '../disks/MirrorPath.tsx';
import { Caption } from '../disks/parts.tsx';
import { DAMAGED_MIRROR, FLIPPED, INTACT_MIRROR, WRITTEN } from '../disks/price.ts';
import { type FigureState, SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps, Views } from '../view.ts';
import { Scrub } from './Scrub.tsx';
import { checksumTexts } from './texts.ts';
import './checksum.css';

const isValid = (content: string) => blockChecksum(content) === blockChecksum(WRITTEN);
const READ = verifiedRead(DAMAGED_MIRROR, isValid);

interface Step {
  readonly name: 'write' | 'flip' | 'mismatch' | 'match' | 'repair';
  readonly copies: readonly string[];
  readonly traffic?: Traffic;
  /** The block whose checksum ZFS compares with the stored one. */
  readonly checked?: string;
  readonly disk?: (at: number) => Omit<PathDisk, 'blocks'>;
}

/** The stored checksum, beside that of the block that was read. */
function Comparison({ lang, checked }: ViewProps & { readonly checked: string | undefined }) {
  const text = checksumTexts(lang);
  const tone = checked === undefined ? undefined : isValid(checked) ? 'healthy' : 'failed';
  return (
    <div class="checksum-comparison" data-tone={tone}>
      <b class="checksum-head">{text('checksum')}</b>
      <span>
        <b class="checksum-value">{shortChecksum(WRITTEN)}</b> {text('stored')}
      </span>
      <b class="checksum-sign">{tone && (tone === 'healthy' ? '=' : '≠')}</b>
      <span>
        <b class="checksum-value checksum-computed" data-empty={checked === undefined}>
          {checked === undefined ? '\u00a0' : shortChecksum(checked)}
        </b>{' '}
        {text('computed')}
      </span>
    </div>
  );
}

function stateOf(lang: Lang, label: string, { name, copies, traffic, checked, disk }: Step): FigureState {
  const text = checksumTexts(lang);
  const values = {
    right: euros(lang, WRITTEN),
    wrong: euros(lang, FLIPPED),
    stored: shortChecksum(WRITTEN),
    computed: shortChecksum(checked ?? WRITTEN),
  };
  const disks = copies.map(
    (content, at): PathDisk => ({
      blocks: <PriceBlock lang={lang} content={content} />,
      note: content === WRITTEN ? undefined : { tone: 'failed', text: text('flipped') },
      ...disk?.(at),
    }),
  );
  return {
    label,
    picture: (
      <MirrorPath lang={lang} traffic={traffic} disks={disks}>
        <Comparison lang={lang} checked={checked} />
      </MirrorPath>
    ),
    caption: <Caption result={text(`${name}.result`, values)}>{text(`${name}.detail`, values)}</Caption>,
  };
}

/** ZFS reads one copy, and passes it on only if its checksum matches. */
function readStep(lang: Lang, disk: 0 | 1): Step {
  const checked = DAMAGED_MIRROR[disk];
  return {
    name: isValid(checked) ? 'match' : 'mismatch',
    copies: DAMAGED_MIRROR,
    checked,
    ...(isValid(checked) && { traffic: delivered(lang, checked) }),
    disk: (at) => (at === disk ? { traffic: { direction: 'up', label: euros(lang, checked) } } : {}),
  };
}

function Detect({ lang }: ViewProps) {
  const text = checksumTexts(lang);
  const states = [
    stateOf(lang, text('write.label'), {
      name: 'write',
      copies: INTACT_MIRROR,
      traffic: { direction: 'down', label: euros(lang, WRITTEN) },
      disk: () => ({ traffic: { direction: 'down' } }),
    }),
    stateOf(lang, text('flip.label'), { name: 'flip', copies: DAMAGED_MIRROR }),
    stateOf(lang, text('read.label'), readStep(lang, 0)),
  ];
  return <SmallFigure id="checksum-detect" title={text('detect.title')} states={states} />;
}

function Repair({ lang }: ViewProps) {
  const text = checksumTexts(lang);
  const reads = ([0, 1] as const).map((disk) =>
    stateOf(lang, text('readDisk.label', { number: disk + 1 }), readStep(lang, disk)),
  );
  const repair = stateOf(lang, text('repair.label'), {
    name: 'repair',
    copies: READ.copies.map(({ content }) => content),
    ...(READ.content !== undefined && { checked: READ.content }),
    disk: (at) => {
      const copy = READ.copies[at];
      if (!copy || !isMismatch(copy)) return {};
      return {
        traffic: { direction: 'down', tone: 'healthy', label: euros(lang, copy.content) },
        note: { tone: 'healthy', text: text('repaired') },
      };
    },
  });
  return <SmallFigure id="checksum-repair" title={text('repair.title')} states={[...reads, repair]} />;
}

export const VIEWS: Views = { detect: Detect, repair: Repair, scrub: Scrub };
