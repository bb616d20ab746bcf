/** The planner's result: the list of commands, or the obstacles and the commands for rebuilding the pool instead. */

import type { Lang } from '../../../../i18n/language.ts';
import type { PlanAnswer, PlanStep } from '../../../../simulator/zfs/planner/task.ts';
import { BootWarning } from '../../../ui/drawings/BootWarning.tsx';
import { Status } from '../../../ui/drawings/StatusIcon.tsx';
import { CopyButton } from '../../../ui/frame/CopyButton.tsx';
import { Disclosure } from '../../../ui/frame/Disclosure.tsx';
import { replicationSentence } from '../vdev-builder/refusal-text.ts';
import { builderTexts } from '../vdev-builder/texts.ts';
import { obstacleText } from './answer-text.ts';
import { plannerTexts } from './texts.ts';

export function Answer({ lang, answer }: { readonly lang: Lang; readonly answer: PlanAnswer }) {
  const text = plannerTexts(lang);
  if (answer.ok && answer.steps.length === 0) return <p>{text('same')}</p>;
  if (answer.ok)
    return (
      <>
        <ol class="ab-steps">
          {answer.steps.map((step) => (
            <Step key={step.command} lang={lang} step={step} />
          ))}
        </ol>
        <BootWarning lang={lang} />
        <Copy lang={lang} commands={answer.steps.map(({ command }) => command)} />
      </>
    );
  const { obstacles, rebuild } = answer;
  return (
    <>
      <p>
        <Status tone="failed">{text('noWay')}</Status>
      </p>
      <ul class="ab-obstacles">
        {obstacles.map((obstacle) => (
          <li key={obstacle.rule}>{obstacleText(lang, obstacle)}</li>
        ))}
      </ul>
      <Disclosure title={text('rebuild')}>
        <ol class="ab-steps">
          {rebuild.commands.map((command) => (
            <li key={command}>
              <code>{command}</code>
            </li>
          ))}
        </ol>
        <p>
          {text(rebuild.missingDisks === 0 ? 'rebuildFits' : 'rebuildMissing', {
            count: rebuild.missingDisks,
          })}
        </p>
        <BootWarning lang={lang} />
        <Copy lang={lang} commands={rebuild.commands} />
      </Disclosure>
    </>
  );
}

function Step({ lang, step }: { readonly lang: Lang; readonly step: PlanStep }) {
  const text = plannerTexts(lang);
  return (
    <li>
      <code>{step.command}</code> <span>{text(`step.${step.kind}`)}</span>{' '}
      {step.isReversible ? null : (
        <b class="draw-status" data-tone="degraded">
          {builderTexts(lang)('oneWay')}
        </b>
      )}
      {step.forced.map((refusal) => (
        <span key={refusal.rule} class="ab-forced">
          {text('forced')} {replicationSentence(lang, refusal)}
        </span>
      ))}
    </li>
  );
}

function Copy({ lang, commands }: { readonly lang: Lang; readonly commands: readonly string[] }) {
  const text = plannerTexts(lang);
  return (
    <p class="ab-copy copy-row">
      <CopyButton
        label={text('copy')}
        copied={builderTexts(lang)('copied')}
        refused={text('copyRefused')}
        content={async () => commands.join('\n')}
      />
    </p>
  );
}
