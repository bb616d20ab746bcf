/**
 * Shows the root password and a menu of hardware jobs for the simulated technician. A step-based troubleshooting
 * exercise (a drill) shows these instead of a lab's directions and fault buttons.
 */

import { useMemo, useState } from 'preact/hooks';
import { otherJobs } from '#course/drill/other-jobs.ts';
import { JOB_MS } from '#course/drill/remote-hands.ts';
import { faultLabel } from '#course/exercise/sentence.ts';
import type { ClusterSpec } from '#simulator/scenario.ts';
import { ROOT_PASSWORD } from '#simulator/scenarios/root-password.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { checkSentences } from '../../ui/text/check-sentences.ts';
import { Paragraph } from '../../ui/text/InlineMarkdown.tsx';
import type { TaskPaneProps } from '../lab/task-pane-props.ts';
import { sharedTexts } from './texts.ts';

interface Props extends TaskPaneProps {
  readonly cluster: ClusterSpec;
}

function HardwareJobMenu({ controller, scene, cluster }: Props) {
  const lang = useLang();
  const text = sharedTexts(lang);
  const jobs = useMemo(() => {
    const wording = { lang, sentences: checkSentences(lang) };
    return otherJobs(controller.lab, cluster).map((fault) => ({ fault, label: faultLabel(fault, wording) }));
  }, [controller]);
  const [chosen, setChosen] = useState(0);
  const [report, setReport] = useState('');
  const order = (event: Event) => {
    event.preventDefault();
    const job = jobs[chosen];
    if (!job) return;
    scene.advance(JOB_MS);
    scene.apply({ kind: 'hardware.fault', fault: job.fault });
    setReport(text('jobs.done', { job: job.label }));
  };
  return (
    <details class="guide-note">
      <summary>{text('jobs')}</summary>
      <form class="played-jobs" onSubmit={order}>
        <select
          aria-label={text('jobs.choice')}
          value={chosen}
          onChange={({ currentTarget }) => setChosen(currentTarget.selectedIndex)}
        >
          {jobs.map(({ label }, index) => (
            <option key={label} value={index}>
              {label}
            </option>
          ))}
        </select>
        <Button type="submit">{text('jobs.order')}</Button>
        <p role="status">{report}</p>
      </form>
    </details>
  );
}

export function DrillAccess(props: Props) {
  const text = sharedTexts(useLang());
  return (
    <>
      <Paragraph class="guide-note" text={text('access.text', { password: ROOT_PASSWORD })} />
      <HardwareJobMenu {...props} />
    </>
  );
}
