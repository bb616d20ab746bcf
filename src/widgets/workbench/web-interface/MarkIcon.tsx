/** The coloured icon for a status. */
import {
  Check,
  CircleQuestionMark,
  Lock,
  Pause,
  Play,
  Square,
  TriangleAlert,
  Wrench,
  X,
} from 'lucide-preact';
import { useControls } from './controls.ts';
import { Icon } from './Icon.tsx';
import type { Mark } from './marks.ts';

const ICONS: Readonly<Record<Mark, typeof Check>> = {
  online: Check,
  offline: X,
  unknown: CircleQuestionMark,
  running: Play,
  stopped: Square,
  locked: Lock,
  paused: Pause,
  error: X,
  maintenance: Wrench,
  available: Check,
  warning: TriangleAlert,
};

interface Props {
  readonly mark: Mark;
  /** Adds the status name for screen readers, for an icon without visible text. */
  readonly isNamed?: boolean;
}

export function MarkIcon({ mark, isNamed = false }: Props) {
  const { text } = useControls();
  return (
    <>
      <Icon shape={ICONS[mark]} mark={mark} />
      {isNamed ? <span class="sr-only">{` ${text(`mark.${mark}`)} `}</span> : null}
    </>
  );
}
