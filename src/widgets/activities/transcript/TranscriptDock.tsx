/**
 * The docked workbench that runs the terminal transcripts printed in a lesson. It has its own simulated cluster, so
 * it never affects a lab or the live demo.
 */

import { useEffect } from 'preact/hooks';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { closeDock, docked } from '../../workbench/dock.ts';
import type { WorkbenchProps } from '../../workbench/props.ts';
import { onLearnerInput } from '../../workbench/scene/inputs.ts';
import { workbenchTexts } from '../../workbench/texts.ts';
import { useExercise } from '../../workbench/useExercise.ts';
import { Workbench } from '../../workbench/Workbench.tsx';
import type { TranscriptPlayer } from './player.ts';

interface Props extends Pick<WorkbenchProps, 'name' | 'scene' | 'hosts' | 'view' | 'pane' | 'paneKey'> {
  readonly player: TranscriptPlayer;
}

function TranscriptDock({ player, ...props }: Props) {
  const lang = useLang();
  const { name, scene, hosts } = props;
  const { link } = useExercise({ scene, name, session: hosts[0] ?? '', isFree: true });
  const isOpen = docked.value === name;
  useEffect(() => {
    if (!isOpen) {
      scene.setPace('paused');
      return undefined;
    }
    // The clock stays paused at the state that the transcript shows, and starts on the reader's first input.
    return onLearnerInput(scene, () => {
      if (!player.isPlaying.peek() && scene.pace.peek() === 'paused') scene.setPace('10');
    });
  }, [isOpen]);
  if (!isOpen) return null;
  return (
    <Workbench
      {...props}
      layout="dock"
      title={workbenchTexts(lang)('title')}
      link={link}
      ownsClock
      onClose={() => closeDock()}
    />
  );
}

export default withErrorBoundary(TranscriptDock);
