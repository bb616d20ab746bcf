/** The shape of a state, which tells it apart without colour. */
import { Check, CircleQuestionMark, Lock, Play, Square, TriangleAlert, Wrench, X } from 'lucide-preact';
import type { Mark } from './marks.ts';

const ICONS: Readonly<Record<Mark, typeof Check>> = {
  online: Check,
  offline: X,
  unknown: CircleQuestionMark,
  running: Play,
  stopped: Square,
  locked: Lock,
  error: X,
  maintenance: Wrench,
  available: Check,
  warning: TriangleAlert,
};

export function MarkIcon({ mark }: { readonly mark: Mark }) {
  const Shape = ICONS[mark];
  const fill = mark === 'running' || mark === 'stopped' ? 'currentColor' : 'none';
  return <Shape class="cv-mark-icon" strokeWidth={3} fill={fill} aria-hidden="true" />;
}
