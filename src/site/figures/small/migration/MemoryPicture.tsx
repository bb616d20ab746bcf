/** Draws the shop's memory on PMX1 and PMX2 at the start of one round of a live migration. */
import type { Lang } from '../../../../i18n/language.ts';
import { type Page, pagesDirtiedIn } from '../../../../widgets/explorables/cluster/migration/model.ts';
import { PAGE_STATES, Pages } from '../../../../widgets/explorables/cluster/migration/Pages.tsx';
import { GuestPill, NodeBox } from '../../../../widgets/ui/drawings/Node.tsx';
import { FAST_GIGABITS, shopOver, sizeText } from './example.ts';
import { migrationFigureTexts } from './texts.ts';
import '../legend.css';
import './migration-figure.css';

const COLUMNS = 12;
const ROWS = 6;
const ALL_PAGES = Array.from({ length: COLUMNS * ROWS }, (_, page) => page);
const GUEST_TONES = { running: 'healthy', paused: 'blocked', waiting: 'unknown' } as const;

const allPages = (state: Page) => ALL_PAGES.map(() => state);

/** The pages after `copies` rounds. Even the smallest changed amount marks one page. */
function pagesAfter(copies: number, changedGiB: number): readonly Page[] {
  const count = Math.ceil((changedGiB / shopOver(FAST_GIGABITS).ramGiB) * ALL_PAGES.length);
  const changed = pagesDirtiedIn(copies, count, ALL_PAGES);
  return ALL_PAGES.map((page) => (changed.includes(page) ? 'dirty' : 'current'));
}

interface NodeProps {
  readonly lang: Lang;
  readonly name: string;
  /** Undefined if the VM has left this node. */
  readonly guest: keyof typeof GUEST_TONES | undefined;
  readonly pages: readonly Page[];
}

function MemoryNode({ lang, name, guest, pages }: NodeProps) {
  const text = migrationFigureTexts(lang);
  const tone = GUEST_TONES[guest ?? 'waiting'];
  const head = (
    <>
      <b>{name}</b>
      {guest && (
        <span class="draw-status" data-tone={tone}>
          {text(`guest.${guest}`)}
        </span>
      )}
    </>
  );
  return (
    <NodeBox head={head}>
      <GuestPill tone={tone} isOff={guest === 'waiting'} class={guest ? '' : 'memory-absent'}>
        {text('guest')}
      </GuestPill>
      <span class="memory-name">{text('memory')}</span>
      <Pages pages={pages} columns={COLUMNS} rows={ROWS} />
    </NodeBox>
  );
}

interface Props {
  readonly lang: Lang;
  readonly phase: 'copy' | 'pause' | 'done';
  /** The number of finished rounds. */
  readonly copies: number;
  readonly leftGiB: number;
}

export function MemoryPicture({ lang, phase, copies, leftGiB }: Props) {
  const text = migrationFigureTexts(lang);
  const isDone = phase === 'done';
  const pages = copies === 0 ? allPages('current') : pagesAfter(copies, leftGiB);
  const source = ({ copy: 'running', pause: 'paused', done: undefined } as const)[phase];
  return (
    <div aria-hidden="true">
      <div class="memory-nodes">
        <MemoryNode lang={lang} name="PMX1" guest={source} pages={isDone ? allPages('missing') : pages} />
        <div class={`memory-transfer ${isDone ? 'memory-absent' : ''}`}>
          <b>{sizeText(leftGiB, lang)}</b> <span>{text('toSend')}</span>
        </div>
        <MemoryNode
          lang={lang}
          name="PMX2"
          guest={isDone ? 'running' : 'waiting'}
          pages={copies === 0 ? allPages('missing') : pages}
        />
      </div>
      <div class="small-figure-legend memory-legend">
        {PAGE_STATES.map(({ state }) => (
          <span key={state}>
            <Pages pages={[state]} columns={1} rows={1} />
            {text(`page.${state}`)}
          </span>
        ))}
      </div>
    </div>
  );
}
