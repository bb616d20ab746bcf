/** The planner's result: the list of commands, or the obstacles and the commands for rebuilding the pool instead. */

import type { JSX } from 'preact';
import type { AnswerView } from '../../../../course/models/pool-planner/model.ts';
import { capacityChange, disksToBuy } from '../../../../course/models/pool-planner/outcome.ts';
import type { Lang } from '../../../../i18n/language.ts';
import type { PlanStep, Rebuild } from '../../../../simulator/zfs/planner/task.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { BootWarning } from '../../../ui/drawings/BootWarning.tsx';
import { Status } from '../../../ui/drawings/StatusIcon.tsx';
import { CopyButton } from '../../../ui/frame/CopyButton.tsx';
import { Disclosure } from '../../../ui/frame/Disclosure.tsx';
import { replicationSentence } from '../vdev-builder/refusal-text.ts';
import { noteTexts, obstacleText, stepText } from './answer-text.ts';
import { plannerTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly view: AnswerView;
  /** Adds the missing disks to the free ones. Undefined if none are missing, or the tool cannot take them. */
  readonly onAddMissing: (() => void) | undefined;
}

export function Answer({ lang, view, onAddMissing }: Props): JSX.Element {
  const { answer, task } = view;
  if (!answer.ok) {
    const isTooSmall = capacityChange(view).afterBytes < task.usedBytes;
    return (
      <div class="widget-stack ab-answer">
        <Sentences sentences={answer.obstacles.map((obstacle) => obstacleText(lang, obstacle))} />
        {onAddMissing && (
          <p class="ab-copy">
            <Button onClick={onAddMissing}>{plannerTexts(lang)('addMissing')}</Button>
          </p>
        )}
        {isTooSmall ? (
          <p>{plannerTexts(lang)('rebuildTooSmall')}</p>
        ) : (
          disksToBuy(answer).length === 0 && <NewPool lang={lang} rebuild={answer.rebuild} />
        )}
      </div>
    );
  }
  const { steps } = answer;
  return (
    <div class="widget-stack ab-answer">
      {steps.length > 0 && (
        <ol class="ab-steps">
          {steps.map((step, at) => (
            <Step key={at} lang={lang} step={step} next={steps[at + 1]} />
          ))}
        </ol>
      )}
      <Sentences sentences={noteTexts(lang, view)} />
      {steps.length > 0 && <Copy lang={lang} commands={steps.map(({ command }) => command)} />}
    </div>
  );
}

function Sentences({ sentences }: { readonly sentences: readonly string[] }): JSX.Element | null {
  if (sentences.length === 0) return null;
  return (
    <div class="ab-sentences">
      {sentences.map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
    </div>
  );
}

interface StepProps {
  readonly lang: Lang;
  readonly step: PlanStep;
  readonly next: PlanStep | undefined;
}

/** A run of like steps is explained once, below the last. */
function Step({ lang, step, next }: StepProps): JSX.Element {
  const text = plannerTexts(lang);
  const explanation = stepText(lang, step);
  const warnings = step.forced.map((refusal) => `${text('forced')} ${replicationSentence(lang, refusal)}`);
  if (step.isUnprotected && !step.forced.some(({ rule }) => rule === 'replication.types'))
    warnings.push(text('unprotected'));
  return (
    <li>
      <code>{step.command}</code> {!step.isReversible && <Status tone="degraded">{text('oneWay')}</Status>}
      {(!next || stepText(lang, next) !== explanation) && <p class="widget-note">{explanation}</p>}
      {warnings.map((warning) => (
        <p key={warning} class="ab-warning">
          {warning}
        </p>
      ))}
    </li>
  );
}

function NewPool({ lang, rebuild }: { readonly lang: Lang; readonly rebuild: Rebuild }): JSX.Element {
  const text = plannerTexts(lang);
  const { commands, missingDisks } = rebuild;
  return (
    <Disclosure title={text('rebuild')}>
      <p>{missingDisks === 0 ? text('rebuildFits') : text.plural('rebuildMissing', missingDisks)}</p>
      <ol class="ab-steps">
        {commands.map((command) => (
          <li key={command}>
            <code>{command}</code>
          </li>
        ))}
      </ol>
      <Copy lang={lang} commands={commands} />
    </Disclosure>
  );
}

function Copy({
  lang,
  commands,
}: {
  readonly lang: Lang;
  readonly commands: readonly string[];
}): JSX.Element {
  const text = plannerTexts(lang);
  return (
    <>
      <p class="ab-copy copy-row">
        <CopyButton
          label={text('copy')}
          copied={text('copied')}
          refused={text('copyRefused')}
          content={async () => commands.join('\n')}
        />
        {commands.length > 1 && <span class="widget-note">{text('wait')}</span>}
      </p>
      <BootWarning lang={lang} />
    </>
  );
}
