/** Small components of the quorum explorer's drawing: power button, cuttable link and vote count. */

import { Scissors } from 'lucide-preact';
import '../../../ui/drawings/handle.css';
import { CountMeter, PowerButton, StatusIcon } from '../../../authoring.ts';
import type { Outcome, Segment } from './model.ts';
import type { Settings, Topic } from './settings.ts';
import type { QuorumTexts } from './texts.ts';

/** The state and callbacks that the quorum explorer passes to its components. */
export interface View {
  readonly text: QuorumTexts;
  readonly topic: Topic;
  readonly settings: Settings;
  readonly outcome: Outcome;
  /** The node that has just refused a write. */
  readonly refused: number | undefined;
  change(changes: Partial<Settings>): void;
  write(id: number): void;
}

interface ToggleProps {
  readonly text: QuorumTexts;
  readonly name: string;
  readonly isOn: boolean;
  onToggle(): void;
}

export function PowerToggle({ text, name, isOn, onToggle }: ToggleProps) {
  const label = text(isOn ? 'power.off' : 'power.on', { name });
  return <PowerButton class="draw-handle" aria-label={label} title={label} onClick={onToggle} />;
}

export function LinkToggle({ text, name, isOn, onToggle }: ToggleProps) {
  const label = text(isOn ? 'link.cut' : 'link.repair', { name });
  return (
    <button
      type="button"
      class="draw-power draw-handle qx-cut"
      data-tone={isOn ? undefined : 'failed'}
      aria-label={label}
      title={label}
      onClick={onToggle}
    >
      {isOn ? <Scissors aria-hidden="true" /> : <StatusIcon />}
    </button>
  );
}

/** A slot for each expected vote, with a token if the vote is present. */
export function VoteCount({ view, segment }: { readonly view: View; readonly segment: Segment }) {
  const { text, outcome } = view;
  const { tally, first, size } = segment;
  if (!tally) return null;
  const tone = tally.isQuorate ? 'healthy' : 'blocked';
  return (
    <div
      class="draw-panel qx-tally"
      data-tone={outcome.isSplitBrain ? 'failed' : tone}
      style={{ '--at': first, '--span': size }}
    >
      <b>{text(outcome.isSplitBrain ? 'tally.splitBrain' : `tally.${tone}`)}</b>
      <CountMeter
        count={tally.total}
        total={tally.expected}
        needed={tally.quorum}
        fromDevice={tally.fromDevice}
      />
      <span>{text('tally.count', { votes: text.plural('votes', tally.total), quorum: tally.quorum })}</span>
    </div>
  );
}
