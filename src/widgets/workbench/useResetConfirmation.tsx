/** Provides the confirmation dialog for actions that would discard the learner's work on the simulated cluster. */
import { useState } from 'preact/hooks';
import { useLang } from '../ui/frame/lang.ts';
import { useModule } from '../ui/frame/useModule.ts';
import type { ClusterScene } from './scene/page-scenes.ts';
import { workbenchTexts } from './texts.ts';

export type ResetTexts = Readonly<Record<'title' | 'warning' | 'action', string>>;

/** Runs `reset` once the learner has agreed, or at once if there is no work to lose. */
export type AskBeforeReset = (reset: () => void, texts?: ResetTexts) => void;

export function useResetConfirmation(scene: ClusterScene) {
  const text = workbenchTexts(useLang());
  const [asked, setAsked] = useState<ResetTexts & { readonly reset: () => void }>();
  const Confirm = useModule(() => import('../ui/controls/Confirm.tsx'), asked !== undefined)?.Confirm;
  const usual = { title: text('reset.title'), warning: text('reset.warning'), action: text('reset.action') };
  const ask: AskBeforeReset = (reset, texts = usual) =>
    scene.hasWork ? setAsked({ ...texts, reset }) : reset();
  const onAnswer = (isConfirmed: boolean): void => {
    setAsked(undefined);
    if (isConfirmed) asked?.reset();
  };
  const dialog =
    Confirm && asked ? (
      <Confirm {...asked} text={(key) => text(`confirm.${key}`)} onAnswer={onAnswer} />
    ) : null;
  return { ask, dialog };
}
