/** Draws the guest's memory pages on the source and target nodes of a live migration. */
import { MoveRight } from 'lucide-preact';
import { NodePair, PairedNode, type Tone, useLang } from '../../../authoring.ts';
import { COLUMNS, type MigrationState, type Page, ROWS } from './model.ts';
import './pages.css';
import { migrationTexts } from './texts.ts';

const CELL = 10;
const SQUARE = 'm1 1h8v8h-8z';
const PAGE_STATES = [
  { state: 'current', tone: 'healthy', shape: SQUARE },
  { state: 'dirty', tone: 'degraded', shape: 'm5 1l4.5 8h-9z' },
  { state: 'missing', tone: 'unknown', shape: 'm4 4h2v2h-2z' },
] as const;

/** Draws memory pages as a grid, with one shape for each state of a page. */
function Pages({
  pages,
  columns,
  rows,
}: {
  readonly pages: readonly Page[];
  readonly columns: number;
  readonly rows: number;
}) {
  const corner = (page: number) => `M${(page % columns) * CELL} ${Math.floor(page / columns) * CELL}`;
  return (
    <svg class="mx-pages" viewBox={`0 0 ${columns * CELL} ${rows * CELL}`} aria-hidden="true">
      {PAGE_STATES.map(({ state, tone, shape }) => (
        <path
          key={state}
          data-tone={tone}
          d={pages.map((one, page) => (one === state ? corner(page) + shape : '')).join('')}
        />
      ))}
    </svg>
  );
}

export function Memory({ moment }: { readonly moment: MigrationState }) {
  const text = migrationTexts(useLang());
  const { phase, throttle } = moment;
  const tones: Readonly<Record<MigrationState['phase'], Tone>> = {
    copy: throttle > 0 ? 'degraded' : 'healthy',
    pause: 'degraded',
    done: 'unknown',
  };
  const source = phase === 'copy' && throttle > 0 ? 'throttled' : phase;
  const isDone = phase === 'done';
  return (
    <NodePair>
      <PairedNode
        name="PMX1"
        tone={tones[phase]}
        guest={text(`source.${source}`, { percent: Math.round(throttle * 100) })}
      >
        <Pages pages={moment.source} columns={COLUMNS} rows={ROWS} />
      </PairedNode>
      <div class="mx-between">
        <b>
          {text(`phase.${phase}`, { round: moment.round + 1 })}
          <MoveRight aria-hidden="true" />
        </b>
        {PAGE_STATES.map(({ state }) => (
          <span key={state}>
            <Pages pages={[state]} columns={1} rows={1} />
            {text(`page.${state}`)}
          </span>
        ))}
      </div>
      <PairedNode
        name="PMX2"
        tone={isDone ? 'healthy' : 'unknown'}
        guest={text(isDone ? 'source.copy' : 'target.waiting')}
      >
        <Pages pages={moment.target} columns={COLUMNS} rows={ROWS} />
      </PairedNode>
    </NodePair>
  );
}
