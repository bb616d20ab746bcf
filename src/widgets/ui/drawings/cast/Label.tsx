/** Words in a picture. SVG does not wrap text, so a `\n` in a text starts a new line. */
import type { Tone } from '../StatusIcon.tsx';
import { At, type Placement } from './At.tsx';
import { type Point, rounded } from './geometry.ts';
import { memoized } from './memoized.ts';
import { FONT_SIZE } from './Picture.tsx';

export const LINE_HEIGHT = 17;

/** Estimates the width of a text's longest line in a wide system font. The build cannot measure it. */
export function textWidth(text: string, isBold = false): number {
  const widthOf = (letter: string) =>
    /[ilj.,:;!’ \u00a0]/.test(letter)
      ? 0.29
      : /[frt/-]/.test(letter)
        ? 0.4
        : /[mwMW%]/.test(letter)
          ? 0.9
          : 0.61;
  const lines = text.split('\n').map((line) => [...line].reduce((sum, letter) => sum + widthOf(letter), 0));
  return Math.ceil(Math.max(...lines) * FONT_SIZE * (isBold ? 1.15 : 1));
}

interface LabelProps extends Point {
  readonly children: string;
  readonly anchor?: 'start' | 'middle' | 'end' | undefined;
  /** The name of a colour token. */
  readonly colour?:
    | Tone
    | 'ink'
    | 'muted'
    | 'data-sector'
    | 'parity-sector'
    | 'panel'
    | 'on-metal'
    | undefined;
  readonly isBold?: boolean | undefined;
  readonly size?: number | undefined;
  readonly opacity?: number | undefined;
}

/** `y` is the baseline of the first line. */
export const Label = memoized((props: LabelProps) => {
  const { x, y, children, anchor = 'middle', colour = 'ink', isBold, size, opacity = 1 } = props;
  if (opacity <= 0) return null;
  return (
    <>
      {children.split('\n').map((line, at) => (
        <text
          key={at}
          x={rounded(x)}
          y={rounded(y + at * LINE_HEIGHT)}
          text-anchor={anchor}
          fill={`var(--${colour})`}
          font-weight={isBold ? 600 : undefined}
          font-size={size}
          opacity={opacity < 1 ? rounded(opacity) : undefined}
        >
          {line}
        </text>
      ))}
    </>
  );
});

const SIGNS: Readonly<Record<Tone, string>> = {
  healthy: 'M-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0',
  degraded: 'M0-4L4.5 4H-4.5z',
  failed: 'M-4-4L4 4M4-4L-4 4',
  blocked: 'M-4.5-1h9v2h-9z',
  fenced: 'M-4 0L0-4M-4 4L4-4M0 4L4 0',
  unknown: 'M-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0',
};

/** The shape that stands beside a state's colour, centred on the point. */
export const ToneSign = memoized(
  ({ tone, colour, ...place }: Placement & { readonly tone: Tone; readonly colour?: string }) => {
    const ink = colour ?? `var(--${tone})`;
    return (
      <At {...place}>
        <path
          d={SIGNS[tone]}
          fill={tone === 'unknown' ? 'none' : ink}
          stroke={ink}
          stroke-width={tone === 'failed' ? 2.4 : 1.6}
        />
      </At>
    );
  },
);

/** A state in a word or two, with its sign, centred on the point. It is 24 units high. */
export const Badge = memoized(
  ({ tone, children, ...place }: Placement & { readonly tone: Tone; readonly children: string }) => {
    const width = textWidth(children, true) + 29;
    return (
      <At {...place} tone={tone}>
        <rect
          x={-width / 2}
          y={-12}
          width={width}
          height={24}
          rx={12}
          fill="var(--ground)"
          stroke="var(--tone)"
        />
        <ToneSign x={12 - width / 2} y={0} tone={tone} />
        <Label x={6.5} y={5} colour={tone} isBold>
          {children}
        </Label>
      </At>
    );
  },
);

interface BubbleProps extends Placement {
  readonly children: string;
  readonly tone?: Tone | undefined;
  /** Moves the bubble sideways, while its tip stays on the point. */
  readonly shift?: number;
}

/** What a part says or thinks. The bubble stands above the point, and its tip touches it. */
export function Bubble({ children, tone, shift = 0, ...place }: BubbleProps) {
  const width = textWidth(children) + 18;
  const height = children.split('\n').length * LINE_HEIGHT + 11;
  const [fill, stroke] = tone ? ['var(--ground)', 'var(--tone)'] : ['var(--panel)', 'var(--line-strong)'];
  return (
    <At {...place} tone={tone}>
      <rect
        x={shift - width / 2}
        y={-8 - height}
        width={width}
        height={height}
        rx={9}
        fill={fill}
        stroke={stroke}
      />
      <path d="M-7-9L0 0L7-9" fill={fill} />
      <path d="M-6.5-8L0 0L6.5-8" fill="none" stroke={stroke} />
      <Label x={shift} y={11 - height}>
        {children}
      </Label>
    </At>
  );
}
