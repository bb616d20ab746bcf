/** Badges for the overall verdict and for a risk's severity, each with a colour, an icon and a label. */

import type { Tone } from '#course/base/tone.ts';
import type { Assessment } from '#my-cluster/sentences/report-text.ts';
import type { ClusterTexts } from '#my-cluster/sentences/texts.ts';
import { StatusIcon } from '../../ui/drawings/StatusIcon.tsx';

export const SEVERITY_TONES = { critical: 'failed', warning: 'degraded', note: 'unknown' } as const;

function verdictTone({ verdict, findings: [worst] }: Assessment): Tone {
  if (verdict === 'ok') return 'healthy';
  return verdict === 'risks' && worst ? SEVERITY_TONES[worst.risk.severity] : 'unknown';
}

export function Badge({ tone, word }: { readonly tone: Tone; readonly word: string }) {
  return (
    <span class="mc-badge" data-tone={tone}>
      <StatusIcon /> {word}
    </span>
  );
}

export function VerdictLines({ assessment }: { readonly assessment: Assessment }) {
  return (
    <dl class="mc-verdict-lines">
      {assessment.lines.map(({ label, text }) => (
        <div key={label}>
          <dt>{label}</dt> <dd>{text}</dd>
        </div>
      ))}
    </dl>
  );
}

export function Verdict({
  text,
  assessment,
}: {
  readonly text: ClusterTexts;
  readonly assessment: Assessment;
}) {
  const tone = verdictTone(assessment);
  return (
    <div class="mc-verdict" data-tone={tone} data-verdict={assessment.verdict}>
      <Badge tone={tone} word={text(`state.${assessment.verdict}`)} />
      <VerdictLines assessment={assessment} />
    </div>
  );
}
