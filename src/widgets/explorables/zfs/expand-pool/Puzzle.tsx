/** The choice among the puzzles, and the task, goal and score of the open one. */
import type { JSX } from 'preact';
import { type Requirement, requirementsOf } from '#course/models/expand-pool/goal.ts';
import { LEVEL_IDS } from '#course/models/expand-pool/levels.ts';
import { decimalText, type Lang, Select, StatusIcon } from '../../../authoring.ts';
import { toolTexts } from './texts.ts';
import type { Tool } from './tool.ts';

function requirementText(lang: Lang, { kind, value }: Requirement): string {
  const text = toolTexts(lang);
  if (kind === 'failures') return text.plural('goal.failures', value);
  if (kind === 'vdevs') return text('goal.vdevs', { count: value });
  return text(`goal.${kind}`, { size: decimalText(value, lang, 2) });
}

const requirementsIn = ({ view: { position } }: Tool): Requirement[] =>
  position.goal ? requirementsOf(position.goal, position.pool) : [];

/** The task, followed by one sentence for each requirement. */
export function briefingOf(tool: Tool): string[] {
  const { level } = tool.linked.settings;
  const requirements = requirementsIn(tool).map((one) => `${requirementText(tool.lang, one)}.`);
  return level === 'free' ? [] : [toolTexts(tool.lang)(`task.${level}`), ...requirements];
}

export function Puzzle({ tool }: { readonly tool: Tool }): JSX.Element {
  const { lang, linked, view } = tool;
  const { accepted, par = '–' } = view.position;
  const text = toolTexts(lang);
  return (
    <>
      <Select
        {...linked.field('level')}
        label={text('level')}
        options={LEVEL_IDS.map((value, at) => ({
          value,
          label: `${at + 1}/${LEVEL_IDS.length} · ${text(`level.${value}`)}`,
        }))}
        onChange={tool.openLevel}
      />
      <p>{briefingOf(tool)[0]}</p>
      <ul class="plain-list pool-goal" aria-label={text('goal')}>
        {requirementsIn(tool).map((requirement) => {
          const isMet = requirement.isMet && !view.lost;
          return (
            <li key={requirement.kind}>
              <StatusIcon tone={isMet ? 'healthy' : 'unknown'} /> {requirementText(lang, requirement)}
              <span class="sr-only"> ({text(isMet ? 'goal.met' : 'goal.open')})</span>
            </li>
          );
        })}
      </ul>
      <p class="widget-note">{text('score', { moves: accepted.length, par })}</p>
    </>
  );
}
