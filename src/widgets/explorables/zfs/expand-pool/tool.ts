/** What the parts of the pool tool are given: its state, everything that follows from it, and its actions. */
import type { Change } from '#course/models/expand-pool/change.ts';
import type { Way } from '#course/models/expand-pool/options.ts';
import type { Wish } from '#course/models/expand-pool/other-changes.ts';
import type { TargetProblem } from '#course/models/expand-pool/plan.ts';
import type { Lang } from '#i18n/language.ts';
import type { Tone } from '../../../ui/drawings/StatusIcon.tsx';
import type { LinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import type { GameView, Input } from './game-view.ts';
import type { NameSharing } from './private-names.ts';
import type { Question, Settings } from './settings.ts';

export interface Tool {
  readonly lang: Lang;
  readonly linked: LinkedSettings<Settings>;
  readonly sharing: NameSharing | undefined;
  /** A message about the pool that a link has handed over. */
  readonly notice: string | undefined;
  readonly view: GameView;
  readonly ways: readonly Way[];
  readonly wishes: readonly Wish[];
  /** The answer to the open question is one of these three. `plan` is undefined until its search has finished. */
  readonly way: Way | undefined;
  readonly wish: Wish | undefined;
  readonly plan: Change | TargetProblem | undefined;
  readonly isBootPool: boolean;
  /** Puts the names of a pasted pool into a text, quoted within commands. */
  named(text: string): string;
  loadExtras(): void;
  setInput(input: Input): void;
  /** Opens a question, or returns to rest without one. */
  ask(question?: Question): void;
  /** Makes the displayed change or the planned move. */
  goOn(): void;
  undo(): void;
  openLevel(level: Settings['level']): void;
}

export interface Feedback {
  readonly tone?: Tone;
  readonly title: string;
  readonly body: string;
}
