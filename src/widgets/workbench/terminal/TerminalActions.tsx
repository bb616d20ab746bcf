/** The terminal's entries in the workbench menu. */

import { CopyButton } from '../../ui/frame/CopyButton.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { ReportDifference } from './ReportDifference.tsx';
import { terminalTexts } from './texts.ts';
import type { ScreenChoice } from './useScreenChoice.ts';
import { useSessionView } from './useSessionView.ts';

interface Props {
  readonly scene: ClusterScene;
  readonly host: string;
  readonly screen: ScreenChoice;
  /** Returns a URL that restores the current run. Without it, the "Report a difference" form is hidden. */
  readonly link: (() => string) | undefined;
  readonly onScreenChange: () => void;
}

export function TerminalActions({ scene, host, screen, link, onScreenChange }: Props) {
  const text = terminalTexts(useLang());
  const view = useSessionView(scene, host);
  const other = screen.kind === 'plain' ? 'rich' : 'plain';
  return (
    <>
      <CopyButton
        label={text('copy')}
        copied={text('copied')}
        refused={text('copyRefused')}
        content={async () => [...view.lines, view.prompt].join('\n').trimEnd()}
      />
      <button
        type="button"
        class="button"
        onClick={() => {
          screen.choose(other);
          onScreenChange();
        }}
      >
        {text(other)}
      </button>
      {link ? <ReportDifference text={text} scene={scene} view={view} link={link} /> : null}
    </>
  );
}
