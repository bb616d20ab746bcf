/** Bundles the code that the demo needs to play in the web interface into one lazily loaded chunk. */

import { useMemo } from 'preact/hooks';
import de from '../../../../content/i18n/click-path.de.json' with { type: 'json' };
import en from '../../../../content/i18n/click-path.en.json' with { type: 'json' };
import { stepMoves } from '../../../course/demo/clicked-step.ts';
import type { Step } from '../../../course/exercise/exercise.ts';
import type { ShellReason } from '../../../course/web-interface/shell-reasons.ts';
import type { Lang } from '../../../i18n/language.ts';
import { textsFor } from '../../../i18n/texts.ts';
import type { ShellWorld } from '../../../shell/types.ts';
import { ClickPath } from '../../workbench/click-path/ClickPath.tsx';
import { describePath } from '../../workbench/click-path/describe.ts';

export { clickedInstructions, viewAfter, viewBefore } from '../../../course/demo/clicked-step.ts';
export { clickTargetOf } from '../../workbench/web-interface/click-target.ts';

export function shellNote(reason: ShellReason, lang: Lang): string {
  return textsFor(lang, { de, en })(`reason.${reason}`);
}

interface Props {
  readonly lang: Lang;
  readonly step: Step;
  readonly world: ShellWorld;
  readonly detail: 'where' | 'all';
}

export function StepClicks({ lang, step, world, detail }: Props) {
  const steps = useMemo(() => describePath(stepMoves(step, world), world, lang), [step, lang]);
  return <ClickPath steps={steps} detail={detail} />;
}
