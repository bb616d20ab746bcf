import { useMemo } from 'preact/hooks';
import type { Incident } from '#course/drill/incident.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { inputMode } from '../../workbench/input-mode.ts';
import { type Directions, typedDirections } from './directions.ts';

/**
 * Returns an incident's hints, clues and solution for the learner's input mode (typing or clicking); undefined while
 * the click paths load. Use it only once the scene has started its run.
 */
export function useDirections(incident: Incident): Directions | undefined {
  const lang = useLang();
  const isClicking = inputMode.value === 'click';
  const clicks = useModule(() => import('./click-directions.ts'), isClicking);
  const describe = isClicking ? clicks?.clickDirections : typedDirections;
  return useMemo(() => describe?.(incident, lang), [describe, incident, lang]);
}
