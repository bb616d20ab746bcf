/** The terminal's scroll position: at a highlighted line, at the start of a tall output, or at the prompt. */
import { useEffect, useMemo, useState } from 'preact/hooks';
import { splitPrompt } from './line-style.ts';
import { type ScreenSize, tallOutput } from './output-scroll.ts';
import type { SessionView } from './session-view.ts';
import type { TerminalController } from './terminal-controller.ts';

export interface OutputScroll {
  /**
   * The number of finished lines between the top of the screen and the prompt; undefined while scrolled to the
   * prompt.
   */
  readonly linesBack: number | undefined;
  /** The latest command, while its own line is above the top of the screen. */
  readonly hiddenCommand: string | undefined;
  /** Jumps between the start of the output and the prompt. Undefined while the output fits. */
  readonly toggle: (() => void) | undefined;
}

export function useOutputScroll(
  terminals: TerminalController,
  { host, lines, mode }: SessionView,
  size: ScreenSize | undefined,
  highlight: readonly RegExp[] | undefined,
): OutputScroll {
  // While a command is still running, stay at the end of its output.
  const output = useMemo(
    () => (size && mode === 'prompt' ? tallOutput(lines, size, highlight) : undefined),
    [lines, mode, size, String(highlight)],
  );
  // The scroll position that the learner chose. It applies until there is new output.
  const [choice, setChoice] = useState<{ readonly lines: readonly string[]; readonly top?: number }>();
  const top = choice?.lines === lines ? choice.top : output?.highlightTop;
  const typed = terminals.line(host).text;
  useEffect(() => {
    if (typed !== '' && top !== undefined) setChoice({ lines });
  }, [typed]);
  return {
    linesBack: output && top !== undefined ? lines.length - top : undefined,
    hiddenCommand:
      output && top !== output.command ? splitPrompt(lines[output.command] ?? '')?.command : undefined,
    toggle: output && (() => setChoice(top === undefined ? { lines, top: output.command } : { lines })),
  };
}
