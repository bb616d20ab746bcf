/** A server and a network switch. `node.css` styles an HTML container to look like this server. */
import type { ComponentChildren } from 'preact';
import type { Tone } from '../StatusIcon.tsx';
import { At, type Placement } from './At.tsx';
import type { Box } from './geometry.ts';
import { Badge, Label, ToneSign } from './Label.tsx';
import { memoized } from './memoized.ts';

export const FACEPLATE_HEIGHT = 32;
const RADIUS = 10;
const STRIPE_PITCH = 18;

/** `off` has no power, `blocked` has no quorum, and `fenced` has reset itself. */
export type ServerState = 'on' | 'off' | 'blocked' | 'fenced';

const LOOKS = {
  on: { body: 'var(--panel)', face: 'var(--metal)', light: 'healthy' },
  off: { body: 'var(--unknown-ground)', face: 'var(--metal-off)', light: 'unknown' },
  blocked: { body: 'var(--blocked-ground)', face: 'var(--metal-blocked)', light: 'blocked' },
  fenced: { body: 'var(--fenced-ground)', face: 'var(--metal-fenced)', light: 'fenced' },
} as const;

/** Diagonal lines across a box. A pattern would need an id, which a copied slide would repeat. */
function stripesAcross(width: number, height: number): string {
  return Array.from({ length: Math.floor((width + height) / STRIPE_PITCH) }, (_, at) => {
    const reach = (at + 0.5) * STRIPE_PITCH;
    const [left, right] = [Math.max(0, reach - height), Math.min(width, reach)];
    return `M${left} ${reach - left}L${right} ${reach - right}`;
  }).join('');
}

interface ServerProps extends Box {
  readonly name: string;
  readonly state?: ServerState | undefined;
  /** Stands on the lower edge, and reaches 12 units beyond it. */
  readonly badge?: { readonly tone: Tone; readonly text: string } | undefined;
  readonly opacity?: number | undefined;
  /** Drawn with the server's upper left corner as their origin. */
  readonly children?: ComponentChildren;
}

export const Server = memoized(
  ({ x, y, width, height, name, state = 'on', badge, opacity, children }: ServerProps) => {
    const { body, face, light } = LOOKS[state];
    const vents = Math.min(6, Math.floor((width - 96) / 6));
    return (
      <At x={x} y={y} opacity={opacity}>
        <rect y={3} width={width} height={height} rx={RADIUS} fill="var(--shadow)" />
        <rect width={width} height={height} rx={RADIUS} fill={body} stroke={face} stroke-width={1.5} />
        {state === 'fenced' && (
          <At x={5} y={FACEPLATE_HEIGHT + 4} opacity={0.1}>
            <path
              d={stripesAcross(width - 10, height - FACEPLATE_HEIGHT - 9)}
              stroke="var(--fenced)"
              stroke-width={5}
            />
          </At>
        )}
        <path
          d={`M0 ${FACEPLATE_HEIGHT}V10Q0 0 10 0H${width - 10}q10 0 10 10V${FACEPLATE_HEIGHT}z`}
          fill={face}
        />
        <ToneSign x={15} y={16} tone={light} colour={state === 'on' ? 'var(--light)' : 'var(--on-metal)'} />
        <Label x={27} y={21.5} anchor="start" colour="on-metal" size={15} isBold>
          {name}
        </Label>
        {vents > 0 && (
          <path
            d={`M${width - 13} 11${'v10m-6-10'.repeat(vents)}`}
            stroke="var(--on-metal)"
            stroke-width={2}
            opacity={0.25}
          />
        )}
        {children}
        {badge && (
          <Badge x={width / 2} y={height} tone={badge.tone}>
            {badge.text}
          </Badge>
        )}
      </At>
    );
  },
);

/** A flat box with a row of ports, centred on the point. It is 22 units high. */
export const NetworkSwitch = memoized(({ width = 72, ...place }: Placement & { readonly width?: number }) => {
  const ports = Math.floor((width - 24) / 11);
  return (
    <At {...place}>
      <rect x={-width / 2} y={-11} width={width} height={22} rx={4} fill="var(--metal)" />
      <circle cx={10 - width / 2} r={3} fill="var(--light)" />
      <path
        d={`M${20 - width / 2}-3${'h7v5h-2v2h-3v-2h-2zm11 0'.repeat(ports)}`}
        fill="var(--on-metal)"
        opacity={0.55}
      />
    </At>
  );
});
