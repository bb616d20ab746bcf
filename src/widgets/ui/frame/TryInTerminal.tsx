/** A link from a widget to a terminal that is set up with the widget's current state. */

import { frameTexts } from './frame-texts.ts';
import { useLang } from './lang.ts';

export interface TerminalLink {
  readonly href: string;
  /** The setup commands to list beside the link; empty if the widget already shows them. */
  readonly lines: readonly string[];
}

export function TryInTerminal({ href, lines }: TerminalLink) {
  const text = frameTexts(useLang());
  return (
    <>
      <a href={href}>{text('terminal')}</a>
      <span class="widget-terminal-note">
        {text('terminalNote')}
        {lines.map((line) => (
          <code key={line}>{line}</code>
        ))}
      </span>
    </>
  );
}
