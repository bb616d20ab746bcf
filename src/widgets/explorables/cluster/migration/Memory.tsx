/** Draws the guest's memory pages on the source and target nodes of a live migration. */
import { MoveRight } from 'lucide-preact';
import { NodePair, PairedNode, type Tone, useLang } from '../../../authoring.ts';
import { COLUMNS, type MigrationState, ROWS } from './model.ts';
import { PAGE_STATES, Pages } from './Pages.tsx';
import { migrationTexts } from './texts.ts';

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
