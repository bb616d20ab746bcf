/** The votes that a node counts, as tokens of the cast. A missing vote leaves its slot empty. */
import { useMemo } from 'preact/hooks';
import { Vote } from '../../ui/drawings/cast/Vote.tsx';
import type { VoteToken } from './view.ts';

const PITCH = 28;

function Token({ token, x }: { readonly token: VoteToken; readonly x: number }) {
  if (token !== 'missing') return <Vote x={x} y={0} from={token} />;
  return (
    <circle cx={x} r={11} fill="none" stroke="var(--line-strong)" stroke-width={2} stroke-dasharray="4 4.6" />
  );
}

export function VoteTokens({ tokens }: { readonly tokens: readonly VoteToken[] }) {
  return useMemo(
    () => (
      <span class="pic-tokens" style={{ '--slots': tokens.length }}>
        <svg viewBox={`0 ${-PITCH / 2} ${tokens.length * PITCH} ${PITCH}`} aria-hidden="true">
          {tokens.map((token, at) => (
            <Token key={at} token={token} x={(at + 0.5) * PITCH} />
          ))}
        </svg>
      </span>
    ),
    [tokens.join()],
  );
}
