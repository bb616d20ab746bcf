/** Bundles the code that the demo needs to play in the web interface into one lazily loaded chunk. */

import { useMemo } from 'preact/hooks';
import { stepMoves } from '#course/demo/clicked-step.ts';
import type { Step } from '#course/exercise/exercise.ts';
import type { ShellReason } from '#course/web-interface/shell-reasons.ts';
import type { Lang } from '#i18n/language.ts';
import type { ShellWorld } from '#shell/types.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { ClickPath } from '../../workbench/click-path/ClickPath.tsx';
import { describePath } from '../../workbench/click-path/describe.ts';
import { clickPathTexts } from '../../workbench/click-path/texts.ts';

export { clickedInstructions, viewAfter, viewBefore } from '#course/demo/clicked-step.ts';
export { clickTargetOf } from '../../workbench/web-interface/click-target.ts';

/** Returns the text that explains why a step needs the shell instead of the web interface. */
export function shellNote(reason: ShellReason, lang: Lang): string {
  return clickPathTexts(lang)(`reason.${reason}`);
}

interface Props {
  readonly step: Step;
  readonly world: ShellWorld;
  readonly detail: 'where' | 'all';
}

export function StepClicks({ step, world, detail }: Props) {
  const lang = useLang();
  const steps = useMemo(() => describePath(stepMoves(step, world), world, lang), [step, lang]);
  return <ClickPath steps={steps} detail={detail} />;
}
