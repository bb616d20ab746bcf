/**
 * A form for reporting that a simulated command behaves differently from the real one. The report is copied to the
 * clipboard; nothing is sent.
 */
import { useId, useState } from 'preact/hooks';
import type { Texts } from '#i18n/texts.ts';
import { CopyButton } from '../../ui/frame/CopyButton.tsx';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import type { SessionView } from './session-view.ts';
import type { TerminalText } from './texts.ts';

interface Props {
  readonly text: Texts<TerminalText>;
  readonly scene: ClusterScene;
  readonly view: SessionView;
  /** Returns a URL that restores the current run. */
  readonly link: () => string;
}

export function ReportDifference({ text, scene, view, link }: Props) {
  const id = useId();
  const [expected, setExpected] = useState('');
  const report = async () => {
    await scene.wake();
    const { reportText } = await importWithRetry(() => import('#course/run/difference-report.ts'));
    const { run, world } = scene;
    if (!run || !world) return expected;
    const version = world.os[view.host]?.packages['pve-manager'] ?? '';
    const lines = [...view.lines, view.prompt];
    return reportText({ run, link: link(), host: view.host, version, lines, expected });
  };
  return (
    <details class="term-report">
      <summary>{text('report')}</summary>
      <p>{text('reportHint')}</p>
      <label for={id}>{text('reportExpected')}</label>
      <textarea
        id={id}
        rows={4}
        value={expected}
        onInput={(event) => setExpected(event.currentTarget.value)}
      />
      <CopyButton
        label={text('reportCopy')}
        copied={text('reported')}
        refused={text('copyRefused')}
        content={report}
      />
    </details>
  );
}
