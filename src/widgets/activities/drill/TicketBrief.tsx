/** The text of an open ticket: the report, the goals and the login details. */
import { useComputed } from '@preact/signals';
import type { Incident } from '#course/drill/incident.ts';
import { ROOT_PASSWORD } from '#simulator/scenarios/root-password.ts';
import { announced } from '../../ui/announce/announced.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { Paragraph } from '../../ui/text/InlineMarkdown.tsx';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { Goals } from '../../workbench/task-pane/Goals.tsx';
import { drillTexts } from './texts.ts';

interface Props {
  readonly incident: Incident;
  /** Whether each goal is met. */
  readonly met: readonly boolean[];
}

export function useGoalsMet({ step }: Incident, scene: ClusterScene): readonly boolean[] {
  // Encode the goal states as a string, so that the ticket re-renders only when one of them changes.
  const states = useComputed(() => {
    scene.version.value;
    scene.generation.value;
    const { world } = scene;
    return world ? step.goals.map(({ isMet }) => Number(isMet(world))).join('') : '';
  }).value;
  return step.goals.map((_, index) => states[index] === '1');
}

export function TicketBrief({ incident: { step }, met }: Props) {
  const text = drillTexts(useLang());
  return (
    <>
      <Paragraph class="guide-task" text={step.task} />
      <div {...announced}>
        <Goals goals={step.goals.map((goal, index) => ({ text: goal.text, isMet: met[index] === true }))} />
      </div>
      <p class="guide-note">{text('alsoChecked')}</p>
      <details class="drill-notes">
        <summary>{text('notes')}</summary>
        <Paragraph text={text('notesText', { password: ROOT_PASSWORD })} />
      </details>
    </>
  );
}
